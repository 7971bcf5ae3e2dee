#pragma once

#include "core/base/bytes.h"

#include <optional>
#include <string>

namespace brokerscope {

// Dates, times and decimals as text, in both directions. `digits` is the resolution: 3 for ms, 6 for µs, 9 for ns.

// These append nothing and return false outside the years 1 to 9999, or outside a day. A zero fraction is left out.
bool appendDate(std::string& out, std::int64_t days);                    // 2001-02-03
bool appendTimeOfDay(std::string& out, std::int64_t ticks, int digits);  // 04:05:06.000007
bool appendTimestamp(std::string& out, std::int64_t ticks, int digits);  // both, joined by T; without a zone
// Of a big-endian two's complement number. False above kMaxDecimalBytes: the conversion is quadratic.
bool appendDecimal(std::string& out, ByteView unscaled, int scale);
inline constexpr std::size_t kMaxDecimalBytes = 256;

// Nothing for other text, and where digits would be lost.
std::optional<std::int64_t> parseDate(std::string_view text);
std::optional<std::int64_t> parseTimeOfDay(std::string_view text, int digits);
std::optional<std::int64_t> parseTimestamp(std::string_view text, int digits);            // UTC if it has no zone
std::optional<ByteBuffer> parseDecimal(std::string_view text, int scale, int precision);  // in the fewest bytes

// The shortest JSON number that gives the same float.
void appendJsonFloat(std::string& out, float value);
void appendJsonBase64(std::string& out, ByteView bytes);

}  // namespace brokerscope
