#include "core/text/record_secrets.h"

#include "core/exchange/document/secret_records.h"

namespace brokerscope {
namespace {

constexpr const char* kMaskedJson = "\"***\"";

}  // namespace

RecordSecrets::RecordSecrets(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits)
    : m_registry(registry), m_limits(limits), m_topics(registry, choice) {}

bool RecordSecrets::areIn(const NodeRef& records) const {
    return !batchesWithSecrets(m_registry, m_topics, records, CompressedSearch::All, m_limits).empty();
}

std::optional<std::string> RecordSecrets::inPlace(const NodeRef& bytes) const {
    const bool isHidden = bytes.kind() == NodeKind::Records && areIn(bytes);
    return isHidden ? std::optional<std::string>(kMaskedJson) : std::nullopt;
}

}  // namespace brokerscope
