#pragma once

#include "core/payloads/schema_text.h"

#include <array>
#include <map>

namespace brokerscope {

class SchemaStore;

enum class RecordSide : std::uint8_t { Key, Value };
inline constexpr std::array kRecordSides{RecordSide::Key, RecordSide::Value};
inline const char* sideName(RecordSide side) {
    return side == RecordSide::Key ? "key" : "value";
}

// The key to look up for a record of `topic`, which may be empty. "latest" is that of the subject TOPIC-key or
// TOPIC-value, and an id is that of the context which has it under this subject, as for Confluent's deserializers.
SchemaKey schemaKeyInTopic(SchemaKey key, std::string_view topic, RecordSide side);

// What a user says that keys or values are.
//
//   choice = auto | text | json | hex | int32 | int64 | double | uuid | protobuf
//          | FILE.avsc | FILE.avro | ( FILE.proto | id:N | latest ) [ :MESSAGE ]
struct PayloadChoice {
    PayloadFormat format = PayloadFormat::Auto;  // Unknown: that of the schema
    SchemaKey schema = {};
    std::string message = {};

    static Result<PayloadChoice> parse(std::string_view text);  // Errors: InvalidValue
    std::string toString() const;
    bool operator==(const PayloadChoice&) const = default;
};

using PayloadChoices = std::array<PayloadChoice, 2>;  // by RecordSide

// Everything that decides how keys and values are decoded. Shared between threads, and then not changed.
struct PayloadSettings {
    std::shared_ptr<SchemaStore> schemas;  // not null
    PayloadChoices defaults = {};
    std::map<std::string, PayloadChoices, std::less<>> topics = {};

    const PayloadChoices& choices(std::string_view topic) const;
    // `topics` as {"TOPIC":{"key":"auto","value":"id:7"}}; invalid entries are skipped.
    std::string topicsJson() const;
    void addTopics(const JsonValue& object);
};

}  // namespace brokerscope
