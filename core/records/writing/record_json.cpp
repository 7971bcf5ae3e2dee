#include "core/records/writing/record_json.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/written_time.h"
#include "core/codec/byte_writer.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/records/compression/crc.h"
#include "core/records/writing/editable_body.h"
#include "core/records/writing/message_set.h"
#include "core/value/json_reader_document.h"
#include "core/value/json_reader_scalars.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::array<std::string_view, 7> kFetchOnlyMembers{"topic",   "partition",  "offset",      "sequence",
                                                            "decoded", "keyPayload", "valuePayload"};
constexpr int kBatchMagic = 2;
constexpr std::int64_t kMaxJsonTimestamp = INT64_MAX - 1;  // so that the difference from -1 fits

std::unexpected<Error> invalidMember(const std::string& path, const JsonMember& member, std::string expected) {
    return std::unexpected(
        Error{MessageId::InvalidValue, {path, member.name, std::move(expected)}, std::nullopt, path});
}

// Where a value is in the JSON. The text is only needed for an error. Borrows its parent and its name.
struct RecordJsonPath {
    std::string_view name;
    const RecordJsonPath* parent = nullptr;
    std::optional<std::size_t> index = {};  // of an element, which has no name

    RecordJsonPath member(std::string_view memberName) const { return {memberName, this}; }
    RecordJsonPath element(std::size_t position) const { return {{}, this, position}; }
    std::string text() const {
        if (parent == nullptr) {
            return std::string(name);
        }
        return index ? fmt::format("{}[{}]", parent->text(), *index) : fmt::format("{}.{}", parent->text(), name);
    }
};

constexpr RecordJsonPath kLinePath{"record"};

// Unlike a std::string, a view is compared with a literal by its size first.
std::string_view memberNameOf(const JsonMember& member) {
    return member.name;
}

Result<std::int64_t> readJsonInteger(const JsonValue& json, std::int64_t least, std::int64_t greatest,
                                     const RecordJsonPath& path) {
    if (const auto* value = json.as<std::int64_t>(); value != nullptr && *value >= least && *value <= greatest) {
        return *value;
    }
    return integerFromJson(json, least, greatest, path.text());
}

Result<void> readJsonBytes(const JsonValue& json, RecordJsonForm form, const RecordJsonPath& path,
                           std::optional<ByteBuffer>& bytes) {
    if (json.isNull()) {
        bytes.reset();
        return {};
    }
    const auto* text = json.as<std::string>();
    const auto* object = json.as<JsonValue::Object>();
    const bool isWrapped = object != nullptr && object->size() == 1 && object->front().name == "base64";
    if (text != nullptr) {
        bytes = form == RecordJsonForm::Written ? ByteBuffer(text->begin(), text->end()) : fromBase64(*text);
        if (bytes) {
            return {};
        }
    } else if (!isWrapped) {
        return wrongType(path.text(), R"(a string, null or {"base64":…})", json);
    }
    const JsonValue& base64 = isWrapped ? object->front().value : json;
    return scalarFromJson(FieldType::Bytes, base64, path.text()).transform([&](DraftValue value) {
        auto* decoded = std::get_if<ByteBuffer>(&value);
        bytes = decoded != nullptr ? std::optional(std::move(*decoded)) : std::nullopt;
    });
}

Result<void> readJsonHeader(const JsonValue& json, RecordJsonForm form, const RecordJsonPath& path,
                            NewRecord::Header& header) {
    const auto* members = json.as<JsonValue::Object>();
    if (members == nullptr || std::ranges::count(*members, std::string_view("key"), memberNameOf) != 1) {
        return wrongType(path.text(), "an object with a key and a value", json);
    }
    for (const JsonMember& member : *members) {
        const std::string_view name = member.name;
        if (name == "value") {
            if (auto read = readJsonBytes(member.value, form, path.member(name), header.value); !read) {
                return read;
            }
        } else if (name != "key") {
            return invalidMember(path.text(), member, "key or value");
        } else if (const auto* key = member.value.as<std::string>()) {
            header.key = *key;
        } else {
            return wrongType(path.member(name).text(), "a string", member.value);
        }
    }
    return {};
}

