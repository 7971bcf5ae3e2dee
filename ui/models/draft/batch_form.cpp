#include "ui/models/draft/batch_form.h"

#include "core/records/record_formats.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"

#include <span>
#include <unordered_map>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr unsigned shapeBit(BatchShape shape) {
    return 1U << static_cast<unsigned>(shape);
}

constexpr unsigned kInBatch = shapeBit(BatchShape::Batch);
constexpr unsigned kInWrapper1 = shapeBit(BatchShape::Wrapper1);
constexpr unsigned kInWrappers = shapeBit(BatchShape::Wrapper0) | kInWrapper1;
constexpr unsigned kInMagic1 = shapeBit(BatchShape::Messages1) | kInWrapper1;
constexpr unsigned kInLegacy = shapeBit(BatchShape::Messages0) | kInMagic1 | kInWrappers;
constexpr unsigned kInHeads = kInBatch | kInWrappers;
constexpr unsigned kInAll = kInBatch | kInLegacy;

enum class Untouched : std::uint8_t { Default, Computed };

struct FormEntry {
    const char* name;
    unsigned shapes;
    Untouched untouched = Untouched::Default;
    FieldType type = FieldType::Struct;  // of a field that the wire does not have
    const char* wireName = nullptr;      // null: its own
};

constexpr FormEntry kBatchEntries[] = {{"Bytes", shapeBit(BatchShape::Raw), Untouched::Default, FieldType::Bytes},
                                       {"Compression", kInAll, Untouched::Default, FieldType::Int8, "attributes"},
                                       {"Crc", kInHeads, Untouched::Computed},
                                       {"More", kInAll},
                                       {"Records", kInAll},
                                       {"Encoded", 0, Untouched::Default, FieldType::Bytes},
                                       {"ReadCompressed", 0, Untouched::Default, FieldType::Bytes},
                                       {"ReadFraming", 0, Untouched::Default, FieldType::Int8},
                                       {"ReadBaseTimestamp", 0, Untouched::Default, FieldType::Int64}};

constexpr FormEntry kBatchMoreEntries[] = {
    {"Format", kInAll, Untouched::Default, FieldType::Int8, "magic"},
    {"BaseOffset", kInBatch},
    {"Offset", kInWrappers, Untouched::Computed},
    {"BatchLength", kInBatch, Untouched::Computed},
    {"MessageSize", kInWrappers, Untouched::Computed},
    {"PartitionLeaderEpoch", kInBatch},
    {"Magic", kInHeads, Untouched::Computed},
    {"Attributes", kInHeads, Untouched::Computed},
    {"LogAppendTime", kInBatch | kInWrapper1, Untouched::Default, FieldType::Bool, "attributes"},
    {"Transactional", kInBatch, Untouched::Default, FieldType::Bool, "attributes"},
    {"Control", kInBatch, Untouched::Default, FieldType::Bool, "attributes"},
    {"DeleteHorizon", kInBatch, Untouched::Default, FieldType::Bool, "attributes"},
    {"LastOffsetDelta", kInBatch, Untouched::Computed},
    {"BaseTimestamp", kInBatch, Untouched::Computed},
    {"MaxTimestamp", kInBatch, Untouched::Computed},
    {"Timestamp", kInWrapper1, Untouched::Computed},
    {"ProducerId", kInBatch},
    {"ProducerEpoch", kInBatch},
    {"BaseSequence", kInBatch},
    {"Framing", kInHeads, Untouched::Default, FieldType::Int8, "records"}};

constexpr FormEntry kRecordEntries[] = {
    {"Timestamp", kInBatch | kInMagic1}, {"Key", kInAll}, {"Value", kInAll}, {"Headers", kInBatch}, {"More", kInAll}};

constexpr FormEntry kRecordMoreEntries[] = {
    {"Length", kInBatch, Untouched::Computed},       {"Offset", kInLegacy, Untouched::Computed},
    {"MessageSize", kInLegacy, Untouched::Computed}, {"Crc", kInLegacy, Untouched::Computed},
    {"Magic", kInLegacy, Untouched::Computed},       {"Attributes", kInAll},
    {"OffsetDelta", kInBatch, Untouched::Computed}};

