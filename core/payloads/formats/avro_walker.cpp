#include "core/payloads/formats/avro_walker.h"

#include "core/base/strings/uuid.h"
#include "core/payloads/formats/logical_text.h"
#include "core/value/json_text.h"

#include <bit>
#include <fmt/format.h>

namespace brokerscope {

namespace {

bool appendAvroTime(std::string& out, const AvroType& type, std::int64_t number) {
    if (type.logical == AvroLogical::Date) {
        return appendDate(out, number);
    }
    return type.logical == AvroLogical::Time ? appendTimeOfDay(out, number, type.digits)
                                             : appendTimestamp(out, number, type.digits);
}

// big-decimal = bytes (unscaled), int (scale)
bool appendBigDecimal(std::string& out, ByteView content) {
    constexpr std::int64_t kMaxScale = 1000;
    PayloadWalk reader;
    reader.start(content, 0, {});
    std::int64_t size = 0;
    std::int64_t scale = 0;
    ByteView unscaled;
    if (!reader.readZigzag(size) || !reader.readBytes(static_cast<std::uint64_t>(size), unscaled) ||
        !reader.readZigzag(scale) || scale < -kMaxScale || scale > kMaxScale ||
        !appendDecimal(out, unscaled, std::max(static_cast<int>(scale), 0))) {
        return false;
    }
    out.append(static_cast<std::size_t>(scale < 0 ? -scale : 0), '0');
    return true;
}

class AvroWalker {
public:
    explicit AvroWalker(PayloadWalk& walk) : m_walk(walk) {}

    bool value(const AvroType& declared, std::string_view name, std::size_t from) {
        if (!m_walk.open(name, from)) {
            return false;
        }
        const AvroType* type = &declared;
        PayloadNode& node = m_walk.top();
        node.type = type->label;
        if (type->kind == AvroKind::Union) {
            std::size_t branch = 0;
            if (!index("union branch", type->items.size(), branch)) {
                return false;
            }
            type = type->items[branch];
            node.type = type->label;
            node.number = static_cast<std::int32_t>(branch);
            node.tagSize = static_cast<std::uint32_t>(m_walk.at - from);
        }
        return content(*type) && m_walk.close();
    }

    bool blob(const AvroType& type, std::uint64_t size) {
        ByteView bytes;
        if (!m_walk.readBytes(size, bytes)) {
            return false;
        }
        std::string decimal;
        m_walk.top().wire = type.kind == AvroKind::String ? PayloadWire::Text : PayloadWire::Bytes;
        if (type.kind == AvroKind::String) {
            m_walk.appendText(bytes);
        } else if (type.logical == AvroLogical::Uuid) {
            appendJsonString(m_walk.text, Uuid::fromBytes(bytes).toHyphenated());
        } else if ((type.logical == AvroLogical::Decimal && appendDecimal(decimal, bytes, type.digits)) ||
                   (type.logical == AvroLogical::BigDecimal && appendBigDecimal(decimal, bytes))) {
            m_walk.top().wire = PayloadWire::BigEndian;
            appendJsonString(m_walk.text, decimal);
        } else {
            appendJsonBase64(m_walk.text, bytes);
        }
        return true;
    }

private:
    bool content(const AvroType& type) {
        std::size_t number = 0;
        const std::size_t from = m_walk.at;
        switch (type.kind) {
            case AvroKind::Boolean:
            case AvroKind::Float:
            case AvroKind::Double:
                return fixedWidth(type.kind);
            case AvroKind::Int:
            case AvroKind::Long:
                return integer(type);
            case AvroKind::Bytes:
            case AvroKind::String:
                if (!length(number)) {
                    return false;
                }
                m_walk.top().lengthSize = static_cast<std::uint32_t>(m_walk.at - from);
                return blob(type, number);
            case AvroKind::Fixed:
                return type.logical == AvroLogical::Duration ? duration() : blob(type, type.size);
            case AvroKind::Enum:
                m_walk.top().wire = PayloadWire::Zigzag;
                if (!index("enum index", type.symbols.size(), number)) {
                    return false;
                }
                appendJsonString(m_walk.text, type.symbols[number]);
                return true;
            case AvroKind::Record:
                m_walk.top().kind = PayloadKind::Object;
                for (const AvroType::Field& field : type.fields) {
                    if (!value(*field.type, field.name, m_walk.at)) {
                        return false;
                    }
                }
                return true;
            case AvroKind::Array:
            case AvroKind::Map:
                return blocks(type);
            default:
                m_walk.text += "null";
                return true;
        }
    }