Result<void> readJsonHeaders(const JsonValue& json, RecordJsonForm form, const RecordJsonPath& path,
                             std::vector<NewRecord::Header>& headers) {
    if (const auto* list = json.as<JsonValue::Array>()) {
        headers.reserve(list->size());
        for (std::size_t i = 0; i < list->size(); ++i) {
            if (auto read = readJsonHeader((*list)[i], form, path.element(i), headers.emplace_back()); !read) {
                return read;
            }
        }
    } else if (const auto* members = json.as<JsonValue::Object>()) {
        for (const JsonMember& member : *members) {
            headers.push_back({member.name, std::nullopt});
            if (auto read = readJsonBytes(member.value, form, path.member(member.name), headers.back().value); !read) {
                return read;
            }
        }
    } else if (!json.isNull()) {
        return wrongType(path.text(), "an array or an object", json);
    }
    return {};
}

Result<std::int64_t> readJsonTimestamp(const JsonValue& json, const RecordJsonPath& path) {
    auto number = readJsonInteger(json, -1, kMaxJsonTimestamp, path);
    const auto* text = json.as<std::string>();
    if (number || text == nullptr || number.error().id != MessageId::JsonWrongType) {
        return number;
    }
    if (const auto time = readTime(*text); time && !time->isOfAnyDay && time->fromMs >= 0) {
        return time->fromMs;
    }
    return wrongType(path.text(), "an integer or a time such as 2026-12-31T08:00:00Z", json);
}

Result<void> readJsonRecordMember(const JsonMember& member, RecordJsonForm form, const RecordJsonPath& path,
                                  bool isLine, NewRecord& record) {
    const std::string_view name = member.name;
    const bool isFetched = form == RecordJsonForm::Fetched;
    if (name == "key" || name == "value") {
        return readJsonBytes(member.value, form, path.member(name), name == "key" ? record.key : record.value);
    }
    if (name == "headers") {
        return readJsonHeaders(member.value, form, path.member(name), record.headers);
    }
    if (name == "timestamp" && !member.value.isNull()) {
        return readJsonTimestamp(member.value, path.member(name)).transform([&](auto ms) { record.timestampMs = ms; });
    }
    if (isFetched && (name == "masked" || name == "notRead")) {
        return invalidMember(path.text(), member,
                             "allowed: the record's own bytes are missing; fetch prints secrets only with --unmask");
    }
    if (name == "timestamp" || (isLine && name == "partition") || (isLine && isFetched && name == "transaction") ||
        (isFetched && std::ranges::find(kFetchOnlyMembers, name) != kFetchOnlyMembers.end())) {
        return {};
    }
    return invalidMember(path.text(), member, "key, value, headers or timestamp");
}

Result<NewRecord> readJsonRecord(const JsonValue& json, RecordJsonForm form, const RecordJsonPath& path,
                                 bool isLine = false) {
    const auto* members = json.as<JsonValue::Object>();
    if (members == nullptr) {
        return wrongType(path.text(), "an object with a key, a value and headers", json);
    }
    NewRecord record;
    for (const JsonMember& member : *members) {
        if (std::ranges::find(members->data(), &member, memberNameOf(member), memberNameOf) != &member) {
            return invalidMember(path.text(), member, "allowed twice");
        }
        if (auto read = readJsonRecordMember(member, form, path, isLine, record); !read) {
            return std::unexpected(std::move(read.error()));
        }
    }
    return record;
}

// Of records without a timestamp; nothing: the current time.
using DefaultTime = std::optional<std::int64_t>;

Result<ByteBuffer> batchOfJsonRecords(const JsonValue& json, const std::string& path, DefaultTime defaultTime,
                                      CompressionType compression = CompressionType::None, int magic = kBatchMagic) {
    std::vector<NewRecord> records;
    for (const JsonValue& element : *json.as<JsonValue::Array>()) {
        const std::string at = fmt::format("{}[{}]", path, records.size());
        auto record = readJsonRecord(element, RecordJsonForm::Written, {at});
        if (!record) {
            return std::unexpected(std::move(record.error()));
        }
        if (magic < kBatchMagic && !record->headers.empty()) {
            return invalidMember(at, {"headers", {}}, "allowed before magic 2");
        }
        if (magic == 0 && record->timestampMs) {
            return invalidMember(at, {"timestamp", {}}, "allowed before magic 1");
        }
        if (!record->timestampMs) {
            record->timestampMs = defaultTime;
        }
        records.push_back(std::move(*record));
    }
    if (records.empty()) {
        return ByteBuffer();
    }
    return magic == kBatchMagic ? batchOfRecords(records, compression)
                                : messageSetOfRecords(records, magic, compression);
}

