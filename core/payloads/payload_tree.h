#pragma once

#include "core/payloads/payload.h"
#include "core/value/value_tree.h"

namespace brokerscope {

// The payload for the inspector, with its framing as the first fields. Its bytes are at `offset` of `bytes`, unless
// they were inflated.
std::shared_ptr<const ValueTree> payloadTree(const std::shared_ptr<const Payload>& payload,
                                             std::shared_ptr<const ByteBuffer> bytes, std::uint64_t offset);

}  // namespace brokerscope
