#pragma once

#include "core/base/bytes.h"

#include <cstdint>
#include <string>

namespace brokerscope {

enum class SourceLanguage : std::uint8_t { C, Java, Go, Python };

// A declaration of these bytes for a program in that language, twelve a line; ends with a line feed.
std::string byteLiteral(ByteView bytes, SourceLanguage language);

}  // namespace brokerscope
