#pragma once

#include "core/base/bytes.h"

#include <optional>
#include <string>

namespace brokerscope {

class ExactNumber;

// Dates, times and decimals as text, in both directions. `digits` is the resolution: 3 for ms, 6 for µs, 9 for ns.

// These append nothing and return false outside the years 1 to 9999, or outside a day. A zero fraction is left out.
bool appendDate(std::string& out, std::int64_t days);                    // 2001-02-03
bool appendTimeOfDay(std::string& out, std::int64_t ticks, int digits);  // 04:05:06.000007
bool appendTimestamp(std::string& out, std::int64_t ticks, int digits);  // both, joined by T; without a zone
// Of a big-endian two's complement number. False above kMaxDecimalBytes: the conversion is quadratic.
bool appendDecimal(std::string& out, ByteView unscaled, int scale);
inline constexpr std::size_t kMaxDecimalBytes = 256;

struct ExactTime {
    std::int64_t seconds = 0;   // since 1970, in UTC if it has no zone; without a date, since midnight
    std::int64_t fraction = 0;  // ticks after them
    bool hasDate = false;
    bool hasZone = false;
};

// Nothing for other text, for a leap second, and where digits would be lost.
std::optional<ExactTime> parseExactTime(std::string text, int digits);
std::optional<std::int64_t> parseDate(std::string_view text);
std::optional<std::int64_t> parseTimeOfDay(std::string_view text, int digits);
// `isLocal`: it may not have a zone.
std::optional<std::int64_t> parseTimestamp(std::string_view text, int digits, bool isLocal);
// The reverse of appendDecimal(), in the fewest bytes.
std::optional<ByteBuffer> decimalBytes(const ExactNumber& value, std::int64_t scale, std::size_t precision);

// The shortest JSON number that gives the same float.
void appendJsonFloat(std::string& out, float value);
void appendJsonBase64(std::string& out, ByteView bytes);

}  // namespace brokerscope
