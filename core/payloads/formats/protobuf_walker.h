#pragma once

#include "core/payloads/formats/payload_walk.h"
#include "core/payloads/formats/protobuf_schema.h"

namespace brokerscope {

// Reads the rest of the bytes as one message, in wire order: a run of a repeated field is an array. Unknown fields,
// and all of a null `message`, are named by their numbers; their bytes are read as text, else as a message, else stay
// bytes.
bool walkProtobuf(PayloadWalk& walk, const ProtobufMessage* message);

}  // namespace brokerscope
