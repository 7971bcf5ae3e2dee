#include "core/payloads/formats/protobuf_encoder.h"

#include "core/base/strings/base64.h"
#include "core/codec/byte_writer.h"
#include "core/payloads/formats/json_access.h"
#include "core/payloads/formats/number_encoding.h"
#include "core/payloads/formats/protobuf_scalars.h"

#include <algorithm>
#include <fmt/format.h>
#include <google/protobuf/descriptor.h>
#include <map>
#include <set>

namespace brokerscope {

namespace {

// Functions that return false have set `reason`, and each caller prepends its step to `path`.
class ProtobufEncoder {
public:
    bool message(const ProtobufMessage& type, const JsonValue& value) {
        if (type.is_placeholder()) {
            return refuse(fmt::format("the import that defines {} is missing", ProtobufSchema::nameOf(type)));
        }
        if (m_depth >= kMaxDepth) {
            return refuse("nested too deeply");
        }
        ++m_depth;
        const bool fits = hasOwnJsonForm(&type) ? wellKnown(type, value) : fields(type, value, false);
        --m_depth;
        return fits;
    }

    ByteWriter out;
    std::string path;
    std::string reason;

private:
    struct Member {
        const ProtoField* field = nullptr;
        const JsonMember* json = nullptr;
    };

    static constexpr int kMaxDepth = 512;
    // The fields of google.protobuf.Value, by the alternatives of JsonValue.
    static constexpr std::array kValueFields{1, 4, 2, 2, 2, 3, 6, 5};

    bool refuse(std::string why) {
        reason = std::move(why);
        return false;
    }

    bool mismatch(std::string_view expected, const JsonValue& value) {
        return refuse(mismatchText(expected, value, false));
    }

    bool mismatch(const ProtoField& field, const JsonValue& value) {
        const bool takesNumbers = field.cpp_type() <= ProtoField::CPPTYPE_FLOAT;
        return refuse(mismatchText(protobufExpectation(field), value, takesNumbers));
    }

    bool failedIn(const std::string& name) {
        path.insert(0, '.' + name);
        return false;
    }

    void putNumber(unsigned wire, std::uint64_t raw) {
        if (wire == kWireVarint) {
            for (; raw >= 0x80; raw >>= 7) {
                out.putByte(static_cast<std::uint8_t>(raw | 0x80));
            }
            out.putByte(static_cast<std::uint8_t>(raw));
            return;
        }
        for (int shift = 0; shift < (wire == kWireFour ? 32 : 64); shift += 8) {
            out.putByte(static_cast<std::uint8_t>(raw >> shift));
        }
    }

    void putTag(int number, unsigned wire) { out.putVarint(static_cast<std::uint32_t>(number) << 3 | wire); }

    void putBlob(int number, ByteView bytes) {
        putTag(number, kWireLength);
        putNumber(kWireVarint, bytes.size());
        out.putBytes(bytes);
    }

    template <typename Write>
    bool delimited(int number, const Write& write) {
        putTag(number, kWireLength);
        const std::uint32_t sizeAt = out.position();
        out.putByte(0);
        const bool fits = write();
        out.patchSize(sizeAt);
        return fits;
    }

    static bool takesNull(const ProtoField& field) {
        return (field.message_type() != nullptr && field.message_type()->full_name() == "google.protobuf.Value") ||
               (field.enum_type() != nullptr && field.enum_type()->full_name() == "google.protobuf.NullValue");
    }

    const ProtoField* fieldNamed(const ProtobufMessage& type, const std::string& name) {
        if (const ProtoField* field = type.FindFieldByName(name)) {
            return field;
        }
        if (name.starts_with('[') && name.ends_with(']')) {
            const ProtoField* extension = type.file()->pool()->FindExtensionByName(name.substr(1, name.size() - 2));
            return extension != nullptr && extension->containing_type() == &type ? extension : nullptr;
        }
        const auto [names, isNew] = m_jsonNames.try_emplace(&type);
        for (int i = 0; isNew && i < type.field_count(); ++i) {
            names->second.emplace(type.field(i)->json_name(), type.field(i));
        }
        const auto found = names->second.find(name);
        return found != names->second.end() ? found->second : nullptr;
    }

