#pragma once

#include "core/payloads/formats/protobuf_schema.h"
#include "core/payloads/payload.h"

namespace brokerscope {

// Reads a Protobuf payload from `bodyAt` on, where serializers select the message type in different ways:
//
//   Confluent   count index*, zigzag varints; 00 is [0]. In the header, if that has the id
//   Apicurio    a length-delimited message whose field 1 is the name; or that name in a header, or both
//   Glue        a varint into the sorted names
//   others      nothing: the first message
//
// The first reading that fits is taken; if another message fits as well, it is a guess. `chosen` overrides the type.
void walkFramedProtobuf(Payload& payload, const ProtobufMessage* chosen, const Limits& limits);

}  // namespace brokerscope
