#include "core/payloads/formats/protobuf_walker.h"

#include "core/base/strings/text_scan.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/formats/logical_text.h"
#include "core/payloads/formats/protobuf_scalars.h"
#include "core/value/json_text.h"

#include <array>
#include <bit>
#include <fmt/format.h>
#include <google/protobuf/descriptor.h>

namespace brokerscope {

namespace {

void appendProtobufNumber(std::string& out, const ProtoField& field, std::uint64_t raw) {
    const auto low = static_cast<std::uint32_t>(raw);
    switch (field.cpp_type()) {
        case ProtoField::CPPTYPE_DOUBLE:
            return appendJsonNumber(out, std::bit_cast<double>(raw));
        case ProtoField::CPPTYPE_FLOAT:
            return appendJsonFloat(out, std::bit_cast<float>(low));
        case ProtoField::CPPTYPE_INT64:
            return appendJsonString(
                out, fmt::format_int(isZigzagField(field) ? fromZigzag(raw) : static_cast<std::int64_t>(raw)).c_str());
        case ProtoField::CPPTYPE_UINT64:
            return appendJsonString(out, fmt::format_int(raw).c_str());
        case ProtoField::CPPTYPE_UINT32:
            out += fmt::format_int(low).c_str();
            return;
        case ProtoField::CPPTYPE_BOOL:
            out += raw != 0 ? "true" : "false";
            return;
        case ProtoField::CPPTYPE_ENUM:
            if (field.enum_type()->full_name() == "google.protobuf.NullValue") {
                out += "null";
                return;
            }
            if (const auto* symbol = field.enum_type()->FindValueByNumber(static_cast<std::int32_t>(low));
                symbol != nullptr && !field.enum_type()->is_placeholder()) {
                return appendJsonString(out, symbol->name());
            }
            [[fallthrough]];
        default:
            out += fmt::format_int(isZigzagField(field) ? fromZigzag(low) : static_cast<std::int32_t>(low)).c_str();
    }
}

class ProtobufWalker {
public:
    explicit ProtobufWalker(PayloadWalk& walk) : m_walk(walk) {}

    // Into the open node, up to the limit or the end of `group`.
    bool fields(const ProtobufMessage* message, std::int32_t group) {
        const std::size_t self = m_walk.nodes.size() - 1;
        m_walk.top().kind = PayloadKind::Object;
        m_walk.top().type = message != nullptr ? ProtobufSchema::nameOf(*message)
                            : group != 0       ? "group"
                                               : "message (guess)";
        if (message != nullptr && message->is_placeholder()) {
            m_walk.warn(fmt::format("the import that defines {} is missing", m_walk.top().type), m_walk.at);
            message = nullptr;
        }
        m_walk.top().message = message;
        while (m_walk.at < m_walk.limit) {
            Tag tag;
            if (!readTag(message, tag)) {
                return false;
            }
            if (tag.wire == kWireEndGroup) {
                return tag.number == group ||
                       m_walk.fail(fmt::format("end of group {}, which is not open", tag.number), tag.from);
            }
            if (!(tag.field != nullptr && tag.field->is_repeated() ? repeated(message, tag) : single(message, tag))) {
                return false;
            }
        }
        warnOfMissingFields(message, self);
        return group == 0 || m_walk.fail(fmt::format("group {} is not closed", group), m_walk.at);
    }

private:
    struct Tag {
        std::size_t from = 0;
        std::int32_t number = 0;
        unsigned wire = 0;
        const ProtoField* field = nullptr;
    };

    void warnOfMissingFields(const ProtobufMessage* message, std::size_t self) {
        for (int i = 0; message != nullptr && !m_walk.warning && i < message->field_count(); ++i) {
            bool isMissing = message->field(i)->is_required();
            for (std::size_t at = self + 1; isMissing && at < m_walk.nodes.size(); at = m_walk.nodes[at].end) {
                isMissing = m_walk.nodes[at].field != message->field(i);
            }
            if (isMissing) {
                m_walk.warn(fmt::format("the required field {} is missing", message->field(i)->name()),
                            m_walk.nodes[self].offset);
            }
        }
    }

    bool readTag(const ProtobufMessage* message, Tag& tag) {
        tag.from = m_walk.at;
        std::uint64_t raw = 0;
        if (!m_walk.readVarint(raw)) {
            return false;
        }
        tag.wire = raw & 7;
        if (raw < 8 || raw > UINT32_MAX || tag.wire > kWireFour) {
            return m_walk.fail(fmt::format("invalid tag: field number {}, wire type {}", raw >> 3, tag.wire), tag.from);
        }
        tag.number = static_cast<std::int32_t>(raw >> 3);
        if (message == nullptr || tag.wire == kWireEndGroup) {
            return true;
        }
        tag.field = message->IsExtensionNumber(tag.number)
                        ? message->file()->pool()->FindExtensionByNumber(message, tag.number)
                        : message->FindFieldByNumber(tag.number);
        if (tag.field != nullptr && tag.wire != wireTypeOf(*tag.field) &&
            !(tag.wire == kWireLength && tag.field->is_packable())) {
            m_walk.warn(fmt::format("field {} ({}) has wire type {}, but its type needs {}", tag.number,
                                    tag.field->name(), tag.wire, wireTypeOf(*tag.field)),
                        tag.from);
            tag.field = nullptr;
        }
        return true;
    }

