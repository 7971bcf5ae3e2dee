#pragma once

#include "core/capture/identify/encoding_repair.h"

#include <optional>

namespace brokerscope {

// The hint for a frame whose size prefix has its bytes in reverse order, without a tree.
EncodingRepair littleEndianSize(ByteView frame);

// For a frame that could not be matched with a layout: finds a missing size prefix, and API key and version in each
// other's place. A little-endian size is evidence enough, and comes without a tree. `response` is the layout of a
// response, and null for a request. Any thread.
std::optional<EncodingRepair> repairFrameStart(const SchemaRegistry& registry, ByteView frame,
                                               const MessageLayout* response);

}  // namespace brokerscope
