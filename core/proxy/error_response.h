#pragma once

#include "core/proxy/message_edits.h"

namespace brokerscope {

// A valid response to a request frame, built from the schema: it lists the request's topics, partitions, groups or
// keys, each with the error code. Null where the request is malformed, or no field of the response could carry the
// code.
FrameBytes errorResponse(const SchemaRegistry& registry, const SchemaChoice& choice, const ValueTree& request,
                         std::int16_t errorCode);

}  // namespace brokerscope
