#pragma once

#include "core/base/bytes.h"

#include <cstddef>
#include <cstdint>

namespace brokerscope {

// The INT32 that stands before every frame of a connection and counts the bytes after itself. Kafka protocol guide,
// "Common request and response structure".
inline constexpr std::size_t kFrameSizeBytes = 4;

// The least that a frame counts: the correlation id of an answer without anything else.
inline constexpr std::int32_t kLeastFrameSize = 4;

// What every request frame begins with, whatever its header version: size, API key, API version, correlation id.
inline constexpr std::size_t kLeastRequestBytes = kFrameSizeBytes + 2 + 2 + 4;

// Has the prefix of a frame say `size`. Bytes that are too few to have a prefix stay as they are.
inline void setFrameSize(ByteBuffer& frame, std::int32_t size) {
    for (std::size_t i = 0; frame.size() >= kFrameSizeBytes && i < kFrameSizeBytes; ++i) {
        frame[i] = static_cast<std::uint8_t>(static_cast<std::uint32_t>(size) >> (8 * (kFrameSizeBytes - 1 - i)));
    }
}

// Has it say how many bytes follow it.
inline void fitFrameSize(ByteBuffer& frame) {
    setFrameSize(frame, static_cast<std::int32_t>(frame.size() - kFrameSizeBytes));
}

}  // namespace brokerscope
