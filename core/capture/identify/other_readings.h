#pragma once

#include "core/capture/identify/decode_hints.h"
#include "core/capture/identify/encoding_repair.h"

namespace brokerscope {

// The ways to read bytes that failed to decode as `asked` to their end without changing one: at another version, in
// another framing, or after a header's last byte. Best first. `tree` is the failed decode, or null. Any thread.
EncodingRepairs otherReadings(const IdentifyContext& context, const NamedDecode& asked,
                              const std::shared_ptr<const ByteBuffer>& bytes,
                              const std::shared_ptr<const ValueTree>& tree);

// Whether all its errors are those of a message that ends too early.
bool endsEarly(const ValueTree& tree);

}  // namespace brokerscope
