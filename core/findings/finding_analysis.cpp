#include "core/findings/finding_analysis.h"

#include "core/topology/node_values.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxTimeMs = std::int64_t{1} << 52;  // differences of foreign times must not overflow

// A fault rule or a refusal; notes of that code are changes that cause no error.
bool isAlteration(const Diagnostic& note) {
    return note.severity > Severity::Note && messageCode(note.id) == "PROXY_ALTERED";
}

// Bytes that a capture lacks are not the client's fault.
std::optional<std::string> whyMalformed(const Exchange& exchange) {
    const MessageId failure = exchange.failure ? exchange.failure->error.id : MessageId::Other;
    if (failure == MessageId::AnswerIncomplete ||
        std::ranges::count(exchange.notes, MessageId::RequestIncomplete, &Diagnostic::id) > 0) {
        return std::nullopt;
    }
    if (failure == MessageId::NotKafka || messageCode(failure).starts_with("FRAME_SIZE")) {
        return exchange.failure->text();
    }
    return exchange.malformed ? std::optional(exchange.malformed->text()) : std::nullopt;
}

}  // namespace

FindingAnalysis::FindingAnalysis(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits)
    : m_registry(registry), m_choice(choice), m_limits(limits), m_opener(registry, choice, limits) {}

void FindingAnalysis::add(const Exchange& exchange, std::uint64_t number) {
    if (exchange.internal || exchange.request == nullptr || exchange.saslMechanism) {
        return;
    }
    if (std::ranges::any_of(exchange.notes, isAlteration)) {
        m_tallies.markAltered(number);
    }
    const auto request = requestTree(m_registry, exchange, m_choice, m_limits);
    const std::int64_t sentMs = std::clamp<std::int64_t>(exchange.times.wallMs, 0, kMaxTimeMs);
    const auto latencyMs = static_cast<std::int64_t>(std::max(0.0, timingOf(exchange.times).totalMs));
    ObservedExchange seen{exchange, number, sentMs, sentMs + latencyMs, std::nullopt, bodyOf(request), {}};
    if (const auto header = NodeRef::root(request).find("header")) {
        seen.clientId = textField(*header, "clientId");
    }
    if (auto cause = whyMalformed(exchange)) {
        m_tallies.hit("MALFORMED_FRAME", {seen.clientId}, seen.occurrence(std::move(*cause)));
    }
    if (!exchange.apiKey || m_registry.api(*exchange.apiKey) == nullptr || !seen.request.isValid() ||
        request->hasErrors()) {
        return;
    }
    if (exchange.response != nullptr && !failureOf(exchange)) {
        seen.response = bodyOf(responseTree(m_registry, exchange, m_choice, m_limits));
    }
    m_requests.observe(seen);
    m_producers.observe(seen);
    m_members.observe(seen);
}

}  // namespace brokerscope
