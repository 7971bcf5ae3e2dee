#include "core/payloads/detail/avro_encoder.h"

#include "core/base/base64.h"
#include "core/base/real_number.h"
#include "core/base/uuid.h"
#include "core/codec/byte_writer.h"
#include "core/payloads/detail/json_access.h"
#include "core/payloads/detail/logical_text.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <fmt/format.h>
#include <limits>

namespace brokerscope {

namespace {

std::string jsonScalarText(const JsonValue& value) {
    return value.as<std::string>() != nullptr      ? *value.as<std::string>()
           : value.as<std::int64_t>() != nullptr   ? std::to_string(*value.as<std::int64_t>())
           : value.as<double>() != nullptr         ? fmt::format("{}", *value.as<double>())
           : value.as<JsonBigInteger>() != nullptr ? value.as<JsonBigInteger>()->digits
                                                   : std::string(value.kindName());
}

std::optional<std::int64_t> avroInteger(const AvroType& type, const JsonValue& value) {
    const auto* text = value.as<std::string>();
    if (text != nullptr && type.logical != AvroLogical::None) {
        return type.logical == AvroLogical::Date   ? parseDate(*text)
               : type.logical == AvroLogical::Time ? parseTimeOfDay(*text, type.digits)
                                                   : parseTimestamp(*text, type.digits);
    }
    const auto* number = value.as<std::int64_t>();
    return number != nullptr && (type.kind == AvroKind::Long || (*number >= INT32_MIN && *number <= INT32_MAX))
               ? std::optional(*number)
               : std::nullopt;
}

std::optional<double> avroReal(const JsonValue& value) {
    if (const auto* text = value.as<std::string>()) {
        const double infinity = std::numeric_limits<double>::infinity();
        return *text == "NaN"         ? std::nan("")
               : *text == "Infinity"  ? infinity
               : *text == "-Infinity" ? std::optional(-infinity)
                                      : std::nullopt;
    }
    return value.as<double>() != nullptr ? *value.as<double>() : parseReal(jsonScalarText(value));
}

std::optional<ByteBuffer> avroDecimal(const AvroType& type, const JsonValue& value) {
    const std::string text = jsonScalarText(value);
    // A JSON number with more digits was rounded when it was parsed.
    if (text.size() >
        (value.as<double>() != nullptr ? std::numeric_limits<double>::digits10 + 1 : 2 * kMaxDecimalBytes)) {
        return std::nullopt;
    }
    if (type.logical == AvroLogical::Decimal) {
        auto number = parseDecimal(text, type.digits, type.precision);
        if (number && number->size() < type.size && type.size <= kMaxDecimalBytes) {
            number->insert(number->begin(), type.size - number->size(), number->front() >= 0x80 ? 0xff : 0);
        }
        return number;
    }
    const auto scale = static_cast<int>(text.find('.') == std::string::npos ? 0 : text.size() - text.find('.') - 1);
    const auto number = parseDecimal(text, scale, INT32_MAX);
    if (!number) {
        return std::nullopt;
    }
    ByteWriter out;
    out.putZigzag(std::ssize(*number));
    out.putBytes(*number);
    out.putZigzag(scale);
    return out.finish();
}

// A default has one code point, U+0000 to U+00FF, per byte.
ByteBuffer bytesOfDefault(std::string_view text) {
    ByteBuffer bytes;
    for (const std::uint8_t byte : asBytes(text)) {
        if ((byte & 0xc0) == 0x80 && !bytes.empty()) {
            bytes.back() = static_cast<std::uint8_t>(bytes.back() << 6 | (byte & 0x3f));
        } else {
            bytes.push_back(byte);
        }
    }
    return bytes;
}

std::optional<ByteBuffer> avroBytes(const AvroType& type, const JsonValue& value) {
    if (type.logical == AvroLogical::Decimal || type.logical == AvroLogical::BigDecimal) {
        return avroDecimal(type, value);
    }
    if (type.logical == AvroLogical::Duration) {
        ByteBuffer bytes;
        for (const char* name : {"months", "days", "milliseconds"}) {
            const JsonValue* member = findMember(value, name);
            const auto* number = member != nullptr ? member->as<std::int64_t>() : nullptr;
            for (int shift = 0; number != nullptr && *number >> 32 == 0 && shift < 32; shift += 8) {
                bytes.push_back(static_cast<std::uint8_t>(*number >> shift));
            }
        }
        return bytes;
    }
    const auto* text = value.as<std::string>();
    const auto uuid = text != nullptr && type.logical == AvroLogical::Uuid ? Uuid::fromString(*text) : std::nullopt;
    if (text == nullptr ||
        (type.logical == AvroLogical::Uuid && (!uuid || text->size() != uuid->toHyphenated().size()))) {
        return std::nullopt;
    }
    return type.kind == AvroKind::String ? ByteBuffer(text->begin(), text->end())
           : uuid                        ? ByteBuffer(uuid->bytes.begin(), uuid->bytes.end())
                                         : fromBase64(*text);
}

// Branches are tried in this order: "abcd" is text rather than base64, and 0.1 keeps its digits.
int branchRank(const AvroType* type) {
    const bool isBase64 =
        (type->kind == AvroKind::Bytes || type->kind == AvroKind::Fixed) && type->logical == AvroLogical::None;
    return isBase64 || type->kind == AvroKind::Float                       ? 2
           : type->kind == AvroKind::Double || type->kind == AvroKind::Map ? 1
                                                                           : 0;
}

class AvroEncoder {
public:
    bool write(const AvroType& type, const JsonValue& value, const std::string& path) {
        // Unions of records backtrack, and a default may contain itself.
        constexpr int kMaxSteps = 4'000'000;
        constexpr int kMaxDepth = 512;
        m_steps += m_depth < kMaxDepth && out.position() < kBrokerFrameBytes ? 1 : kMaxSteps;
        if (m_steps >= kMaxSteps) {
            m_steps = kMaxSteps;
            return refuse({}, "too large or too deeply nested");
        }
        ++m_depth;
        const bool fits = type.kind == AvroKind::Union    ? branch(type, value, path)
                          : type.kind == AvroKind::Record ? record(type, value, path)
                          : type.kind >= AvroKind::Array  ? block(type, value, path)
                                                          : scalar(type, value) || mismatch(type, value, path);
        --m_depth;
        return fits;
    }