    bool index(std::string_view what, std::size_t count, std::size_t& found) {
        const std::size_t from = m_walk.at;
        std::int64_t number = 0;
        if (!m_walk.readZigzag(number)) {
            return false;
        }
        found = static_cast<std::size_t>(number);
        return found < count ||
               m_walk.fail(fmt::format("{} {} is out of range: the schema has {}", what, number, count), from);
    }

    bool length(std::size_t& size) {
        const std::size_t from = m_walk.at;
        std::int64_t number = 0;
        if (!m_walk.readZigzag(number)) {
            return false;
        }
        size = static_cast<std::size_t>(number);
        const std::size_t left = m_walk.limit - m_walk.at;
        return size <= left || m_walk.fail(number < 0 ? fmt::format("negative length {}", number)
                                                      : fmt::format("length {}, but {} left", number, left),
                                           from);
    }

    bool fixedWidth(AvroKind kind) {
        std::uint64_t raw = 0;
        if (!m_walk.readLittleEndian(kind == AvroKind::Double ? 8 : kind == AvroKind::Float ? 4 : 1, raw)) {
            return false;
        }
        if (kind == AvroKind::Boolean) {
            m_walk.text += raw != 0 ? "true" : "false";
            return raw < 2 || m_walk.fail(fmt::format("a boolean is 0 or 1, not {}", raw), m_walk.at - 1);
        }
        m_walk.top().wire = PayloadWire::LittleEndian;
        kind == AvroKind::Double ? appendJsonNumber(m_walk.text, std::bit_cast<double>(raw))
                                 : appendJsonFloat(m_walk.text, std::bit_cast<float>(static_cast<std::uint32_t>(raw)));
        return true;
    }

    bool integer(const AvroType& type) {
        const std::size_t from = m_walk.at;
        std::int64_t number = 0;
        if (!m_walk.readZigzag(number)) {
            return false;
        }
        if (type.kind == AvroKind::Int && (number < INT32_MIN || number > INT32_MAX)) {
            return m_walk.fail(fmt::format("{} does not fit an int", number), from);
        }
        m_walk.top().wire = PayloadWire::Zigzag;
        std::string& text = m_walk.text;
        if (type.logical != AvroLogical::None) {
            if (appendAvroTime(text += '"', type, number)) {
                text += type.logical == AvroLogical::Timestamp ? "Z\"" : "\"";
                return true;
            }
            text.pop_back();
        }
        text += fmt::format_int(number).c_str();
        return true;
    }

    bool duration() {
        m_walk.top().kind = PayloadKind::Object;
        for (const char* name : {"months", "days", "milliseconds"}) {
            std::uint64_t number = 0;
            if (!m_walk.open(name, m_walk.at) || !m_walk.readLittleEndian(4, number)) {
                return false;
            }
            m_walk.top().type = "uint32";
            m_walk.top().wire = PayloadWire::LittleEndian;
            m_walk.text += fmt::format_int(number).c_str();
            m_walk.close();
        }
        return true;
    }

    // block = count item*  |  -count size item*;  a count of 0 ends them
    bool blocks(const AvroType& type) {
        const bool isMap = type.kind == AvroKind::Map;
        m_walk.top().kind = isMap ? PayloadKind::Object : PayloadKind::Array;
        std::size_t size = 0;
        for (std::int64_t count = 0; m_walk.readZigzag(count) && count != 0 && (count > 0 || length(size));) {
            for (; count != 0; count += count < 0 ? 1 : -1) {
                const std::size_t from = m_walk.at;
                ByteView key;
                if ((isMap && !(length(size) && m_walk.readBytes(size, key))) ||
                    !value(*type.items[0], asText(key), from)) {
                    return false;
                }
            }
        }
        return !m_walk.error;
    }

    PayloadWalk& m_walk;
};

}  // namespace

bool walkAvro(PayloadWalk& walk, const AvroType& type, bool isRegistryFramed) {
    if (!isRegistryFramed || type.kind != AvroKind::Bytes) {
        return AvroWalker(walk).value(type, {}, walk.at);
    }
    if (!walk.open({}, walk.at)) {
        return false;
    }
    walk.top().type = type.label;
    return AvroWalker(walk).blob(type, walk.limit - walk.at) && walk.close();
}

}  // namespace brokerscope
