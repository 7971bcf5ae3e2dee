#pragma once

#include "core/payloads/formats/avro_schema.h"

namespace brokerscope {

// The reverse of walkAvro(), for a value of an exact parseJson(). A union takes the first branch that fits, unless
// another of its kind does too, or the one that {"BRANCH": value} names; a missing field takes its default. Errors:
// Other, which names the field.
Result<ByteBuffer> encodeAvro(const AvroType& type, const JsonValue& value, bool isRegistryFramed);

// The same from Avro's own JSON encoding, where bytes are a code point each and logical types have their raw values.
Result<ByteBuffer> encodeAvroJson(const AvroType& type, const JsonValue& value);

}  // namespace brokerscope
