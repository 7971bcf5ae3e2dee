#include "core/capture/record_search.h"

#include "core/base/strings/counted.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/document/record_sets.h"
#include "core/exchange/document/secret_records.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/payloads/payload_decoder.h"
#include "core/payloads/record_content.h"
#include "core/records/masked_batch.h"
#include "core/records/record_reader.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

struct ContentColumn {
    const char* name;
    const char* about;
    bool (RecordContent::*visit)(const FieldVisitor&) const;
};

constexpr std::array kContentColumns{
    ContentColumn{"key", "a record's key as text", &RecordContent::visitKey},
    ContentColumn{"value", "a record's value as text", &RecordContent::visitValue},
    ContentColumn{"header", "a record's headers, as name:value", &RecordContent::visitHeaders},
    ContentColumn{"text", "a record's key, value and headers", &RecordContent::visitText}};

constexpr std::array<std::string_view, kSearchGapCount> kSearchGapTexts{
    "not stored", "malformed, cut or not decompressible", "over a limit", "masked as secret", "schema unknown"};

class CarriedRecordFields : public FieldSource {
public:
    CarriedRecordFields(const RecordView& record, PayloadDecoder& payloads, bool& lacksSchema)
        : m_content(&record, &payloads), m_payloads(payloads), m_lacksSchema(lacksSchema) {}

    void visitColumn(std::size_t column, const FieldVisitor& visit) const override {
        (m_content.*kContentColumns.at(column).visit)(visit);
    }
    // Text is found in the bytes of a payload without its schema too, but a field is not.
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override {
        m_content.visitPath(path, visit);
        m_lacksSchema = m_lacksSchema || m_payloads.lackedSchema();
    }
    bool mayPass(const FilterTest& test) const override { return m_content.mayPass(test); }

private:
    RecordContent m_content;
    PayloadDecoder& m_payloads;
    bool& m_lacksSchema;
};

class RecordSetSearcher {
public:
    RecordSetSearcher(const SchemaRegistry& registry, const Limits& limits, const FieldSource::RecordTest& passes,
                      const CancelToken& cancel)
        : m_registry(registry)
        , m_limits(limits)
        , m_passes(passes)
        , m_cancel(cancel)
        , m_topics(registry)
        , m_reader(limits)
        , m_payloads(nullptr, {}, limits) {}

    RecordSearchResult search(const std::shared_ptr<const ValueTree>& message, bool isResponse) {
        m_isResponse = isResponse;
        forEachRecordSet(bodyOf(message), [this](const NodeRef& set, const NodeRef& /*parent*/) {
            if (!m_result.hit) {
                searchSet(set);
            }
        });
        for (const NodeDiagnostic& one : message->diagnostics) {
            noteError(one.diagnostic);
        }
        if (m_lacksSchema) {
            note(SearchGap::NoSchema);
        }
        return m_result;
    }

private:
    void note(SearchGap gap) { m_result.gaps.set(static_cast<std::size_t>(gap)); }

    void noteError(const Diagnostic& diagnostic) {
        if (diagnostic.id == MessageId::LimitExceeded) {
            note(SearchGap::OverLimit);
        } else if (diagnostic.severity == Severity::Error) {
            note(SearchGap::Unreadable);
        }
    }

    void searchSet(const NodeRef& set) {
        const auto secrets = batchesWithSecrets(m_registry, m_topics, set, CompressedSearch::SingleRecords, m_limits);
        BatchIterator entries(set.content());
        std::uint32_t number = 0;
        for (BatchEntry entry; !m_cancel.isCancelled() && entries.next(entry); ++number) {
            // Brokers cut the last batch of a response, and send it whole in the next.
            if (entry.kind == EntryKind::Partial && m_isResponse && number > 0) {
                return;
            }
            if (maskedBatchNote(entry.bytes, 0)) {
                note(SearchGap::NotStored);
            } else if (std::ranges::binary_search(secrets, entry.position, {}, &BatchEntry::position)) {
                note(SearchGap::Secret);
            } else if (const auto record = searchEntry(entry)) {
                m_result.hit = RecordHit{m_isResponse, set.path(), number, *record};
                return;
            }
        }
    }

