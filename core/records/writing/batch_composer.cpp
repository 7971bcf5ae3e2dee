#include "core/records/writing/batch_composer.h"

#include "core/codec/byte_writer.h"
#include "core/codec/encoder.h"
#include "core/records/batch_iterator.h"
#include "core/records/compression/crc.h"
#include "core/records/record_formats.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/node_ref.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A field of a draft by its name in the definition, which has it.
class DraftFields {
public:
    explicit DraftFields(DraftStruct& draft) : m_draft(draft) {}

    bool isUntouched(std::string_view name) const {
        return std::holds_alternative<std::monostate>(value(name)) && !isOverridden(name);
    }
    std::int64_t integer(std::string_view name) const {
        const auto* told = std::get_if<std::int64_t>(&value(name));
        return told != nullptr ? *told : defaultInteger(*spec(name));
    }
    void compute(std::string_view name, std::int64_t number) {
        if (isUntouched(name)) {
            set(name, number);
        }
    }
    void set(std::string_view name, DraftValue told) {
        const std::size_t index = spec(name)->index;
        m_draft.fields.resize(std::max(m_draft.fields.size(), index + 1));
        m_draft.fields[index] = std::move(told);
    }
    const DraftValue& value(std::string_view name) const {
        static const DraftValue kUntouched;
        const std::size_t index = spec(name)->index;
        return index < m_draft.fields.size() ? m_draft.fields[index] : kUntouched;
    }

private:
    const FieldSpec* spec(std::string_view name) const { return m_draft.spec->find(name); }
    bool isOverridden(std::string_view name) const {
        const std::uint32_t index = spec(name)->index;
        return std::any_of(m_draft.overrides.begin(), m_draft.overrides.end(),
                           [index](const auto& entry) { return entry.first == index; });
    }

    DraftStruct& m_draft;
};

void computeBatch(DraftStruct& batch) {
    DraftFields fields(batch);
    std::int64_t lastDelta = 0;
    std::int64_t greatestTime = 0;
    if (const auto* held = std::get_if<std::unique_ptr<DraftArray>>(&fields.value("records"))) {
        std::int64_t number = 0;
        for (DraftValue& element : (*held)->elements) {
            if (auto* record = std::get_if<std::unique_ptr<DraftStruct>>(&element)) {
                DraftFields of(**record);
                of.compute("offsetDelta", number);
                lastDelta = of.integer("offsetDelta");
                const std::int64_t time = of.integer("timestampDelta");
                greatestTime = number == 0 ? time : std::max(greatestTime, time);
            }
            ++number;
        }
    }
    fields.compute("lastOffsetDelta", lastDelta);
    if (!fields.isUntouched("baseTimestamp")) {
        fields.compute("maxTimestamp",
                       static_cast<std::int64_t>(static_cast<std::uint64_t>(fields.integer("baseTimestamp")) +
                                                 static_cast<std::uint64_t>(greatestTime)));
    }
}

using Checksum = std::uint32_t (*)(ByteView);

// Where a field of a batch or message begins. The fields before it have fixed sizes.
std::size_t positionOfField(const MessageLayout& layout, const DraftStruct& draft, std::string_view name) {
    std::size_t position = 0;
    for (const FieldLayout& field : layout.root->fields) {
        if (field.spec->jsonName == name) {
            break;
        }
        const auto raw = std::ranges::find_if(draft.overrides, [&field](const auto& entry) {
            return entry.first == field.spec->index && entry.second.bytes;
        });
        position += raw != draft.overrides.end() ? raw->second.bytes->size() : fixedSize(field.type);
    }
    return position;
}

// Sets an untouched checksum, which covers all that follows it.
ByteBuffer encodeWithCrc(const MessageLayout& layout, ValueDraft& draft, Checksum checksum) {
    ByteBuffer bytes = encodeBytes(layout, draft);
    if (DraftFields fields(draft.root); fields.isUntouched("crc")) {
        const std::size_t at = positionOfField(layout, draft.root, "crc");
        const std::size_t first = at + sizeof(std::uint32_t);
        const std::uint32_t crc =
            checksum(ByteView(bytes).subspan(first, bytes.size() - draft.trailing.size() - first));
        fields.set("crc", std::int64_t{crc});
        ByteWriter::storeFixed(bytes.data() + at, crc, sizeof(crc));
    }
    return bytes;
}

