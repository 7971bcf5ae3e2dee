#include "core/payloads/formats/avro_encoder.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/uuid.h"
#include "core/codec/byte_writer.h"
#include "core/payloads/formats/json_access.h"
#include "core/payloads/formats/logical_text.h"
#include "core/payloads/formats/number_encoding.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace brokerscope {

namespace {

std::optional<std::int64_t> wholeNumber(const JsonValue& value) {
    if (const auto* integer = value.as<std::int64_t>()) {
        return *integer;
    }
    const auto number = ExactNumber::parse(numberText(value));
    return number ? number->toInt64() : std::nullopt;
}

std::optional<std::int64_t> avroInteger(const AvroType& type, const JsonValue& value) {
    const auto* text = value.as<std::string>();
    if (text != nullptr && type.logical != AvroLogical::None) {
        return type.logical == AvroLogical::Date ? parseDate(*text)
               : type.logical == AvroLogical::Time
                   ? parseTimeOfDay(*text, type.digits)
                   : parseTimestamp(*text, type.digits, type.logical == AvroLogical::LocalTimestamp);
    }
    const auto number = wholeNumber(value);
    return number && (type.kind == AvroKind::Long || std::in_range<std::int32_t>(*number)) ? number : std::nullopt;
}

std::optional<ByteBuffer> avroDecimal(const AvroType& type, const JsonValue& value) {
    const auto number =
        ExactNumber::parse(value.as<std::string>() != nullptr ? *value.as<std::string>() : numberText(value));
    if (!number) {
        return std::nullopt;
    }
    if (type.logical == AvroLogical::Decimal) {
        auto bytes = decimalBytes(*number, type.digits, static_cast<std::size_t>(type.precision));
        if (bytes && bytes->size() < type.size && type.size <= kMaxDecimalBytes) {
            bytes->insert(bytes->begin(), type.size - bytes->size(), bytes->front() >= 0x80 ? 0xff : 0);
        }
        return bytes;
    }
    const auto bytes = decimalBytes(*number, number->scale(), 2 * kMaxDecimalBytes);
    if (!bytes || !std::in_range<std::int32_t>(number->scale())) {
        return std::nullopt;
    }
    ByteWriter out;
    out.putZigzag(std::ssize(*bytes));
    out.putBytes(*bytes);
    out.putZigzag(number->scale());
    return out.finish();
}

std::optional<ByteBuffer> avroDuration(const JsonValue& value) {
    constexpr std::array kParts{"months", "days", "milliseconds"};
    ByteBuffer bytes;
    for (const char* name : kParts) {
        const JsonValue* member = findMember(value, name);
        const auto number = member != nullptr ? wholeNumber(*member) : std::nullopt;
        if (!number || !std::in_range<std::uint32_t>(*number) ||
            value.as<JsonValue::Object>()->size() != kParts.size()) {
            return std::nullopt;
        }
        for (int shift = 0; shift < 32; shift += 8) {
            bytes.push_back(static_cast<std::uint8_t>(*number >> shift));
        }
    }
    return bytes;
}

// A default has one code point, U+0000 to U+00FF, per byte.
std::optional<ByteBuffer> bytesOfDefault(std::string_view text) {
    constexpr std::uint8_t kLeadOfU00FF = 0xc3;
    ByteBuffer bytes;
    for (const std::uint8_t byte : asBytes(text)) {
        if (byte > kLeadOfU00FF) {
            return std::nullopt;
        }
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
        return avroDuration(value);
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

// Branches are tried in this order: "abcd" is text rather than base64, 0.1 keeps its digits, and 1.0 is no integer.
int branchRank(const AvroType* type, const JsonValue& value) {
    if ((type->kind == AvroKind::Int || type->kind == AvroKind::Long) && value.as<JsonBigInteger>() != nullptr) {
        return 3;
    }
    const bool isBase64 =
        (type->kind == AvroKind::Bytes || type->kind == AvroKind::Fixed) && type->logical == AvroLogical::None;
    return isBase64 || type->kind == AvroKind::Float                       ? 2
           : type->kind == AvroKind::Double || type->kind == AvroKind::Map ? 1
                                                                           : 0;
}

class AvroEncoder {
public:
    // `isDefault`: all of the value is written as the default of a field is.
    explicit AvroEncoder(bool isDefault) : m_isDefault(isDefault) {}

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
    static constexpr std::size_t kMaxExpectation = 200;

    bool refuse(const std::string& path, std::string why) {
        failedPath = path;
        reason = std::move(why);
        return false;
    }

    static std::string expectation(const AvroType& type) {
        std::string text;
        for (std::size_t i = 0; i < type.symbols.size() && text.size() < kMaxExpectation; ++i) {
            text += (i == 0 ? "" : ", ") + type.symbols[i];
        }
        if (type.logical == AvroLogical::LocalTimestamp) {
            return type.label + " without a zone";
        }
        for (std::size_t i = 0; type.kind == AvroKind::Union && i < type.items.size(); ++i) {
            text += (i == 0 ? "" : " or ") + expectation(*type.items[i]);
        }
        if (type.logical == AvroLogical::None && (type.kind == AvroKind::Bytes || type.kind == AvroKind::Fixed)) {
            return type.kind == AvroKind::Bytes ? "bytes in base64" : fmt::format("{} bytes in base64", type.size);
        }
        return text.empty() ? type.label : type.kind == AvroKind::Enum ? "one of " + text : text;
    }

    static bool takesNumbers(const AvroType* type) {
        return (type->kind >= AvroKind::Int && type->kind <= AvroKind::Double) ||
               type->logical == AvroLogical::Decimal ||
               (type->kind == AvroKind::Union && std::ranges::any_of(type->items, takesNumbers));
    }

    bool mismatch(const AvroType& type, const JsonValue& value, const std::string& path) {
        return refuse(path, mismatchText(expectation(type), value, takesNumbers(&type)));
    }

    bool real(std::size_t size, const JsonValue& value) {
        const auto* text = value.as<std::string>();
        const bool isNamed = text != nullptr && (*text == "NaN" || text->ends_with("Infinity"));
        const auto bits = realBits(isNamed ? *text : numberText(value), size);
        for (std::size_t i = 0; bits && i < size; ++i) {
            out.putByte(static_cast<std::uint8_t>(*bits >> (8 * i)));
        }
        return bits.has_value();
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
                return real(type.kind == AvroKind::Double ? sizeof(double) : sizeof(float), value);
            case AvroKind::Enum: {
                const auto symbol = text != nullptr ? type.positions.find(*text) : type.positions.end();
                if (symbol == type.positions.end()) {
                    return false;
                }
                out.putZigzag(static_cast<std::int64_t>(symbol->second));
                return true;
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
        std::vector<const JsonValue*> values(type.fields.size());
        for (const JsonMember& member : *value.as<JsonValue::Object>()) {
            const auto position = type.positions.find(member.name);
            if (position == type.positions.end()) {
                return refuse(path + '.' + member.name, "no such field in " + type.name);
            }
            if (std::exchange(values[position->second], &member.value) != nullptr) {
                return refuse(path + '.' + member.name, "specified twice");
            }
        }
        auto next = values.begin();
        return std::ranges::all_of(type.fields, [&](const AvroType::Field& field) {
            const JsonValue* given = *next++;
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
        std::set<std::string_view> keys;
        for (std::size_t i = 0; i < count; ++i) {
            if (entries != nullptr) {
                if (!keys.insert((*entries)[i].name).second) {
                    return refuse(path + '.' + (*entries)[i].name, "specified twice");
                }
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

    // {"string":"x"} is also how a map or a record with that one member is shown.
    bool isOnlyWrapper(const AvroType& type, const AvroType& chosen, const JsonValue& value, const std::string& path) {
        const std::uint32_t end = out.position();
        const auto rival =
            std::ranges::find_if(type.items, [&](const AvroType* item) { return write(*item, value, path); });
        out.rewind(end);
        return rival == type.items.end() ||
               refuse(path, fmt::format(R"(may name the branch {0} or be a {1}; write the {0} alone, or {{"{1}": …}})",
                                        chosen.name, (*rival)->name));
    }

    bool branch(const AvroType& type, const JsonValue& value, const std::string& path) {
        std::vector<std::pair<const AvroType*, const JsonValue*>> attempts;
        const auto* wrapper = value.as<JsonValue::Object>();
        for (const AvroType* item : type.items) {
            attempts.emplace_back(item, &value);
        }
        std::ranges::stable_sort(attempts, {},
                                 [&](const auto& each) { return m_isDefault ? 0 : branchRank(each.first, value); });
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
                if (m_isDefault) {
                    return true;
                }
                return content == &value ? isOnlyRecord(type, *item, value, path)
                                         : isOnlyWrapper(type, *item, value, path);
            }
            if (!inner && failedPath != path) {
                inner.emplace(failedPath, reason);
            }
        }
        return inner ? refuse(inner->first, inner->second) : mismatch(type, value, path);
    }

    bool m_isDefault;
    int m_steps = 0;
    int m_depth = 0;
};

}  // namespace

Result<ByteBuffer> encodeAvro(const AvroType& type, const JsonValue& value, bool isRegistryFramed) {
    AvroEncoder encoder(false);
    if (!encoder.write(type, value, {})) {
        return failure(MessageId::Other, {fieldProblem(encoder.failedPath, encoder.reason)});
    }
    return isRegistryFramed && type.kind == AvroKind::Bytes ? *avroBytes(type, value) : encoder.out.finish();
}

Result<ByteBuffer> encodeAvroJson(const AvroType& type, const JsonValue& value) {
    AvroEncoder encoder(true);
    if (!encoder.write(type, value, {})) {
        return failure(MessageId::Other, {fieldProblem(encoder.failedPath, encoder.reason)});
    }
    return encoder.out.finish();
}

}  // namespace brokerscope