    // By field number, without those that null leaves unset.
    bool collect(const ProtobufMessage& type, const JsonValue::Object& object, bool isInAny,
                 std::map<int, Member>& members) {
        std::map<const void*, const JsonMember*> oneofs;
        std::set<const ProtoField*> seen;
        for (const JsonMember& member : object) {
            if (isInAny && member.name == "@type") {
                continue;
            }
            const ProtoField* field = fieldNamed(type, member.name);
            if (field == nullptr || !seen.insert(field).second) {
                refuse(field == nullptr ? fmt::format("no such field in {}", ProtobufSchema::nameOf(type))
                                        : "specified twice");
                return failedIn(member.name);
            }
            if (member.value.isNull() && (field->is_repeated() || !takesNull(*field))) {
                continue;
            }
            if (const void* oneof = field->containing_oneof();
                oneof != nullptr && !oneofs.emplace(oneof, &member).second) {
                refuse(fmt::format("in the same oneof as {}", oneofs[oneof]->name));
                return failedIn(member.name);
            }
            members[field->number()] = {.field = field, .json = &member};
        }
        return true;
    }

    bool fields(const ProtobufMessage& type, const JsonValue& value, bool isInAny) {
        const auto* object = value.as<JsonValue::Object>();
        if (object == nullptr) {
            return mismatch(ProtobufSchema::nameOf(type), value);
        }
        std::map<int, Member> members;
        if (!collect(type, *object, isInAny, members)) {
            return false;
        }
        for (int i = 0; i < type.field_count(); ++i) {
            if (type.field(i)->is_required() && !members.contains(type.field(i)->number())) {
                refuse("missing, and it is required");
                return failedIn(std::string(type.field(i)->name()));
            }
        }
        return std::ranges::all_of(members, [this](const auto& each) {
            return field(*each.second.field, each.second.json->value) || failedIn(each.second.json->name);
        });
    }

    bool field(const ProtoField& field, const JsonValue& value) {
        if (field.is_map()) {
            return map(field, value);
        }
        return field.is_repeated() ? list(field, value) : single(field, value, field.has_presence());
    }

    bool list(const ProtoField& field, const JsonValue& value) {
        const auto* items = value.as<JsonValue::Array>();
        if (items == nullptr) {
            return mismatch("an array", value);
        }
        const auto write = [&] {
            for (std::size_t i = 0; i < items->size(); ++i) {
                if (!(field.is_packed() ? packed(field, (*items)[i]) : single(field, (*items)[i], true))) {
                    path.insert(0, fmt::format("[{}]", i));
                    return false;
                }
            }
            return true;
        };
        return field.is_packed() && !items->empty() ? delimited(field.number(), write) : write();
    }

    bool map(const ProtoField& field, const JsonValue& value) {
        const auto* entries = value.as<JsonValue::Object>();
        if (entries == nullptr) {
            return mismatch("an object", value);
        }
        std::set<std::string> keys;  // encoded, as "1" and "01" are the same
        const auto write = [&](const JsonMember& entry) {
            const std::uint32_t start = out.position();
            if (!single(*field.message_type()->map_key(), {entry.name}, true)) {
                return false;
            }
            if (!keys.emplace(asText(out.written().subspan(start))).second) {
                return refuse("specified twice");
            }
            return single(*field.message_type()->map_value(), entry.value, true);
        };
        return std::ranges::all_of(*entries, [&](const JsonMember& entry) {
            return delimited(field.number(), [&] { return write(entry); }) || failedIn(entry.name);
        });
    }

    bool packed(const ProtoField& field, const JsonValue& value) {
        const auto raw = protobufNumber(field, value);
        putNumber(wireTypeOf(field), raw.value_or(0));
        return raw || mismatch(field, value);
    }

    bool single(const ProtoField& field, const JsonValue& value, bool writesZero) {
        const unsigned wire = wireTypeOf(field);
        if (wire == kWireGroup) {
            putTag(field.number(), kWireGroup);
            const bool fits = message(*field.message_type(), value);
            putTag(field.number(), kWireEndGroup);
            return fits;
        }
        if (field.message_type() != nullptr) {
            return delimited(field.number(), [&] { return message(*field.message_type(), value); });
        }
        if (wire == kWireLength) {
            return blob(field, value, writesZero);
        }
        const auto raw = protobufNumber(field, value);
        if (raw && (writesZero || *raw != 0)) {
            putTag(field.number(), wire);
            putNumber(wire, *raw);
        }
        return raw || mismatch(field, value);
    }

