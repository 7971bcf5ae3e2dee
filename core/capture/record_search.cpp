#include "core/capture/record_search.h"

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

constexpr std::string_view kRecordsNotStored = "its records are not stored";

class CarriedRecordFields : public FieldSource {
public:
    CarriedRecordFields(const RecordView& record, PayloadDecoder& payloads) : m_content(&record, &payloads) {}

    void visitColumn(std::size_t column, const FieldVisitor& visit) const override {
        (m_content.*kContentColumns.at(column).visit)(visit);
    }
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override {
        m_content.visitPath(path, visit);
    }
    bool mayPass(const FilterTest& test) const override { return m_content.mayPass(test); }

private:
    RecordContent m_content;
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
        return m_result;
    }

private:
    void note(std::string_view reason) {
        if (m_result.gap.empty()) {
            m_result.gap = reason;
        }
    }

    void noteError(const Diagnostic& diagnostic) {
        // After a limit, the other diagnostics only say that records are missing.
        if (diagnostic.id == MessageId::LimitExceeded) {
            m_result.gap = diagnostic.text();
        } else if (diagnostic.severity == Severity::Error) {
            note(diagnostic.text());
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
                note(kRecordsNotStored);
            } else if (std::ranges::binary_search(secrets, entry.position, {}, &BatchEntry::position)) {
                note(kMaskedAsSecret);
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
            if (m_passes(CarriedRecordFields(m_reader.record(), m_payloads))) {
                return number;
            }
        }
        for (const Diagnostic& diagnostic : m_reader.takeRemarks()) {
            noteError(diagnostic);
        }
        if (!isOpen) {
            note("a batch cannot be read");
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
        result.gap = kRecordsNotStored;
    }
    return result;
}

}  // namespace brokerscope
