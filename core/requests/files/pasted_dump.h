#pragma once

#include "core/base/bytes.h"
#include "core/base/error.h"
#include "core/base/limits.h"

#include <cstdint>
#include <string_view>

namespace brokerscope {

// The shapes in which programs print bytes.
enum class DumpShape : std::uint8_t {
    Hex,      // digits alone, as fromHex() takes them
    HexDump,  // lines that begin with an offset: xxd, hexdump -C, od -Ax -tx1, tcpdump -X, Wireshark, Netty
    Array,    // {0x00, (byte) 0xff, -1} of C, Java and Go, [0, 255] and [0 255] as they print arrays
    Escaped,  // b"\x00ab" of Python
    Base64
};

struct PastedDump {
    DumpShape shape = DumpShape::Hex;
    ByteBuffer bytes;
};

// The most usual reading of readNotation(), with its errors. Any thread.
Result<PastedDump> readDump(std::string_view text, const Limits& limits);

}  // namespace brokerscope
