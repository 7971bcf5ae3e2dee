#pragma once

#include "core/value/json_reader_document.h"

#include <deque>
#include <map>

namespace brokerscope {

// In the order of kAvroKindNames.
enum class AvroKind : std::uint8_t {
    Null,
    Boolean,
    Int,
    Long,
    Float,
    Double,
    Bytes,
    String,
    Record,
    Enum,
    Fixed,
    Array,
    Map,
    Union
};
enum class AvroLogical : std::uint8_t {
    None,
    Decimal,
    BigDecimal,
    Uuid,
    Date,
    Time,
    Timestamp,
    LocalTimestamp,
    Duration
};

struct AvroType {
    struct Field {
        std::string name;
        const AvroType* type = nullptr;
        const JsonValue* fallback = nullptr;  // its default, of an exact parseJson(); null: it has none
    };

    AvroKind kind = AvroKind::Null;
    std::string name;   // the full name, or that of its kind
    std::string label;  // the same with its logical type
    std::vector<Field> fields;
    std::vector<const AvroType*> items;  // one of an array or map; the branches of a union
    std::vector<std::string> symbols;
    std::map<std::string, std::size_t> positions;  // of the fields or symbols, by name
    std::uint64_t size = 0;                        // of a fixed
    AvroLogical logical = AvroLogical::None;
    int digits = 0;  // the scale of a decimal, the resolution of a time
    int precision = 0;
};

// The named types of a schema's text.
struct AvroNames {
    std::string root;
    std::vector<std::string> defined;
    std::map<std::string, std::string> missing;  // used but not defined: the full name, and the name as it is written
};

// A writer's schema (Avro specification 1.12). Invalid and unknown logical types are ignored, as it prescribes.
class AvroSchema {
public:
    AvroSchema() = default;
    AvroSchema(const AvroSchema&) = delete;
    AvroSchema& operator=(const AvroSchema&) = delete;

    // The text may have comments and use the named types of earlier ones, and becomes the root.
    // Errors: those of parseJson(); Other.
    Result<void> add(std::string_view text, const Limits& limits);
    static AvroNames namesOf(std::string_view text, const Limits& limits);  // empty for an invalid schema
    const AvroType& root() const { return *m_root; }
    // CRC-64-AVRO of the Parsing Canonical Form.
    std::uint64_t fingerprint() const;

private:
    Result<const AvroType*> parse(const JsonValue& json, const std::string& space);
    Result<const AvroType*> named(const std::string& name, const std::string& space);
    Result<void> define(AvroType& type, const JsonValue& json, std::string space);

    std::deque<JsonValue> m_texts;
    std::deque<AvroType> m_types;
    std::map<std::string, const AvroType*> m_named;
    const AvroType* m_root = nullptr;
    AvroNames* m_names = nullptr;  // of namesOf(); with it, an unknown type is no error
};

}  // namespace brokerscope
