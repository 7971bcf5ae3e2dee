#pragma once

#include "core/payloads/detail/avro_schema.h"

namespace brokerscope {

// The reverse of walkAvro(). A union takes the first branch that fits, unless another of its kind does too, or the one
// that {"BRANCH": value} names; a missing field takes its default. Errors: Other, which names the field.
Result<ByteBuffer> encodeAvro(const AvroType& type, const JsonValue& value, bool isRegistryFramed);

}  // namespace brokerscope
