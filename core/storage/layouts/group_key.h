#pragma once

#include "core/base/bytes.h"

#include <string_view>

namespace brokerscope {

// Every key of __consumer_offsets is its record type (int16), then the group id (int16 length and bytes).
inline bool isKeyOfGroup(ByteView key, std::string_view group) {
    constexpr std::size_t kIdAt = 4;
    return key.size() >= kIdAt && (std::size_t{key[2]} << 8U | key[3]) == group.size() &&
           asText(key.subspan(kIdAt)).starts_with(group);
}

}  // namespace brokerscope
