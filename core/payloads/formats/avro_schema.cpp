#include "core/payloads/formats/avro_schema.h"

#include "core/payloads/formats/json_access.h"
#include "core/value/json_reader_document.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <set>
#include <variant>

namespace brokerscope {

namespace {

constexpr auto kAvroKindNames =
    std::to_array<std::string_view>({"null", "boolean", "int", "long", "float", "double", "bytes", "string", "record",
                                     "enum", "fixed", "array", "map"});
constexpr std::int64_t kMaxDecimalPrecision = 1000;
constexpr std::size_t kMaxAvroName = 1000;

struct LogicalRule {
    std::string_view name;
    AvroKind kind;
    AvroLogical logical;
    int digits = 0;
    std::uint64_t size = 0;  // 0: any
};

constexpr auto kLogicalRules = std::to_array<LogicalRule>({
    {"decimal", AvroKind::Bytes, AvroLogical::Decimal},
    {"decimal", AvroKind::Fixed, AvroLogical::Decimal},
    {"big-decimal", AvroKind::Bytes, AvroLogical::BigDecimal},
    {"uuid", AvroKind::String, AvroLogical::Uuid},
    {"uuid", AvroKind::Fixed, AvroLogical::Uuid, 0, 16},
    {"duration", AvroKind::Fixed, AvroLogical::Duration, 0, 12},
    {"date", AvroKind::Int, AvroLogical::Date},
    {"time-millis", AvroKind::Int, AvroLogical::Time, 3},
    {"time-micros", AvroKind::Long, AvroLogical::Time, 6},
    {"timestamp-millis", AvroKind::Long, AvroLogical::Timestamp, 3},
    {"timestamp-micros", AvroKind::Long, AvroLogical::Timestamp, 6},
    {"timestamp-nanos", AvroKind::Long, AvroLogical::Timestamp, 9},
    {"local-timestamp-millis", AvroKind::Long, AvroLogical::LocalTimestamp, 3},
    {"local-timestamp-micros", AvroKind::Long, AvroLogical::LocalTimestamp, 6},
    {"local-timestamp-nanos", AvroKind::Long, AvroLogical::LocalTimestamp, 9},
});

void readLogicalType(AvroType& type, const JsonValue& json) {
    type.label = type.name;
    const auto rule = std::ranges::find_if(kLogicalRules, [&](const LogicalRule& each) {
        return each.name == memberAs<std::string>(json, "logicalType") && each.kind == type.kind &&
               (each.size == 0 || each.size == type.size);
    });
    if (rule == kLogicalRules.end()) {
        return;
    }
    type.digits = rule->digits;
    std::string name(rule->name);
    if (rule->logical == AvroLogical::Decimal) {
        const std::int64_t precision = memberAs<std::int64_t>(json, "precision");
        const std::int64_t scale = memberAs<std::int64_t>(json, "scale");
        if (precision < 1 || precision > kMaxDecimalPrecision || scale < 0 || scale > precision) {
            return;
        }
        type.digits = static_cast<int>(scale);
        type.precision = static_cast<int>(precision);
        name += fmt::format(" {},{}", precision, scale);
    }
    type.logical = rule->logical;
    type.label += " (" + name + ')';
}

std::string avroFullName(const std::string& name, const std::string& space) {
    if (name.starts_with('.')) {
        return name.substr(1);
    }
    return space.empty() || name.find('.') != std::string::npos ? name : space + '.' + name;
}

// Text, or a type that is still to be expanded.
using CanonicalPart = std::variant<std::string, const AvroType*>;

std::vector<CanonicalPart> canonicalParts(const AvroType& type) {
    std::vector<CanonicalPart> parts;
    const auto comma = [&parts] { return parts.size() > 1 ? "," : ""; };
    switch (type.kind) {
        case AvroKind::Array:
            return {R"({"type":"array","items":)", type.items[0], "}"};
        case AvroKind::Map:
            return {R"({"type":"map","values":)", type.items[0], "}"};
        case AvroKind::Fixed:
            return {fmt::format(R"({{"name":"{}","type":"fixed","size":{}}})", type.name, type.size)};
        case AvroKind::Union:
            parts.emplace_back("[");
            for (const AvroType* branch : type.items) {
                parts.insert(parts.end(), {comma(), branch});
            }
            parts.emplace_back("]");
            return parts;
        default:
            break;
    }
    parts.emplace_back(fmt::format(R"({{"name":"{}","type":{}:[)", type.name,
                                   type.kind == AvroKind::Enum ? R"("enum","symbols")" : R"("record","fields")"));
    for (const std::string& symbol : type.symbols) {
        parts.emplace_back(fmt::format(R"({}"{}")", comma(), symbol));
    }
    for (const AvroType::Field& field : type.fields) {
        parts.insert(parts.end(), {fmt::format(R"({}{{"name":"{}","type":)", comma(), field.name), field.type, "}"});
    }
    parts.emplace_back("]}");
    return parts;
}

}  // namespace

Result<void> AvroSchema::add(std::string_view text, const Limits& limits) {
    // A record in a union in a field is four levels of JSON.
    Limits deeper = limits;
    deeper.depth = 4 * std::min(limits.depth, Limits().depth);
    return parseJson(text, deeper, {.isExact = true, .ignoresComments = true})
        .and_then([this](JsonValue json) { return parse(m_texts.emplace_back(std::move(json)), {}); })
        .transform([this](const AvroType* type) { m_root = type; });
}

AvroNames AvroSchema::namesOf(std::string_view text, const Limits& limits) {
    AvroNames names;
    AvroSchema schema;
    schema.m_names = &names;
    if (!schema.add(text, limits)) {
        return {};
    }
    names.root = schema.root().name;
    for (const auto& [name, type] : schema.m_named) {
        names.defined.push_back(name);
        names.missing.erase(name);
    }
    return names;
}

Result<const AvroType*> AvroSchema::named(const std::string& name, const std::string& space) {
    for (const std::string& full : {avroFullName(name, space), name}) {
        if (const auto found = m_named.find(full); found != m_named.end()) {
            return found->second;
        }
    }
    if (m_names != nullptr && !name.empty()) {
        m_names->missing.emplace(avroFullName(name, space), name);
        return &m_types.emplace_back();
    }
    return failure(MessageId::Other, {name.empty() ? "a type is missing" : fmt::format("unknown type \"{}\"", name)});
}

Result<const AvroType*> AvroSchema::parse(const JsonValue& json, const std::string& space) {
    if (const auto* branches = json.as<JsonValue::Array>()) {
        AvroType& type = m_types.emplace_back();
        type.kind = AvroKind::Union;
        type.name = type.label = "union";
        for (const JsonValue& branch : *branches) {
            auto item = parse(branch, space);
            if (!item || (*item)->kind == AvroKind::Union) {
                return item ? failure(MessageId::Other, {"a union contains a union"}) : item;
            }
            type.items.push_back(*item);
        }
        return &type;
    }
    if (const JsonValue* inner = findMember(json, "type"); inner != nullptr && inner->as<std::string>() == nullptr) {
        return parse(*inner, space);
    }
    const bool isBare = json.as<std::string>() != nullptr;
    const std::string name = isBare ? *json.as<std::string>() : memberAs<std::string>(json, "type");
    const auto known = std::ranges::find(kAvroKindNames, name == "error" ? "record" : name);
    const auto kind = static_cast<AvroKind>(known - kAvroKindNames.begin());
    if (known == kAvroKindNames.end() || (isBare && kind >= AvroKind::Record)) {
        return named(name, space);
    }
    AvroType& type = m_types.emplace_back();
    type.kind = kind;
    type.name = name;
    Result<void> read;
    if (kind >= AvroKind::Array) {
        const JsonValue* items = findMember(json, kind == AvroKind::Array ? "items" : "values");
        read = (items != nullptr ? parse(*items, space) : named({}, {})).transform([&](const AvroType* item) {
            type.items = {item};
        });
    } else if (kind >= AvroKind::Record) {
        read = define(type, json, space);
    }
    readLogicalType(type, json);
    return read.transform([&type] { return &std::as_const(type); });
}

Result<void> AvroSchema::define(AvroType& type, const JsonValue& json, std::string space) {
    const std::string name = memberAs<std::string>(json, "name");
    const JsonValue* ownSpace = findMember(json, "namespace");
    type.name = avroFullName(name, ownSpace != nullptr && !ownSpace->isNull() ? memberAs<std::string>(json, "namespace")
                                                                              : space);
    const char* needed = type.kind == AvroKind::Record ? "fields" : type.kind == AvroKind::Enum ? "symbols" : "size";
    const JsonValue* content = findMember(json, needed);
    const bool isValid =
        content != nullptr &&
        (type.kind == AvroKind::Fixed ? content->as<std::int64_t>() != nullptr && *content->as<std::int64_t>() >= 0
                                      : content->as<JsonValue::Array>() != nullptr);
    if (name.empty() || type.name.size() > kMaxAvroName || !isValid) {
        return failure(MessageId::Other,
                       {fmt::format(R"(type "{:.80}" needs a valid "{}")", name, isValid ? "name" : needed)});
    }
    // References often repeat a type that they share.
    m_named[type.name] = &type;
    const std::size_t dot = type.name.rfind('.');
    space = type.name.substr(0, dot == std::string::npos ? 0 : dot);
    if (type.kind == AvroKind::Fixed) {
        type.size = static_cast<std::uint64_t>(*content->as<std::int64_t>());
        return {};
    }
    for (const JsonValue& entry : *content->as<JsonValue::Array>()) {
        if (type.kind == AvroKind::Enum) {
            if (entry.as<std::string>() == nullptr) {
                return failure(MessageId::Other, {fmt::format("a symbol of {} is not a string", type.name)});
            }
            type.positions.emplace(*entry.as<std::string>(), type.symbols.size());
            type.symbols.push_back(*entry.as<std::string>());
            continue;
        }
        const std::string field = memberAs<std::string>(entry, "name");
        const JsonValue* declared = findMember(entry, "type");
        const auto item = declared != nullptr ? parse(*declared, space) : named({}, {});
        if (!item || field.empty()) {
            return failure(MessageId::Other,
                           {fmt::format("{}.{}: {}", name, field, item ? "a field has no name" : item.error().text())});
        }
        type.positions.emplace(field, type.fields.size());
        type.fields.push_back({field, *item, findMember(entry, "default")});
    }
    return {};
}

std::uint64_t AvroSchema::fingerprint() const {
    constexpr std::uint64_t kEmpty = 0xc15d213aa4d7a795;
    std::uint64_t crc = kEmpty;
    std::set<const AvroType*> defined;
    std::vector<CanonicalPart> pending{m_root};
    while (!pending.empty()) {
        const CanonicalPart part = std::move(pending.back());
        pending.pop_back();
        const auto* type = std::get_if<const AvroType*>(&part);
        if (type != nullptr && (*type)->kind >= AvroKind::Record && defined.insert(*type).second) {
            const auto parts = canonicalParts(**type);
            pending.insert(pending.end(), parts.rbegin(), parts.rend());
            continue;
        }
        for (const char byte : type != nullptr ? '"' + (*type)->name + '"' : std::get<std::string>(part)) {
            crc ^= static_cast<std::uint8_t>(byte);
            for (int bit = 0; bit < 8; ++bit) {
                crc = crc >> 1 ^ ((crc & 1) != 0 ? kEmpty : 0);
            }
        }
    }
    return crc;
}

}  // namespace brokerscope
