#include "core/text/records/flat_record_text.h"
#include "core/base/strings/counted.h"
#include "core/storage/layouts/flat_fields.h"
#include "core/value/json_object.h"
#include "core/value/verbatim_text.h"

#include "core/schema/overlays/field_meaning.h"
#include "core/text/text_tree.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kFlatPrefixBytes = 2;  // the record type of a key, the version of a value
constexpr std::size_t kMaxFlatShapes = 1000;

struct FlatField {
    const FieldLayout* layout = nullptr;
    std::string jsonKey;  // with the comma before it, if any
    std::string label;
    // The latest value. Consecutive commits differ in few fields, so its texts are kept until it changes.
    std::int64_t integer = 0;
    std::string content = {};  // of a string or uuid
    std::uint32_t size = 0;    // 0: there was none yet
    std::string json = {};     // empty: not made yet
    std::string line = {};
};

void appendDigits(std::string& out, std::int64_t number) {
    const fmt::format_int digits(number);
    out.append(digits.data(), digits.size());
}

bool isFlatField(const FieldLayout& field) {
    const FieldMeaning* meaning = field.spec->meaning;
    const bool isText = field.type == FieldType::String;
    // Callers add names to the topic ids of fields whose name has "TopicId".
    return field.spec->name.find("TopicId") == std::string::npos &&
           (meaning == nullptr ||
            (meaning->secrets.empty() && !meaning->isErrorCode && !(isText && meaning->enumeration != nullptr)));
}

// False: the text needs escaping or shortening, or the name of a topic.
bool takeFlatValue(FlatField& field, const FlatFields::Field& read, std::string_view content, std::size_t maxLength) {
    const std::uint32_t size = read.prefixSize + read.size;
    if (field.size == size && field.integer == read.integer && field.content == content) {
        return true;
    }
    const bool isTooLong = maxLength > 0 && content.size() > maxLength;
    if (field.layout->type == FieldType::String &&
        (isTooLong || !isVerbatimJson(content) || content.find("TopicId") != std::string_view::npos)) {
        return false;
    }
    field.size = size;
    field.integer = read.integer;
    if (!read.isInteger) {
        field.content = content;
    }
    field.json.clear();
    field.line.clear();
    return true;
}

}  // namespace

// The key or the value.
struct FlatRecordText::Part {
    Part(const TopicRecordPart& part, std::string_view name, const Limits& limits);

    bool read(ByteView bytes, const ReadableOptions& options);
    void appendJson(std::string& out);
    void appendLines(std::string& out, const ReadableOptions& options);
    void makeLine(FlatField& field, const ReadableOptions& options) const;

    const MessageLayout& layout;
    FlatFields reader;
    std::vector<FlatField> fields;  // tagged ones last
    std::string beforeSize;         // of the heading
    std::string afterSize;
    std::string heading;
    std::size_t headingSize = SIZE_MAX;
    // Of the current record:
    std::size_t count = 0;  // fields on the wire
    std::size_t size = 0;
};

// What all records of one type and version have in common.
struct FlatRecordText::Shape {
    Shape(TopicRecord first, const Limits& limits)
        : record(std::move(first)), key(record.key, "key", limits), value(record.value, "value", limits) {}

    TopicRecord record;
    Part key;
    Part value;
    std::string jsonHead;                        // up to the first field of the key
    std::vector<const FlatField*> phraseFields;  // by part of the phrase; null: fixed text
    const std::vector<SubjectPiece>* phrase = nullptr;
    std::string heading;  // without the phrase
};

FlatRecordText::Part::Part(const TopicRecordPart& part, std::string_view name, const Limits& limits)
    : layout(*part.layout)
    , reader(layout, kFlatPrefixBytes, limits)
    , beforeSize(fmt::format("  {}: {} v{}, ", name, layout.spec->name, layout.version))
    , afterSize(fmt::format(", after {} {}\n", part.prefixes.front().name, part.prefixes.front().value)) {
    for (const auto* list : {&layout.root->fields, &layout.root->tagged}) {
        for (const FieldLayout& field : *list) {
            fields.push_back({&field, fmt::format("{}\"{}\":", fields.empty() ? "" : ",", field.spec->jsonName),
                              fmt::format("    {}: ", field.spec->name)});
        }
    }
}