    bool blob(const ProtoField& field, const JsonValue& value, bool writesZero) {
        std::optional<ByteBuffer> bytes;
        if (const auto* text = value.as<std::string>()) {
            bytes = field.type() == ProtoField::TYPE_BYTES ? fromBase64(*text) : ByteBuffer(text->begin(), text->end());
        }
        if (bytes && (writesZero || !bytes->empty())) {
            putBlob(field.number(), *bytes);
        }
        return bytes || mismatch(field, value);
    }

    bool wellKnown(const ProtobufMessage& type, const JsonValue& value) {
        switch (type.well_known_type()) {
            case ProtobufMessage::WELLKNOWNTYPE_ANY:
                return any(type, value);
            case ProtobufMessage::WELLKNOWNTYPE_STRUCT:
            case ProtobufMessage::WELLKNOWNTYPE_LISTVALUE:
                return field(*type.field(0), value);
            case ProtobufMessage::WELLKNOWNTYPE_VALUE: {
                const ProtoField* kind = type.FindFieldByNumber(kValueFields.at(value.data.index()));
                return kind != nullptr ? field(*kind, value) : refuse("the schema redefines google.protobuf.Value");
            }
            default:
                break;
        }
        // A time that has no text is decoded as its fields.
        if (value.as<JsonValue::Object>() != nullptr) {
            return fields(type, value, false);
        }
        switch (type.well_known_type()) {
            case ProtobufMessage::WELLKNOWNTYPE_TIMESTAMP:
                return time(protobufTimestamp(value)) || mismatch(R"(a time such as "2026-03-01T12:00:00.5Z")", value);
            case ProtobufMessage::WELLKNOWNTYPE_DURATION:
                return time(protobufDuration(value)) || mismatch(R"(a duration such as "1.5s")", value);
            case ProtobufMessage::WELLKNOWNTYPE_FIELDMASK:
                return fieldMask(value);
            default:  // the wrappers
                return field(*type.field(0), value);
        }
    }

    bool time(const std::optional<ProtobufTime>& time) {
        if (!time) {
            return false;
        }
        for (const auto& [number, part] : {std::pair(1, time->seconds), std::pair(2, time->nanos)}) {
            if (part != 0) {
                putTag(number, kWireVarint);
                putNumber(kWireVarint, static_cast<std::uint64_t>(part));
            }
        }
        return true;
    }

    bool fieldMask(const JsonValue& value) {
        const auto paths = protobufFieldMask(value);
        if (!paths) {
            return mismatch("paths with commas", value);
        }
        for (const std::string& each : *paths) {
            putBlob(1, asBytes(each));
        }
        return true;
    }

    bool any(const ProtobufMessage& type, const JsonValue& value) {
        const auto* object = value.as<JsonValue::Object>();
        if (object != nullptr && object->empty()) {
            return true;
        }
        const std::string url = memberAs<std::string>(value, "@type");
        if (object == nullptr || url.empty() || std::ranges::count(*object, "@type", &JsonMember::name) > 1) {
            return mismatch(R"(an object with one "@type")", value);
        }
        const ProtobufMessage* content = typeOfAny(type, url);
        if (content == nullptr) {
            return refuse(fmt::format("the schema has no type {:.200}", url));
        }
        putBlob(1, asBytes(url));
        if (!hasOwnJsonForm(content)) {
            return delimited(2, [&] { return fields(*content, value, true); });
        }
        const JsonValue* inner = findMember(value, "value");
        if (object->size() != (inner != nullptr ? 2U : 1U)) {
            return refuse(R"(expected only "@type" and "value")");
        }
        return inner == nullptr || delimited(2, [&] { return message(*content, *inner); }) || failedIn("value");
    }

    std::map<const ProtobufMessage*, std::map<std::string_view, const ProtoField*>> m_jsonNames;
    int m_depth = 0;
};

}  // namespace

Result<ByteBuffer> encodeProtobuf(const ProtobufMessage& type, const JsonValue& value) {
    ProtobufEncoder encoder;
    if (!encoder.message(type, value)) {
        return failure(MessageId::Other, {fieldProblem(encoder.path, encoder.reason)});
    }
    return encoder.out.finish();
}

}  // namespace brokerscope