struct BatchDefinition {
    StructSpec batch;
    StructSpec batchMore;
    StructSpec record;
    StructSpec recordMore;
    FieldSpec list;
    std::unordered_map<const FieldSpec*, const FormEntry*> entries;

    BatchDefinition() {
        const StructSpec& wireBatch = RecordFormats::embedded().batch()->spec->root;
        const StructSpec& wireRecord = *wireBatch.find("records")->structure;
        define(batch, "RecordBatch", kBatchEntries, wireBatch);
        define(batchMore, "BatchFields", kBatchMoreEntries, wireBatch);
        define(record, "Record", kRecordEntries, wireRecord);
        define(recordMore, "RecordFields", kRecordMoreEntries, wireRecord);
        field(batch, "more").structure = &batchMore;
        field(batch, "records").structure = &record;
        field(record, "more").structure = &recordMore;
        field(batchMore, "format").defaultText = std::to_string(kBatchFormat);
        list = *batch.find("records");
        list.structure = &batch;
    }

    static FieldSpec& field(StructSpec& structure, std::string_view name) {
        return structure.fields[structure.find(name)->index];
    }

    // A field of the wire brings its type, default and meaning along.
    void define(StructSpec& structure, const char* name, std::span<const FormEntry> table, const StructSpec& wire) {
        const StructSpec& message = RecordFormats::embedded().message(1)->spec->root;
        structure.name = name;
        structure.fields.reserve(table.size());
        for (const FormEntry& entry : table) {
            FieldSpec& added = structure.fields.emplace_back();
            added.type = entry.type;
            if (const FieldSpec* known = wire.find(entry.name) ? wire.find(entry.name) : message.find(entry.name)) {
                added = *known;
            }
            added.name = entry.name;
            added.jsonName = added.name;
            added.jsonName[0] = static_cast<char>(std::tolower(added.name[0]));
            added.index = static_cast<std::uint32_t>(structure.fields.size() - 1);
            added.ignorable = added.ignorable || entry.untouched == Untouched::Computed || entry.wireName != nullptr;
            entries.emplace(&added, &entry);
        }
    }
};

const BatchDefinition& batchDefinition() {
    static const BatchDefinition kDefinition;
    return kDefinition;
}

const FormEntry* formEntryOf(const FieldSpec& field) {
    const auto found = batchDefinition().entries.find(&field);
    return found != batchDefinition().entries.end() ? found->second : nullptr;
}

}  // namespace

const FieldSpec& batchListField() {
    return batchDefinition().list;
}

const StructSpec& batchFormSpec() {
    return batchDefinition().batch;
}

const StructSpec& recordFormSpec() {
    return batchDefinition().record;
}

const StructSpec& recordHeaderSpec() {
    static const StructSpec& kHeader = *recordFormSpec().find("headers")->structure;
    return kHeader;
}

bool isMoreSpec(const StructSpec* structure) {
    return structure == &batchDefinition().batchMore || structure == &batchDefinition().recordMore;
}

const FieldSpec* findFormField(const StructSpec& structure, std::string_view name) {
    const FieldSpec* own = structure.find(name);
    const FieldSpec* more = own == nullptr ? structure.find("more") : nullptr;
    return more != nullptr ? more->structure->find(name) : own;
}

bool isInShape(const FieldSpec& field, BatchShape shape) {
    const FormEntry* entry = formEntryOf(field);
    return entry == nullptr || (entry->shapes & shapeBit(shape)) != 0;
}

bool isInAnyShape(const FieldSpec& field) {
    const FormEntry* entry = formEntryOf(field);
    return entry == nullptr || entry->shapes != 0;
}

bool isComputedField(const FieldSpec& field) {
    const FormEntry* entry = formEntryOf(field);
    return entry != nullptr && entry->untouched == Untouched::Computed;
}

std::string_view wireNameOf(const FieldSpec& field, BatchShape shape) {
    const FormEntry* entry = formEntryOf(field);
    const std::string_view name =
        entry != nullptr && entry->wireName != nullptr ? std::string_view(entry->wireName) : field.jsonName;
    if (shape != BatchShape::Batch) {
        return name == "records" ? "value" : name;
    }
    if (field.structure == &recordFormSpec()) {
        return "recordsCount";
    }
    return name == "timestamp" ? "timestampDelta" : name;
}