    bool open(const Tag& tag) {
        static constexpr std::array<std::string_view, 6> kRawTypes{"varint", "fixed64", "bytes",
                                                                   "group",  "",        "fixed32"};
        const ProtoField* field = tag.field;
        const std::string_view name = field == nullptr        ? m_walk.store(std::to_string(tag.number))
                                      : field->is_extension() ? m_walk.store(fmt::format("[{}]", field->full_name()))
                                                              : std::string_view(field->name());
        if (!m_walk.open(name, tag.from)) {
            return false;
        }
        PayloadNode& node = m_walk.top();
        node.field = field;
        node.number = tag.number;
        node.type = field == nullptr                ? kRawTypes.at(tag.wire)
                    : field->enum_type() != nullptr ? std::string_view(field->enum_type()->full_name())
                                                    : std::string_view(field->type_name());
        return true;
    }

    // Moves the limit to the end of the content.
    bool enterLength() {
        const std::size_t from = m_walk.at;
        std::uint64_t size = 0;
        if (!m_walk.readVarint(size)) {
            return false;
        }
        if (size > m_walk.limit - m_walk.at) {
            return m_walk.fail(fmt::format("length {}, but {} left", size, m_walk.limit - m_walk.at), from);
        }
        m_walk.top().lengthSize = static_cast<std::uint32_t>(m_walk.at - from);
        m_walk.limit = m_walk.at + size;
        return true;
    }

    bool repeated(const ProtobufMessage* message, Tag tag) {
        const std::size_t outer = m_walk.limit;
        const bool isPacked = tag.wire != wireTypeOf(*tag.field);
        if (!open(tag) || (isPacked && !enterLength())) {
            return false;
        }
        m_walk.top().kind = PayloadKind::Array;
        m_walk.top().type = isPacked ? "repeated, packed" : tag.field->is_map() ? "map" : "repeated";
        // What starts each element.
        const std::string_view prefix = asText(m_walk.bytes).substr(tag.from, isPacked ? 0 : m_walk.at - tag.from);
        m_walk.top().tagSize -= static_cast<std::uint32_t>(prefix.size());
        m_walk.at -= prefix.size();
        tag.wire = wireTypeOf(*tag.field);
        while (m_walk.at < m_walk.limit &&
               asText(m_walk.bytes.first(m_walk.limit)).substr(m_walk.at).starts_with(prefix)) {
            tag.from = std::exchange(m_walk.at, m_walk.at + prefix.size());
            if (!single(message, tag)) {
                return false;
            }
        }
        m_walk.limit = outer;
        return m_walk.close();
    }

    // The type of an Any's value, whose URL is the node before.
    const ProtobufMessage* packedType(const ProtobufMessage* message, const Tag& tag) const {
        const PayloadNode& before = m_walk.nodes.back();
        if (tag.field == nullptr || tag.number != 2 || message->full_name() != "google.protobuf.Any" ||
            before.field != message->field(0)) {
            return nullptr;
        }
        return typeOfAny(*message, unquotedJson(m_walk.json(before)));
    }

    bool single(const ProtobufMessage* message, const Tag& tag) {
        const ProtobufMessage* inner = tag.field != nullptr && tag.field->message_type() != nullptr
                                           ? tag.field->message_type()
                                           : packedType(message, tag);
        const std::size_t outer = m_walk.limit;
        m_walk.unknownFields += message != nullptr && tag.field == nullptr ? 1 : 0;
        const bool isRead =
            open(tag) &&
            (tag.wire == kWireGroup    ? fields(inner, tag.number)
             : tag.wire != kWireLength ? number(tag)
                                       : enterLength() && (inner != nullptr ? fields(inner, 0) : blob(tag.field)));
        m_walk.limit = outer;
        return isRead && m_walk.close();
    }

    bool number(const Tag& tag) {
        std::uint64_t raw = 0;
        if (!(tag.wire == kWireVarint ? m_walk.readVarint(raw)
                                      : m_walk.readLittleEndian(tag.wire == kWireFour ? 4 : 8, raw))) {
            return false;
        }
        m_walk.top().wire = tag.wire != kWireVarint                             ? PayloadWire::LittleEndian
                            : tag.field != nullptr && isZigzagField(*tag.field) ? PayloadWire::Zigzag
                                                                                : PayloadWire::Varint;
        if (tag.field != nullptr) {
            appendProtobufNumber(m_walk.text, *tag.field, raw);
        } else if (tag.wire == kWireVarint) {
            m_walk.text += fmt::format_int(static_cast<std::int64_t>(raw)).c_str();
        } else {
            m_walk.text += fmt::format("\"0x{:0{}x}\"", raw, tag.wire == kWireFour ? 8 : 16);
        }
        return true;
    }

    bool blob(const ProtoField* field) {
        const ByteView bytes = m_walk.bytes.subspan(m_walk.at, m_walk.limit - m_walk.at);
        const bool isText = field != nullptr ? field->type() == ProtoField::TYPE_STRING : isPlainText(bytes);
        // A line feed is also the tag of field 1.
        if (field == nullptr && (!isText || asText(bytes).starts_with('\n'))) {
            const PayloadWalk::Mark mark = m_walk.mark();
            const PayloadNode before = m_walk.top();
            if (fields(nullptr, 0)) {
                return true;
            }
            m_walk.rewind(mark);
            m_walk.top() = before;
            m_walk.text.resize(before.jsonAt);
        }
        m_walk.top().type = field == nullptr && isText ? "string (guess)" : m_walk.top().type;
        m_walk.top().wire = isText ? PayloadWire::Text : PayloadWire::Bytes;
        isText ? m_walk.appendText(bytes) : appendJsonBase64(m_walk.text, bytes);
        m_walk.at = m_walk.limit;
        return true;
    }

    PayloadWalk& m_walk;
};

}  // namespace

bool walkProtobuf(PayloadWalk& walk, const ProtobufMessage* message) {
    return walk.open({}, walk.at) && ProtobufWalker(walk).fields(message, 0) && walk.close();
}

}  // namespace brokerscope