    ByteWriter out;
    std::string failedPath;
    std::string reason;

private:
    bool refuse(const std::string& path, std::string why) {
        failedPath = path;
        reason = std::move(why);
        return false;
    }

    static std::string expectation(const AvroType& type) {
        std::string text;
        for (const std::string& symbol : type.symbols) {
            text += (text.empty() ? "" : ", ") + symbol;
        }
        for (std::size_t i = 0; type.kind == AvroKind::Union && i < type.items.size(); ++i) {
            text += (i == 0 ? "" : " or ") + expectation(*type.items[i]);
        }
        if (type.logical == AvroLogical::None && (type.kind == AvroKind::Bytes || type.kind == AvroKind::Fixed)) {
            return type.kind == AvroKind::Bytes ? "bytes in base64" : fmt::format("{} bytes in base64", type.size);
        }
        return text.empty() ? type.label : type.kind == AvroKind::Enum ? "one of " + text : text;
    }

    bool mismatch(const AvroType& type, const JsonValue& value, const std::string& path) {
        const char* quote = value.as<std::string>() != nullptr ? "\"" : "";
        return refuse(path, fmt::format("expected {:.200}, found {}{:.60}{}", expectation(type), quote,
                                        jsonScalarText(value), quote));
    }

    bool real(bool isDouble, std::optional<double> number) {
        // The shortest digits of FLT_MAX are slightly above it.
        constexpr double kMaxFloat = 3.4028235e38;
        if (!number || (!isDouble && std::isfinite(*number) && std::abs(*number) > kMaxFloat)) {
            return false;
        }
        const std::uint64_t raw = isDouble ? std::bit_cast<std::uint64_t>(*number)
                                           : std::bit_cast<std::uint32_t>(static_cast<float>(*number));
        for (int shift = 0; shift < (isDouble ? 64 : 32); shift += 8) {
            out.putByte(static_cast<std::uint8_t>(raw >> shift));
        }
        return true;
    }

    bool scalar(const AvroType& type, const JsonValue& value) {
        const auto* text = value.as<std::string>();
        switch (type.kind) {
            case AvroKind::Null:
                return value.isNull();
            case AvroKind::Boolean:
                out.putByte(value.as<bool>() != nullptr && *value.as<bool>() ? 1 : 0);
                return value.as<bool>() != nullptr;
            case AvroKind::Int:
            case AvroKind::Long: {
                const auto number = avroInteger(type, value);
                out.putZigzag(number.value_or(0));
                return number.has_value();
            }
            case AvroKind::Float:
            case AvroKind::Double:
                return real(type.kind == AvroKind::Double, avroReal(value));
            case AvroKind::Enum: {
                const auto symbol = text != nullptr ? std::ranges::find(type.symbols, *text) : type.symbols.end();
                out.putZigzag(symbol - type.symbols.begin());
                return symbol != type.symbols.end();
            }
            default:
                break;
        }
        const auto bytes = m_isDefault && text != nullptr && type.kind != AvroKind::String ? bytesOfDefault(*text)
                                                                                           : avroBytes(type, value);
        if (!bytes || (type.kind == AvroKind::Fixed && bytes->size() != type.size)) {
            return false;
        }
        if (type.kind != AvroKind::Fixed) {
            out.putZigzag(std::ssize(*bytes));
        }
        out.putBytes(*bytes);
        return true;
    }

