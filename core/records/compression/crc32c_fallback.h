#pragma once

#include "core/base/bytes.h"

#include <cstdint>

// CRC-32C for builds without ISA-L.
namespace brokerscope {

// With the CPU's instruction (SSE4.2, ARMv8) where it has one, else as crc32cByTable().
std::uint32_t crc32cFallback(ByteView bytes);
std::uint32_t crc32cByTable(ByteView bytes);

}  // namespace brokerscope
