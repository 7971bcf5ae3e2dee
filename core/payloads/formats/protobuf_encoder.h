#pragma once

#include "core/payloads/formats/protobuf_schema.h"
#include "core/value/json_reader_document.h"

namespace brokerscope {

// Writes a message from Protobuf's JSON mapping, as an exact parseJson() reads it. libprotobuf's own JSON parser is not
// used: depending on its release, it rounds integers, drops nulls and flattens lists without an error.
// Errors: Other, which names the field.
Result<ByteBuffer> encodeProtobuf(const ProtobufMessage& type, const JsonValue& value);

}  // namespace brokerscope