// The positions are those of RecordBatchHeader.
Result<void> setBatchField(ByteBuffer& batch, const JsonMember& member, const std::string& path) {
    struct Field {
        std::string_view name;
        std::size_t at;
        std::size_t size;
        std::int64_t max;
    };
    constexpr std::array kFields{Field{"producerId", 43, 8, INT64_MAX}, Field{"producerEpoch", 51, 2, INT16_MAX},
                                 Field{"baseSequence", 53, 4, INT32_MAX},
                                 Field{"crc", BatchHeader::kCrcAt, 4, UINT32_MAX}};
    const auto write = [&batch](std::size_t at, std::size_t size, std::uint64_t value) {
        for (; size-- > 0; value >>= 8U) {
            batch[at + size] = static_cast<std::uint8_t>(value);
        }
    };
    Result<void> read;
    if (const auto field = std::ranges::find(kFields, member.name, &Field::name); field != kFields.end()) {
        read =
            integerFromJson(member.value, -1, field->max, path + '.' + member.name).transform([&](std::int64_t value) {
                write(field->at, field->size, static_cast<std::uint64_t>(value));
            });
    } else if (member.name == "transactional" && member.value.as<bool>() != nullptr) {
        write(22, 1, (batch[22] & ~0x10U) | (*member.value.as<bool>() ? 0x10U : 0U));
    } else if (member.name != "batch" && member.name != "compression" && member.name != "magic") {
        read = invalidMember(
            path, member,
            "batch, compression, crc, magic, producerId, producerEpoch, baseSequence or transactional (true or false)");
    }
    if (member.name != "crc") {
        write(17, 4, crc32c(ByteView(batch).subspan(21)));
    }
    return read;
}

Result<CompressionType> compressionOfJson(const JsonValue::Object& members, bool isList, const std::string& path) {
    const auto member = std::ranges::find(members, "compression", &JsonMember::name);
    if (member == members.end()) {
        return CompressionType::None;
    }
    if (!isList) {
        return invalidMember(path, *member, "allowed for a batch in base64");
    }
    const auto* name = member->value.as<std::string>();
    for (int id = 0; const auto type = compressionOf(id); ++id) {
        if (name != nullptr && *name == compressionName(*type)) {
            return *type;
        }
    }
    return wrongType(path + ".compression", "none, gzip, snappy, lz4 or zstd", member->value);
}

// A "crc" replaces that of the first message, which is the wrapper of a compressed set.
Result<ByteBuffer> setMessageSetFields(ByteBuffer set, const JsonValue::Object& members, const std::string& path) {
    for (const JsonMember& member : members) {
        if (member.name == "crc" && !set.empty()) {
            const auto crc = integerFromJson(member.value, -1, UINT32_MAX, path + ".crc");
            if (!crc) {
                return std::unexpected(crc.error());
            }
            ByteWriter::storeFixed(set.data() + BatchHeader::kLengthEnd, static_cast<std::uint64_t>(*crc),
                                   sizeof(std::uint32_t));
        } else if (member.name != "batch" && member.name != "compression" && member.name != "magic") {
            return invalidMember(path, member,
                                 "batch, compression, crc or magic, which are all that a message set has");
        }
    }
    return set;
}

Result<std::int64_t> magicOfJson(const JsonValue::Object& members, bool isList, const std::string& path) {
    const auto member = std::ranges::find(members, "magic", &JsonMember::name);
    if (member == members.end()) {
        return kBatchMagic;
    }
    if (!isList) {
        return invalidMember(path, *member, "allowed for a batch in base64");
    }
    return integerFromJson(member->value, 0, kBatchMagic, path + ".magic");
}

Result<ByteBuffer> recordsOfJson(const JsonValue& json, const std::string& path, DefaultTime defaultTime) {
    const auto* members = json.as<JsonValue::Object>();
    if (members == nullptr) {
        return batchOfJsonRecords(json, path, defaultTime);
    }
    const JsonValue& inner = std::ranges::find(*members, "batch", &JsonMember::name)->value;
    const bool isList = inner.as<JsonValue::Array>() != nullptr;
    const auto compression = compressionOfJson(*members, isList, path);
    const auto magic = magicOfJson(*members, isList, path);
    if (!compression || !magic) {
        return std::unexpected(compression ? magic.error() : compression.error());
    }
    if (*magic < kBatchMagic) {
        return batchOfJsonRecords(inner, path + ".batch", defaultTime, *compression, static_cast<int>(*magic))
            .and_then([&](ByteBuffer set) { return setMessageSetFields(std::move(set), *members, path); });
    }
    std::optional<ByteBuffer> decoded;
    auto batch = isList ? batchOfJsonRecords(inner, path + ".batch", defaultTime, *compression)
                        : readJsonBytes(inner, RecordJsonForm::Fetched, {path + ".batch"}, decoded).transform([&] {
                              return decoded.value_or(ByteBuffer());
                          });
    if (BatchEntry entry; batch && (!BatchIterator(*batch).next(entry) || entry.kind != EntryKind::Batch ||
                                    entry.bytes.size() != batch->size())) {
        return wrongType(path + ".batch", "a list of records, or one record batch as base64", inner);
    }
    for (auto member = members->begin(); batch && member != members->end(); ++member) {
        if (auto set = setBatchField(*batch, *member, path); !set) {
            return std::unexpected(std::move(set.error()));
        }
    }
    // Every other member has recomputed it.
    if (const auto crc = std::ranges::find(*members, "crc", &JsonMember::name); batch && crc != members->end()) {
        return setBatchField(*batch, *crc, path).transform([&] { return std::move(*batch); });
    }
    return batch;
}