const DraftValue& draftField(const DraftStruct& draft, std::string_view name) {
    static const DraftValue kUntouched;
    if (const FieldSpec* field = draft.spec->find(name)) {
        return draft.fields[field->index];
    }
    const DraftStruct* more = name != "more" ? structIn(draftField(draft, "more")) : nullptr;
    return more != nullptr ? draftField(*more, name) : kUntouched;
}

DraftStruct& ownerOfField(DraftStruct& draft, std::string_view name) {
    const FieldSpec* more = draft.spec->find(name) == nullptr ? draft.spec->find("more") : nullptr;
    if (more == nullptr) {
        return draft;
    }
    DraftValue& value = draft.fields[more->index];
    if (structIn(value) == nullptr) {
        value = blankElement(*more);
    }
    return *structIn(value);
}

void setDraftField(DraftStruct& draft, std::string_view name, DraftValue value) {
    if (const FieldSpec* field = findFormField(*draft.spec, name)) {
        ownerOfField(draft, name).fields[field->index] = std::move(value);
    }
}

std::int64_t draftInteger(const DraftStruct& draft, std::string_view name) {
    if (const auto* number = std::get_if<std::int64_t>(&draftField(draft, name))) {
        return *number;
    }
    const FieldSpec* field = findFormField(*draft.spec, name);
    return field != nullptr ? defaultInteger(*field) : 0;
}

BatchShape shapeOfBatch(const DraftStruct& batch) {
    if (std::holds_alternative<ByteBuffer>(draftField(batch, "bytes"))) {
        return BatchShape::Raw;
    }
    const bool isCompressed = draftInteger(batch, "compression") != 0;
    switch (draftInteger(batch, "format")) {
        case 0:
            return isCompressed ? BatchShape::Wrapper0 : BatchShape::Messages0;
        case 1:
            return isCompressed ? BatchShape::Wrapper1 : BatchShape::Messages1;
        default:
            return BatchShape::Batch;
    }
}

const std::vector<DraftValue>& recordsOfBatch(const DraftStruct& batch) {
    static const DraftArray kNone;
    const DraftArray* records = arrayIn(draftField(batch, "records"));
    return records != nullptr ? records->elements : kNone.elements;
}

bool hasUnstampedRecords(const DraftStruct& batch) {
    const auto isUnstamped = [](const DraftValue& record) {
        return std::holds_alternative<std::monostate>(draftField(*structIn(record), "timestamp"));
    };
    return draftInteger(batch, "format") > 0 && std::ranges::any_of(recordsOfBatch(batch), isUnstamped);
}

ByteView encodedBatch(const DraftStruct& batch) {
    const auto* bytes =
        std::get_if<ByteBuffer>(&draftField(batch, shapeOfBatch(batch) == BatchShape::Raw ? "bytes" : "encoded"));
    return bytes != nullptr ? ByteView(*bytes) : ByteView();
}

void forgetEncoding(DraftStruct& batch) {
    if (batch.spec == &batchFormSpec()) {
        setDraftField(batch, "encoded", {});
    }
}

std::vector<DraftValue> nextFormElements(const FieldSpec& array, const DraftArray* existing, std::size_t count) {
    const bool areBatches = array.type == FieldType::Records;
    const bool startsBlank = areBatches || array.structure == &recordHeaderSpec();
    const FieldSpec& list = areBatches ? batchListField() : array;
    auto elements = nextElements(list, startsBlank ? nullptr : existing, count);
    for (const DraftValue& element : elements) {
        if (areBatches) {
            auto records = nextElements(*batchFormSpec().find("records"), nullptr, 1);
            setDraftField(*structIn(element), "records", std::make_unique<DraftArray>(DraftArray{std::move(records)}));
        } else if (array.structure == &recordFormSpec()) {
            setDraftField(*structIn(element), "more", {});  // a copy would repeat an overridden offset
        }
    }
    return elements;
}

}  // namespace brokerscope