    bool record(const AvroType& type, const JsonValue& value, const std::string& path) {
        if (value.as<JsonValue::Object>() == nullptr) {
            return mismatch(type, value, path);
        }
        for (const JsonMember& member : *value.as<JsonValue::Object>()) {
            if (std::ranges::find(type.fields, member.name, &AvroType::Field::name) == type.fields.end()) {
                return refuse(path + '.' + member.name, "no such field in " + type.name);
            }
            if (findMember(value, member.name) != &member.value) {
                return refuse(path + '.' + member.name, "specified twice");
            }
        }
        return std::ranges::all_of(type.fields, [&](const AvroType::Field& field) {
            const JsonValue* given = findMember(value, field.name);
            if (given == nullptr && field.fallback == nullptr) {
                return refuse(path + '.' + field.name, "missing, and it has no default");
            }
            const bool wasDefault = std::exchange(m_isDefault, m_isDefault || given == nullptr);
            const bool fits = write(*field.type, given != nullptr ? *given : *field.fallback, path + '.' + field.name);
            m_isDefault = wasDefault;
            return fits;
        });
    }

    bool block(const AvroType& type, const JsonValue& value, const std::string& path) {
        const auto* items = type.kind == AvroKind::Array ? value.as<JsonValue::Array>() : nullptr;
        const auto* entries = type.kind == AvroKind::Map ? value.as<JsonValue::Object>() : nullptr;
        if (items == nullptr && entries == nullptr) {
            return mismatch(type, value, path);
        }
        const std::size_t count = items != nullptr ? items->size() : entries->size();
        if (count > 0) {
            out.putZigzag(static_cast<std::int64_t>(count));
        }
        for (std::size_t i = 0; i < count; ++i) {
            if (entries != nullptr) {
                out.putZigzag(std::ssize((*entries)[i].name));
                out.putBytes(asBytes((*entries)[i].name));
            }
            if (!(items != nullptr ? write(*type.items[0], (*items)[i], fmt::format("{}[{}]", path, i))
                                   : write(*type.items[0], (*entries)[i].value, path + '.' + (*entries)[i].name))) {
                return false;
            }
        }
        out.putByte(0);
        return true;
    }

    // Events often differ in nothing but their type.
    bool isOnlyRecord(const AvroType& type, const AvroType& chosen, const JsonValue& value, const std::string& path) {
        const std::uint32_t end = out.position();
        const auto rival = std::ranges::find_if(type.items, [&](const AvroType* item) {
            return item != &chosen && item->kind == chosen.kind && write(*item, value, path);
        });
        out.rewind(end);
        return rival == type.items.end() ||
               refuse(path, fmt::format(R"(fits both {0} and {1}; write {{"{0}": …}} or {{"{1}": …}})", chosen.name,
                                        (*rival)->name));
    }

    bool branch(const AvroType& type, const JsonValue& value, const std::string& path) {
        std::vector<std::pair<const AvroType*, const JsonValue*>> attempts;
        const auto* wrapper = value.as<JsonValue::Object>();
        for (const AvroType* item : type.items) {
            attempts.emplace_back(item, &value);
        }
        std::ranges::stable_sort(attempts, {},
                                 [this](const auto& each) { return m_isDefault ? 0 : branchRank(each.first); });
        for (const AvroType* item : type.items) {
            if (wrapper != nullptr && wrapper->size() == 1 && wrapper->front().name == item->name) {
                attempts.emplace(attempts.begin(), item, &wrapper->front().value);
            }
        }
        const std::uint32_t start = out.position();
        std::optional<std::pair<std::string, std::string>> inner;  // the first failure below this value
        for (const auto& [item, content] : attempts) {
            out.rewind(start);
            out.putZigzag(std::ranges::find(type.items, item) - type.items.begin());
            if (write(*item, *content, path)) {
                return content != &value || m_isDefault || isOnlyRecord(type, *item, value, path);
            }
            if (!inner && failedPath != path) {
                inner.emplace(failedPath, reason);
            }
        }
        return inner ? refuse(inner->first, inner->second) : mismatch(type, value, path);
    }

    bool m_isDefault = false;
    int m_steps = 0;
    int m_depth = 0;
};

}  // namespace

Result<ByteBuffer> encodeAvro(const AvroType& type, const JsonValue& value, bool isRegistryFramed) {
    AvroEncoder encoder;
    if (!encoder.write(type, value, {})) {
        const std::string& path = encoder.failedPath;
        return failure(MessageId::Other,
                       {path.empty()
                            ? encoder.reason
                            : fmt::format("field {}: {}", path.substr(path[0] == '.' ? 1 : 0), encoder.reason)});
    }
    return isRegistryFramed && type.kind == AvroKind::Bytes ? *avroBytes(type, value) : encoder.out.finish();
}

}  // namespace brokerscope
