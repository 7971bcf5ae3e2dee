#pragma once

#include "core/base/bytes.h"

#include <string_view>

namespace brokerscope {

// Every key of __consumer_offsets is its record type (int16), then the group id (int16 length and bytes).
inline std::string_view groupOfKey(ByteView key) {
    constexpr std::size_t kIdAt = 4;
    if (key.size() < kIdAt) {
        return {};
    }
    return asText(key.subspan(kIdAt)).substr(0, std::size_t{key[2]} << 8U | key[3]);
}

}  // namespace brokerscope
