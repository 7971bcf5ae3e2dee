#include "core/payloads/formats/protobuf_scalars.h"

#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"
#include "core/payloads/formats/logical_text.h"
#include "core/payloads/formats/number_encoding.h"

#include <array>
#include <fmt/format.h>
#include <google/protobuf/descriptor.h>

namespace brokerscope {

namespace {

constexpr int kNanoDigits = 9;

bool isClosedEnum(const google::protobuf::EnumDescriptor& type) {
#if GOOGLE_PROTOBUF_VERSION >= 4023000
    return type.is_closed();
#else
    return type.file()->syntax() == google::protobuf::FileDescriptor::SYNTAX_PROTO2;
#endif
}

std::optional<std::uint64_t> protobufInteger(const ProtoField& field, const std::string& text) {
    const auto number = ExactNumber::parse(text);
    if (!number) {
        return std::nullopt;
    }
    const ProtoField::CppType type = field.cpp_type();
    if (type == ProtoField::CPPTYPE_UINT32 || type == ProtoField::CPPTYPE_UINT64) {
        const auto value = number->toUint64();
        return value && (type == ProtoField::CPPTYPE_UINT64 || *value <= UINT32_MAX) ? value : std::nullopt;
    }
    const auto value = number->toInt64();
    if (!value || (type != ProtoField::CPPTYPE_INT64 && !std::in_range<std::int32_t>(*value))) {
        return std::nullopt;
    }
    const auto raw = static_cast<std::uint64_t>(*value);
    return isZigzagField(field) ? raw << 1 ^ static_cast<std::uint64_t>(*value >> 63) : raw;
}

std::optional<std::uint64_t> protobufEnum(const ProtoField& field, const JsonValue& value, const std::string& text) {
    const auto& type = *field.enum_type();
    if (value.isNull() && type.full_name() == "google.protobuf.NullValue") {
        return 0;
    }
    if (const auto* symbol = type.FindValueByName(text)) {
        return static_cast<std::uint64_t>(symbol->number());
    }
    const auto raw = protobufInteger(field, text);
    // A reader would move the number to the unknown fields.
    const bool isUnknown = raw && type.FindValueByNumber(static_cast<std::int32_t>(*raw)) == nullptr;
    return isUnknown && isClosedEnum(type) ? std::nullopt : raw;
}

}  // namespace

unsigned wireTypeOf(const ProtoField& field) {
    // By FieldDescriptor::Type, from 1.
    static constexpr std::array kTypes{kWireEight,  kWireFour,   kWireVarint, kWireVarint, kWireVarint, kWireEight,
                                       kWireFour,   kWireVarint, kWireLength, kWireGroup,  kWireLength, kWireLength,
                                       kWireVarint, kWireVarint, kWireFour,   kWireEight,  kWireVarint, kWireVarint};
    return kTypes.at(static_cast<std::size_t>(field.type()) - 1);
}

bool isZigzagField(const ProtoField& field) {
    return field.type() == ProtoField::TYPE_SINT32 || field.type() == ProtoField::TYPE_SINT64;
}

std::optional<std::uint64_t> protobufNumber(const ProtoField& field, const JsonValue& value) {
    const std::string text = value.as<std::string>() != nullptr ? *value.as<std::string>() : numberText(value);
    switch (field.cpp_type()) {
        case ProtoField::CPPTYPE_DOUBLE:
            return realBits(text, sizeof(double));
        case ProtoField::CPPTYPE_FLOAT:
            return realBits(text, sizeof(float));
        case ProtoField::CPPTYPE_ENUM:
            return protobufEnum(field, value, text);
        case ProtoField::CPPTYPE_BOOL:
            if (value.as<bool>() != nullptr) {
                return *value.as<bool>() ? 1U : 0U;
            }
            // As the key of a map.
            if (text == "true" || text == "false") {
                return text == "true" ? 1U : 0U;
            }
            return std::nullopt;
        default:
            return protobufInteger(field, text);
    }
}

std::string protobufExpectation(const ProtoField& field) {
    constexpr int kMaxListed = 20;
    const auto* symbols = field.enum_type();
    if (symbols == nullptr) {
        return field.type() == ProtoField::TYPE_BYTES ? "bytes in base64" : std::string(field.type_name());
    }
    std::string text = "one of";
    for (int i = 0; i < std::min(symbols->value_count(), kMaxListed); ++i) {
        text += fmt::format("{} {}", i == 0 ? "" : ",", symbols->value(i)->name());
    }
    return symbols->value_count() > kMaxListed ? text + ", …" : text;
}

std::optional<ProtobufTime> protobufTimestamp(const JsonValue& value) {
    constexpr std::int64_t kStartOfYear1 = -62'135'596'800;
    constexpr std::int64_t kStartOfYear10000 = 253'402'300'800;
    const auto* text = value.as<std::string>();
    const auto time = text != nullptr ? parseExactTime(*text, kNanoDigits) : std::nullopt;
    if (!time || !time->hasZone || time->seconds < kStartOfYear1 || time->seconds >= kStartOfYear10000) {
        return std::nullopt;
    }
    return ProtobufTime{.seconds = time->seconds, .nanos = time->fraction};
}

std::optional<ProtobufTime> protobufDuration(const JsonValue& value) {
    constexpr std::int64_t kMaxSeconds = 315'576'000'000;
    constexpr std::size_t kSecondDigits = 12;
    const std::string_view text = value.as<std::string>() != nullptr ? std::string_view(*value.as<std::string>()) : "";
    const auto number = text.ends_with('s') ? ExactNumber::parse(text.substr(0, text.size() - 1)) : std::nullopt;
    const auto digits = number ? number->unscaled(kNanoDigits, kSecondDigits + kNanoDigits) : std::nullopt;
    if (!digits) {
        return std::nullopt;
    }
    const std::string padded = fmt::format("{:0>{}}", *digits, kSecondDigits + kNanoDigits);
    const std::int64_t seconds = parseInteger<std::int64_t>(padded.substr(0, kSecondDigits)).value_or(0);
    const std::int64_t nanos = parseInteger<std::int64_t>(padded.substr(kSecondDigits)).value_or(0);
    if (seconds > kMaxSeconds) {
        return std::nullopt;
    }
    const int sign = number->isNegative() ? -1 : 1;
    return ProtobufTime{.seconds = sign * seconds, .nanos = sign * nanos};
}

std::optional<std::vector<std::string>> protobufFieldMask(const JsonValue& value) {
    if (value.as<std::string>() == nullptr) {
        return std::nullopt;
    }
    std::string snakeCase;
    for (const char letter : *value.as<std::string>()) {
        if (letter >= 'A' && letter <= 'Z') {
            snakeCase += {'_', static_cast<char>(letter - 'A' + 'a')};
        } else {
            snakeCase += letter;
        }
    }
    return splitList(snakeCase, ",");
}

bool hasOwnJsonForm(const ProtobufMessage* type) {
    return type != nullptr && type->well_known_type() != ProtobufMessage::WELLKNOWNTYPE_UNSPECIFIED &&
           type->field_count() > 0;
}

const ProtobufMessage* typeOfAny(const ProtobufMessage& any, const std::string& url) {
    const std::string name = url.substr(url.rfind('/') + 1);
    const ProtobufMessage* type = any.file()->pool()->FindMessageTypeByName(name);
    return type != nullptr ? type : google::protobuf::DescriptorPool::generated_pool()->FindMessageTypeByName(name);
}

}  // namespace brokerscope
