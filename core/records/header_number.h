#pragma once

#include "core/base/bytes.h"

#include <cstdint>
#include <optional>
#include <string>

namespace brokerscope {

// A header's value of 4 or 8 bytes that is not text, as Kafka's integer serializers write it: signed and big-endian.
std::optional<std::int64_t> headerNumber(ByteView value);
// " (42)", to follow the bytes of such a value; empty for any other.
std::string headerNumberSuffix(ByteView value);

}  // namespace brokerscope