    std::optional<std::uint32_t> searchEntry(const BatchEntry& entry) {
        const bool isOpen = m_reader.open(entry);
        if (isOpen && m_reader.header().isControl()) {
            return std::nullopt;
        }
        for (std::uint32_t number = 0; isOpen && !m_cancel.isCancelled() && m_reader.next(); ++number) {
            if (m_passes(CarriedRecordFields(m_reader.record(), m_payloads, m_lacksSchema))) {
                return number;
            }
            if (isConnectSecret(m_reader.record())) {
                note(SearchGap::Secret);
            }
        }
        const std::vector<Diagnostic> diagnostics = m_reader.takeRemarks();
        // The other diagnostics then only say that records are missing.
        if (std::ranges::count(diagnostics, MessageId::LimitExceeded, &Diagnostic::id) > 0) {
            note(SearchGap::OverLimit);
            return std::nullopt;
        }
        for (const Diagnostic& diagnostic : diagnostics) {
            noteError(diagnostic);
        }
        if (!isOpen && m_result.gaps.none()) {
            note(SearchGap::Unreadable);
        }
        return std::nullopt;
    }

    const SchemaRegistry& m_registry;
    const Limits& m_limits;
    const FieldSource::RecordTest& m_passes;
    const CancelToken& m_cancel;
    TopicRecordReader m_topics;
    RecordReader m_reader;
    PayloadDecoder m_payloads;
    bool m_isResponse = false;
    bool m_lacksSchema = false;
    RecordSearchResult m_result;
};

}  // namespace

std::vector<FilterColumn> recordColumns() {
    std::vector<FilterColumn> columns;
    columns.reserve(kContentColumns.size());
    for (const ContentColumn& column : kContentColumns) {
        columns.push_back({column.name, FilterKind::Text, column.about, columns.size()});
    }
    return columns;
}

RecordSearchResult searchRecords(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& schemas,
                                 const Limits& limits, const FieldSource::RecordTest& passes,
                                 const CancelToken& cancel) {
    const bool isFetch = exchange.apiKey == api_key::kFetch || exchange.apiKey == api_key::kShareFetch;
    if (!isFetch && exchange.apiKey != api_key::kProduce) {
        return {};
    }
    const auto message =
        isFetch ? responseTree(registry, exchange, schemas, limits) : requestTree(registry, exchange, schemas, limits);
    RecordSearchResult result;
    if (message != nullptr) {
        result = RecordSetSearcher(registry, limits, passes, cancel).search(message, isFetch);
    }
    const auto logged = rebuiltOrigin(exchange);
    if (logged && (logged->lacksRecords || message == nullptr)) {
        result.gaps.set(static_cast<std::size_t>(SearchGap::NotStored));
    }
    return result;
}

void UnsearchedExchanges::add(const SearchGaps& gaps) {
    if (gaps.none()) {
        return;
    }
    ++m_total;
    for (std::size_t i = 0; i < kSearchGapCount; ++i) {
        m_counts.at(i) += gaps.test(i) ? 1 : 0;
    }
}

std::string UnsearchedExchanges::text() const {
    const std::uint64_t total = m_total;
    if (total == 0) {
        return {};
    }
    std::vector<std::string> reasons;
    for (std::size_t i = 0; i < kSearchGapCount; ++i) {
        if (const std::uint64_t count = m_counts.at(i); count == total) {
            reasons.emplace_back(kSearchGapTexts.at(i));
        } else if (count > 0) {
            reasons.push_back(fmt::format("{} ({})", kSearchGapTexts.at(i), count));
        }
    }
    return fmt::format("records were not searched in {}: {}", counted(total, "exchange"), fmt::join(reasons, "; "));
}

}  // namespace brokerscope
