#pragma once

#include "core/capture/identify/encoding_repair.h"

namespace brokerscope {

// What a splice does to `original`: "Byte 20 is 07, and should be 08", "Insert 00 at byte 33", "Remove byte 8". The
// bytes start at `position` of their message. It quotes no more bytes than a number has.
std::string correctionText(ByteView original, const ByteSplice& splice, std::size_t position = 0);

}  // namespace brokerscope
