#include "core/requests/assertions/asserted_records.h"

#include "core/codec/encoder.h"
#include "core/exchange/document/record_sets.h"
#include "core/records/control_record.h"
#include "core/records/record_reader.h"
#include "core/records/record_set_check.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/schema/definitions/schema_loader.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::string_view kAssertedRecordsPath = "resources/asserted_records.json";
constexpr std::size_t kMaxAssertedTextBytes = INT16_MAX;
constexpr std::size_t kMaxAssertedItems = 100'000;
constexpr std::size_t kMaxAssertedBytes = 64U << 20U;

const std::shared_ptr<const MessageLayout>& assertedRecordsLayout() {
    static const std::shared_ptr<const MessageLayout> kLayout =
        MessageLayout::make(loadDefinition(embeddedText(kAssertedRecordsPath).value_or(""),
                                           {std::string(kAssertedRecordsPath), "formats", "records", false})
                                .value(),
                            0);
    return kLayout;
}

DraftValue& draftField(DraftStruct& structure, std::string_view name) {
    return structure.fields[structure.spec->find(name)->index];
}

DraftStruct& appendElement(DraftStruct& structure, std::string_view name) {
    DraftValue& field = draftField(structure, name);
    if (std::holds_alternative<std::monostate>(field)) {
        field = std::make_unique<DraftArray>();
    }
    auto& elements = std::get<std::unique_ptr<DraftArray>>(field)->elements;
    elements.emplace_back(std::make_unique<DraftStruct>(makeStruct(*structure.spec->find(name)->structure)));
    return *std::get<std::unique_ptr<DraftStruct>>(elements.back());
}

DraftValue assertedText(std::string_view text) {
    return DraftText{std::string(text.substr(0, kMaxAssertedTextBytes))};
}

DraftValue assertedTextOrNull(const NullableBytes& value) {
    return value.isNull ? DraftNull() : assertedText(asText(value.bytes));
}

DraftValue markerName(const RecordReader& reader) {
    if (!reader.header().isControl()) {
        return DraftNull();
    }
    const auto control = readControlRecord(reader.record());
    return assertedText(control ? control->name : "");
}

void fillAssertedRecord(DraftStruct& out, const RecordReader& reader) {
    const RecordView& record = reader.record();
    draftField(out, "offset") = record.offset;
    draftField(out, "timestamp") = record.timestamp;
    draftField(out, "timestampType") = assertedText(timestampTypeName(record.timestampType));
    draftField(out, "marker") = markerName(reader);
    draftField(out, "key") = assertedTextOrNull(record.key);
    draftField(out, "value") = assertedTextOrNull(record.value);
    draftField(out, "valueBase64") = record.value.isNull
                                         ? DraftNull()
                                         : DraftValue(ByteBuffer(record.value.bytes.begin(), record.value.bytes.end()));
    RecordHeaders headers(record);
    for (RecordHeaderView header; headers.next(header);) {
        DraftStruct& element = appendElement(out, "headers");
        draftField(element, "key") = assertedText(header.key);
        draftField(element, "value") = assertedTextOrNull(header.value);
    }
}

Result<std::vector<BatchEntry>> validBatches(const NodeRef& response, const Limits& limits) {
    std::vector<ByteView> sets;
    forEachRecordSet(response, [&sets](const NodeRef& records, const NodeRef&) { sets.push_back(records.content()); });
    std::vector<BatchEntry> batches;
    for (const ByteView set : sets) {
        const std::vector<Diagnostic> diagnostics = recordSetRemarks(set, limits);
        const auto error = std::ranges::find(diagnostics, Severity::Error, &Diagnostic::severity);
        if (error != diagnostics.end()) {
            return failure(error->id, error->arguments);
        }
        BatchIterator entries(set);
        for (BatchEntry entry; entries.next(entry);) {
            batches.push_back(entry);
        }
    }
    return batches;
}

}  // namespace

const MessageSpec& assertedRecordsSpec() {
    return *assertedRecordsLayout()->spec;
}

bool isRecordsPath(const FilterPath& path) {
    return path.scope == PathScope::Message && !path.steps.empty() && path.steps.front().name == "records";
}

Result<NodeRef> assertedRecords(const NodeRef& response, const Limits& limits) {
    const auto batches = validBatches(response, limits);
    if (!batches) {
        return std::unexpected(batches.error());
    }
    ValueDraft draft = ValueDraft::fromDefaults(assertedRecordsLayout()->spec);
    RecordReader reader(limits);
    std::size_t items = 0;
    std::uint64_t bytes = 0;
    for (const BatchEntry& batch : *batches) {
        for (reader.open(batch); reader.next();) {
            items += 1 + static_cast<std::size_t>(std::max(reader.record().headersCount, 0));
            bytes += reader.record().size;
            if (items > kMaxAssertedItems || bytes > kMaxAssertedBytes) {
                return failure(MessageId::Other, {"there are too many for assertions; lower maxBytes"});
            }
            fillAssertedRecord(appendElement(draft.root, "records"), reader);
        }
    }
    return NodeRef::root(encodeMessage(assertedRecordsLayout(), draft));
}

}  // namespace brokerscope
