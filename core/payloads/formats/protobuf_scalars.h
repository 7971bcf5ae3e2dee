#pragma once

#include "core/payloads/formats/protobuf_schema.h"
#include "core/value/json_reader_document.h"

#include <optional>

namespace google::protobuf {
class FieldDescriptor;
}  // namespace google::protobuf

namespace brokerscope {

// Single values of Protobuf's wire format and JSON mapping. Conversions return nothing rather than another value.

using ProtoField = google::protobuf::FieldDescriptor;

enum : std::uint8_t { kWireVarint, kWireEight, kWireLength, kWireGroup, kWireEndGroup, kWireFour };

unsigned wireTypeOf(const ProtoField& field);  // of one element, if it is repeated
bool isZigzagField(const ProtoField& field);

// What a varint or fixed-size field has on the wire for a value of an exact parseJson().
std::optional<std::uint64_t> protobufNumber(const ProtoField& field, const JsonValue& value);
// What a field that is no message takes, for errors.
std::string protobufExpectation(const ProtoField& field);

struct ProtobufTime {
    std::int64_t seconds = 0;
    std::int64_t nanos = 0;
};
std::optional<ProtobufTime> protobufTimestamp(const JsonValue& value);
std::optional<ProtobufTime> protobufDuration(const JsonValue& value);
std::optional<std::vector<std::string>> protobufFieldMask(const JsonValue& value);

// Whether it is a well-known type that is not written as an object of its fields.
bool hasOwnJsonForm(const ProtobufMessage* type);
// The type that the URL in an Any names. Null: it is unknown.
const ProtobufMessage* typeOfAny(const ProtobufMessage& any, const std::string& url);

}  // namespace brokerscope
