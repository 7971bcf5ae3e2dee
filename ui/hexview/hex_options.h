#pragma once

#include <array>
#include <cstdint>

namespace brokerscope {

enum class HexOffsets : std::uint8_t { Hex, Decimal };

// How somebody wants bytes laid out.
struct HexOptions {
    int columns = 16;  // max bytes in a row: 8, 16, 24, 32; 0: as many as fit the width
    HexOffsets offsets = HexOffsets::Hex;

    bool operator==(const HexOptions&) const = default;
};

// What is offered for HexOptions::columns beside 0, ascending.
inline constexpr std::array kHexRowLengths{8, 16, 24, 32};

}  // namespace brokerscope