// Expects each field once and in order. Trailing tagged fields may be absent.
bool FlatRecordText::Part::read(ByteView bytes, const ReadableOptions& options) {
    if (!reader.read(bytes) || reader.fields().size() > fields.size()) {
        return false;
    }
    count = 0;
    size = bytes.size() - kFlatPrefixBytes;
    for (const FlatFields::Field& found : reader.fields()) {
        FlatField& field = fields[count++];
        if (field.layout != found.layout ||
            !takeFlatValue(field, found, asText(found.content(bytes)), options.longest)) {
            return false;
        }
    }
    return true;
}

void FlatRecordText::Part::appendJson(std::string& out) {
    for (FlatField& field : std::span(fields).first(count)) {
        if (field.json.empty()) {
            field.json = field.jsonKey;
            if (field.layout->type == FieldType::String) {
                appendJsonString(field.json, field.content);
            } else if (field.layout->type == FieldType::Uuid) {
                appendJsonString(field.json, Uuid::fromBytes(asBytes(field.content)).toString());
            } else {
                appendDigits(field.json, field.integer);
            }
        }
        out += field.json;
    }
}

void FlatRecordText::Part::makeLine(FlatField& field, const ReadableOptions& options) const {
    const FieldMeaning* meaning = field.layout->spec->meaning;
    std::string& out = field.line = field.label;
    if (field.layout->type == FieldType::String) {
        appendJsonString(out, field.content);
    } else if (field.layout->type == FieldType::Uuid) {
        out += readableUuid(Uuid::fromBytes(asBytes(field.content)), meaning, options);
    } else {
        appendDigits(out, field.integer);
        const std::string note = meaning != nullptr && options.registry != nullptr
                                     ? readableMeaning(*meaning, field.integer, layout.version, *options.registry)
                                     : std::string();
        if (!note.empty()) {
            out.append(" (").append(note).append(")");
        }
    }
    if (field.layout->tag >= 0) {
        out += fmt::format(" (on the wire, tag {}, {})", field.layout->tag, counted(field.size, "byte"));
    }
    out += '\n';
}

void FlatRecordText::Part::appendLines(std::string& out, const ReadableOptions& options) {
    if (std::exchange(headingSize, size) != size) {
        heading = beforeSize + counted(size, "byte") + afterSize;
    }
    out += heading;
    for (FlatField& field : std::span(fields).first(count)) {
        if (field.line.empty()) {
            makeLine(field, options);
        }
        out += field.line;
    }
    for (const FlatField& field : std::span(fields).subspan(count)) {
        out.append("    ").append(absentTagLine(*field.layout->spec)).append("\n");
    }
}

FlatRecordText::FlatRecordText(const TopicRecordReader& reader, const InternalTopicFacts& topic, const Limits& limits,
                               const ReadableOptions& options)
    : m_reader(reader), m_topic(topic), m_limits(limits), m_options(options) {}

FlatRecordText::~FlatRecordText() = default;

std::unique_ptr<FlatRecordText::Shape> FlatRecordText::newShape(const TopicRecord& record) const {
    const auto isFlat = [](const TopicRecordPart& part) {
        return part.layout != nullptr && FlatFields::supports(*part.layout) &&
               std::ranges::all_of(part.layout->root->fields, isFlatField) &&
               std::ranges::all_of(part.layout->root->tagged, isFlatField);
    };
    const RecordTypeFacts* facts = record.type ? m_topic.find(*record.type) : nullptr;
    // Lines are cached, and topic names may be learnt at any time.
    if (facts == nullptr || m_options.topicNames != nullptr || !isFlat(record.key) || !isFlat(record.value)) {
        return nullptr;
    }
    auto shape = std::make_unique<Shape>(record, m_limits);
    shape->phrase = &facts->subject;
    shape->heading = TopicRecordText::heading(record, {}) + (facts->subject.empty() ? "" : ": ");
    for (const SubjectPiece& piece : facts->subject) {
        const auto named = std::ranges::find_if(
            shape->key.fields, [&piece](const FlatField& field) { return field.layout->spec->jsonName == piece.text; });
        const bool isUsable =
            named != shape->key.fields.end() && named->layout->type != FieldType::Uuid && named->layout->tag < 0;
        if (piece.isField && !isUsable) {
            return nullptr;
        }
        shape->phraseFields.push_back(piece.isField ? &*named : nullptr);
    }
    {
        JsonObject head(shape->jsonHead);
        TopicRecordText::addType(head, record);
    }
    shape->jsonHead = ',' + shape->jsonHead.substr(1, shape->jsonHead.size() - 2) + R"(,"key":{)";
    return shape;
}