constexpr std::size_t kCountSize = 4;

// The same batch with its records as compressed bytes: the fields before them stand alike in both definitions.
ValueDraft compressedDraft(const ValueDraft& whole, CompressionType type, const CompressionForm& form) {
    const RecordFormats& formats = RecordFormats::embedded();
    const ByteBuffer plain = encodeBytes(*formats.batch(), whole);
    const ByteView records = ByteView(plain)
                                 .first(plain.size() - whole.trailing.size())
                                 .subspan(positionOfField(*formats.batch(), whole.root, "records"));
    ValueDraft draft = ValueDraft::fromDefaults(formats.batchHeader()->spec);
    const std::uint32_t shared = whole.root.spec->find("records")->index;
    for (std::uint32_t i = 0; i < shared && i < whole.root.fields.size(); ++i) {
        draft.root.fields[i] = cloneValue(whole.root.fields[i]);
    }
    for (const auto& [index, told] : whole.root.overrides) {
        if (index < shared) {
            draft.root.overrides.emplace_back(index, told);
        }
    }
    const bool hasCount = records.size() >= kCountSize;
    DraftFields fields(draft.root);
    fields.set("recordsCount", hasCount ? readInteger(FieldType::Int32, records.data()) : 0);
    fields.set("records", compressBytes(type, hasCount ? records.subspan(kCountSize) : ByteView(), form));
    draft.trailing = whole.trailing;
    return draft;
}

// Computes all but the checksum, and compresses. Returns the layout that the draft then has.
const std::shared_ptr<const MessageLayout>& completeBatch(ValueDraft& draft, const CompressionForm& form) {
    computeBatch(draft.root);
    const auto codec = compressionOf(static_cast<int>(DraftFields(draft.root).integer("attributes")));
    if (!codec || *codec == CompressionType::None) {
        return RecordFormats::embedded().batch();
    }
    draft = compressedDraft(draft, *codec, form);
    return RecordFormats::embedded().batchHeader();
}

}  // namespace

ByteBuffer composeBatch(ValueDraft draft, const CompressionForm& form) {
    const auto& layout = completeBatch(draft, form);
    return encodeWithCrc(*layout, draft, crc32c);
}

ByteBuffer composeMessages(const std::vector<ValueDraft>& messages, int magic) {
    ByteBuffer set;
    std::int64_t number = 0;
    for (const ValueDraft& message : messages) {
        ValueDraft draft = message.clone();
        DraftFields fields(draft.root);
        fields.compute("magic", magic);
        fields.compute("offset", number++);
        const ByteBuffer bytes = encodeWithCrc(*RecordFormats::embedded().message(magic), draft, crc32Ieee);
        set.insert(set.end(), bytes.begin(), bytes.end());
    }
    return set;
}

ByteBuffer composeWrapper(const ValueDraft& wrapper, int magic, CompressionType type, ByteView set,
                          const CompressionForm& form) {
    std::int64_t lastOffset = 0;
    std::int64_t greatestTime = -1;
    BatchIterator iterator(set);
    for (BatchEntry entry; iterator.next(entry);) {
        if (entry.kind == EntryKind::Message) {
            lastOffset = entry.offset;
            constexpr std::size_t kTimestampAt = 18;
            greatestTime =
                entry.magic == 0
                    ? -1
                    : std::max(greatestTime, readInteger(FieldType::Int64, entry.bytes.data() + kTimestampAt));
        }
    }
    ValueDraft draft = wrapper.clone();
    DraftFields fields(draft.root);
    fields.compute("attributes", static_cast<std::int64_t>(type));
    fields.compute("offset", lastOffset);
    fields.compute("timestamp", greatestTime);
    if (fields.isUntouched("value")) {
        fields.set("value", compressBytes(type, set, form));
    }
    std::vector<ValueDraft> alone;
    alone.push_back(std::move(draft));
    return composeMessages(alone, magic);
}

}  // namespace brokerscope
