#pragma once

#include "core/payloads/formats/avro_schema.h"
#include "core/payloads/formats/payload_walk.h"

namespace brokerscope {

// Reads one value in Avro's binary encoding. In its JSON, unions are unwrapped, bytes are base64 and logical types are
// text. `isRegistryFramed`: a top-level bytes value has no length, as Confluent's serializers write it.
bool walkAvro(PayloadWalk& walk, const AvroType& type, bool isRegistryFramed);

}  // namespace brokerscope