bool FlatRecordText::read(const RecordView& view) {
    const ByteView key = view.key.bytes;
    const ByteView value = view.value.bytes;
    if (m_topic.form != RecordForm::Keyed || key.size() < kFlatPrefixBytes || value.size() < kFlatPrefixBytes) {
        return false;
    }
    const auto id = static_cast<std::uint32_t>(key[0]) << 24 | static_cast<std::uint32_t>(key[1]) << 16 |
                    static_cast<std::uint32_t>(value[0]) << 8 | value[1];
    auto known = m_shapes.find(id);
    if (known == m_shapes.end()) {
        // With a diagnostic, this record may have a variant's layout that the next one lacks.
        const TopicRecord first = m_reader.read(m_topic, view.key, view.value);
        if (!first.remarks.empty() || m_shapes.size() == kMaxFlatShapes) {
            return false;
        }
        known = m_shapes.emplace(id, newShape(first)).first;
    }
    m_shape = known->second.get();
    if (m_shape == nullptr || !m_shape->key.read(key, m_options) || !m_shape->value.read(value, m_options)) {
        return false;
    }
    readPhrase();
    return true;
}

// Reuses the strings of the previous record.
void FlatRecordText::readPhrase() {
    const bool isSameShape = std::exchange(m_phraseShape, m_shape) == m_shape;
    m_phrase.text.clear();
    std::size_t count = 0;
    for (std::size_t i = 0; i < m_shape->phraseFields.size(); ++i) {
        const FlatField* field = m_shape->phraseFields[i];
        if (field == nullptr) {
            m_phrase.text += (*m_shape->phrase)[i].text;
            continue;
        }
        m_phrase.fields.resize(std::max(m_phrase.fields.size(), count + 1));
        auto& [path, text] = m_phrase.fields[count++];
        if (!isSameShape) {
            path = field->layout->spec->jsonName;
        }
        if (field->layout->type != FieldType::String) {
            text.clear();
            appendDigits(text, field->integer);
        } else if (text != field->content) {
            text = field->content;
        }
        m_phrase.text += text;
    }
    m_phrase.fields.resize(count);
}

const TopicRecord& FlatRecordText::record() const {
    return m_shape->record;
}

const std::string& FlatRecordText::heading() {
    return m_heading.assign(m_shape->heading).append(m_phrase.text);
}

void FlatRecordText::appendMembers(std::string& out) {
    out += m_shape->jsonHead;
    m_shape->key.appendJson(out);
    out += std::string_view(R"(},"value":{)");
    m_shape->value.appendJson(out);
    out += std::string_view(R"(},"tombstone":false)");
}

void FlatRecordText::appendTrees(std::string& out) {
    m_shape->key.appendLines(out, m_options);
    m_shape->value.appendLines(out, m_options);
}

bool FlatRecordText::appendSummary(std::string& out, std::size_t maxBytes, std::size_t maxStringBytes) {
    Part& value = m_shape->value;
    const std::size_t start = out.size();
    for (FlatField& field : std::span(value.fields).first(value.layout.root->fields.size())) {
        if (out.size() - start >= maxBytes) {
            break;
        }
        if (field.layout->type == FieldType::String && field.content.size() > maxStringBytes) {
            out.resize(start);
            return false;
        }
        if (field.line.empty()) {
            value.makeLine(field, m_options);
        }
        if (out.size() > start) {
            out += " \u00b7 ";
        }
        out.append(field.layout->spec->jsonName).append(1, ' ');
        out.append(field.line, field.label.size(), field.line.size() - field.label.size() - 1);
    }
    return true;
}

bool FlatRecordText::visitFields(bool isKey, const std::function<bool(const LeafValue&)>& visit) const {
    const Part& part = isKey ? m_shape->key : m_shape->value;
    return std::ranges::any_of(std::span(part.fields).first(part.count), [&](const FlatField& field) {
        LeafValue leaf;
        leaf.field = field.layout;
        leaf.integer = field.integer;
        leaf.content = asBytes(field.content);
        leaf.version = part.layout.version;
        if (field.layout->type == FieldType::String) {
            leaf.kind = NodeKind::String;
        } else if (field.layout->type == FieldType::Uuid) {
            leaf.kind = NodeKind::Uuid;
        }
        return visit(leaf);
    });
}

}  // namespace brokerscope
