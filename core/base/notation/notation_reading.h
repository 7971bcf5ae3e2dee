#pragma once

#include "core/base/bytes.h"
#include "core/base/error.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// The ways in which programs print bytes.
enum class Notation : std::uint8_t {
    Hex,          // pairs of digits with any separator
    HexDump,      // lines that start with an offset and may end with a text column
    DecimalList,  // [0, 255, -1]
    HexList,      // {0x00, 0xff} and [0, ff]
    Escaped,      // b"\x00ab", "\0\377", "\u0000"
    Base64,
    Binary  // no text: the bytes themselves
};

std::string_view notationName(Notation notation);  // "hex", "hex dump", "decimal list" …

// One way to read a text as bytes.
struct NotationReading {
    Notation notation = Notation::Hex;
    ByteBuffer bytes;
    bool truncated = false;               // the text says that it was cut ("...")
    std::vector<std::string> notes = {};  // what was assumed or ignored
    std::uint64_t origin = 0;             // the offset of the first byte, in a dump that lacks its first lines

    // "decimal list, 11 bytes, truncated (ignored "DEBUG sent:")"
    std::string description() const;
};

// The possible readings of one text, the most usual first. Empty: the text is not in the notation that was tried.
using NotationReadings = std::vector<NotationReading>;

}  // namespace brokerscope