bool haveSameBytes(const NewRecord& a, const NewRecord& b) {
    return a.key == b.key && a.value == b.value &&
           std::ranges::equal(a.headers, b.headers, {}, &NewRecord::Header::value, &NewRecord::Header::value);
}

const JsonValue* memberOfLine(const JsonValue& json, std::string_view name) {
    const auto* members = json.as<JsonValue::Object>();
    if (members == nullptr) {
        return nullptr;
    }
    const auto found = std::ranges::find(*members, name, memberNameOf);
    return found != members->end() ? &found->value : nullptr;
}

Result<RecordLineKind> kindOfFetchedLine(const JsonValue& json) {
    if (memberOfLine(json, "control") != nullptr && memberOfLine(json, "offset") != nullptr) {
        return RecordLineKind::Control;
    }
    const JsonValue* transaction = memberOfLine(json, "transaction");
    if (transaction == nullptr || transaction->isNull()) {
        return RecordLineKind::Record;
    }
    for (const auto& [name, kind] : {std::pair{"committed", RecordLineKind::Record},
                                     {"aborted", RecordLineKind::Aborted},
                                     {"pending", RecordLineKind::Pending}}) {
        if (const auto* text = transaction->as<std::string>(); text != nullptr && *text == name) {
            return kind;
        }
    }
    return wrongType("record.transaction", "committed, aborted or pending", *transaction);
}

}  // namespace

Result<RecordLine> recordLineFromJson(const JsonValue& json, RecordJsonForm form) {
    const auto kind = form == RecordJsonForm::Fetched ? kindOfFetchedLine(json) : RecordLineKind::Record;
    if (kind != RecordLineKind::Record) {
        return kind.transform([](RecordLineKind other) { return RecordLine{.record = {}, .kind = other}; });
    }
    auto record = readJsonRecord(json, form, kLinePath, true);
    if (!record) {
        return std::unexpected(std::move(record.error()));
    }
    RecordLine line{std::move(*record)};
    if (const JsonValue* found = memberOfLine(json, "partition")) {
        if (const auto partition = readJsonInteger(*found, 0, INT32_MAX, kLinePath.member("partition"))) {
            line.partition = static_cast<std::int32_t>(*partition);
        } else if (form == RecordJsonForm::Written) {
            return std::unexpected(partition.error());
        }
    }
    if (memberOfLine(json, "offset") != nullptr) {
        return line;
    }
    const JsonValue* time = memberOfLine(json, "timestamp");
    line.isTimeUnitAssumed = time != nullptr && integerFromJson(*time, -1, kMaxJsonTimestamp, {}).has_value();
    if (form == RecordJsonForm::Fetched) {
        const auto written = readJsonRecord(json, RecordJsonForm::Written, kLinePath, true);
        line.isBase64Assumed = !written || !haveSameBytes(*written, line.record);
    }
    return line;
}

Result<DraftWithRemarks> bodyFromJson(std::shared_ptr<const MessageSpec> spec, std::string_view json,
                                      const Limits& limits) {
    return draftFromJson(std::move(spec), json, limits, [](const JsonValue& list, const std::string& path) {
        return recordsOfJson(list, path, std::nullopt);
    });
}

Result<ByteBuffer> editableRecordsFromJson(const JsonValue& json, const std::string& path) {
    return recordsOfJson(json, path, kUnsetRecordTime);
}

Result<RecordLine> recordLineFromJson(std::string_view json, RecordJsonForm form, const Limits& limits) {
    return parseJson(json, limits).and_then([form](const JsonValue& value) { return recordLineFromJson(value, form); });
}

}  // namespace brokerscope
