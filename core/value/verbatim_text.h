#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <string_view>

namespace brokerscope {

// Whether a text is printable ASCII without quotes and backslashes, so that a JSON string holds it unchanged.
// Written so that compilers test a whole block with a few vector instructions.
inline bool isVerbatimJson(std::string_view text) {
    constexpr std::size_t kBlockBytes = 16;
    const auto specialMask = [](char letter) {
        const auto maskIf = [](bool holds) { return holds ? UINT8_MAX : 0; };
        // Adding 1 makes DEL negative, like the bytes above it.
        return static_cast<std::uint8_t>(maskIf(static_cast<std::int8_t>(letter + 1) <= ' ') | maskIf(letter == '"') |
                                         maskIf(letter == '\\'));
    };
    if (text.size() < kBlockBytes) {
        return std::ranges::none_of(text, specialMask);
    }
    const auto hasSpecial = [&](std::size_t start) {
        std::array<std::uint8_t, kBlockBytes> masks{};
#ifdef __clang__
        // clang would unroll the loop first, and then test each byte alone.
#pragma clang loop unroll(disable)
#endif
        for (std::size_t i = 0; i < kBlockBytes; ++i) {
            masks[i] = specialMask(text[start + i]);
        }
        const auto words = std::bit_cast<std::array<std::uint64_t, 2>>(masks);
        return (words[0] | words[1]) != 0;
    };
    const std::size_t last = text.size() - kBlockBytes;
    for (std::size_t start = 0; start < last; start += kBlockBytes) {
        if (hasSpecial(start)) {
            return false;
        }
    }
    return !hasSpecial(last);
}

}  // namespace brokerscope
