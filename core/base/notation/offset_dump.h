#pragma once

#include "core/base/limits.h"
#include "core/base/notation/notation_reading.h"

namespace brokerscope {

// Reads lines of the form `[prefix] offset hex-groups [text column]`: xxd, hexdump -C, od -tx1, Wireshark, tcpdump,
// Netty, librdkafka, strace, PowerShell. Offsets (hex, octal or decimal) must be consecutive, so other lines between
// them can be skipped without losing a byte. "*" repeats the previous line up to the next offset.
// Errors: InvalidValue with the line, LimitExceeded (frame).
Result<NotationReadings> readOffsetDump(std::string_view text, const Limits& limits);

}  // namespace brokerscope
