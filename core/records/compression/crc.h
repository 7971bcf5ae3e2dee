#pragma once

#include "core/base/bytes.h"

#include <cstdint>

namespace brokerscope {

// CRC-32C (Castagnoli), of batches with magic 2: by the CPU's instruction (SSE4.2, ARMv8), or by table without one.
std::uint32_t crc32c(ByteView bytes);
std::uint32_t crc32cByTable(ByteView bytes);
// CRC-32 (IEEE 802.3), of messages with magic 0 and 1.
std::uint32_t crc32Ieee(ByteView bytes);

}  // namespace brokerscope
