#include "core/payloads/formats/logical_text.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/utc_time.h"
#include "core/base/strings/written_time.h"
#include "core/payloads/formats/number_encoding.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace brokerscope {

namespace {

constexpr std::int64_t kDaySeconds = 86'400;
constexpr std::int64_t kMaxCalendarDays = 3'000'000;
constexpr std::size_t kDateLength = 10;
constexpr std::string_view kDecimalDigits = "0123456789";

std::int64_t ticksPerSecond(int digits) {
    return digits == 9 ? 1'000'000'000 : digits == 6 ? 1'000'000 : digits == 3 ? 1000 : 1;
}

void appendPadded(std::string& out, std::int64_t number, int width) {
    out.append(static_cast<std::size_t>(width), '0');
    for (std::size_t at = out.size(); number > 0; number /= 10) {
        out[--at] = static_cast<char>('0' + number % 10);
    }
}

void negate(ByteBuffer& number) {
    unsigned carry = 1;
    for (std::size_t i = number.size(); i-- > 0; carry >>= 8) {
        carry += static_cast<std::uint8_t>(~number[i]);
        number[i] = static_cast<std::uint8_t>(carry);
    }
}

// Pads or cuts the digits after a point. False: one that is cut is not 0.
bool fitFraction(std::string& fraction, int digits) {
    const bool fits = fraction.find_first_not_of('0', static_cast<std::size_t>(digits)) == std::string::npos;
    fraction.resize(static_cast<std::size_t>(digits), '0');
    return fits;
}

std::optional<std::int64_t> ticksOf(const ExactTime& time, int digits) {
    const std::int64_t perSecond = ticksPerSecond(digits);
    // Both parts get the same sign, so that the first and the last second of the range do not overflow early.
    const std::int64_t seconds = time.seconds < 0 ? time.seconds + 1 : time.seconds;
    const std::int64_t fraction = time.seconds < 0 ? time.fraction - perSecond : time.fraction;
    const bool fits =
        fraction < 0 ? seconds >= (INT64_MIN - fraction) / perSecond : seconds <= (INT64_MAX - fraction) / perSecond;
    return fits ? std::optional(seconds * perSecond + fraction) : std::nullopt;
}

}  // namespace

bool appendDate(std::string& out, std::int64_t days) {
    const std::string text =
        days > -kMaxCalendarDays && days < kMaxCalendarDays ? utcTime(days * kDaySeconds * 1000) : "";
    out.append(text, 0, kDateLength);
    return !text.empty();
}

bool appendTimeOfDay(std::string& out, std::int64_t ticks, int digits) {
    const std::int64_t seconds = ticks / ticksPerSecond(digits);
    if (ticks < 0 || seconds >= kDaySeconds) {
        return false;
    }
    appendPadded(out, seconds / 3600, 2);
    appendPadded(out += ':', seconds / 60 % 60, 2);
    appendPadded(out += ':', seconds % 60, 2);
    if (const std::int64_t fraction = ticks % ticksPerSecond(digits); fraction != 0) {
        appendPadded(out += '.', fraction, digits);
    }
    return true;
}

bool appendTimestamp(std::string& out, std::int64_t ticks, int digits) {
    const std::int64_t day = kDaySeconds * ticksPerSecond(digits);
    const std::int64_t rest = ticks % day;
    return appendDate(out, ticks / day - (rest < 0 ? 1 : 0)) &&
           appendTimeOfDay(out += 'T', rest < 0 ? rest + day : rest, digits);
}

bool appendDecimal(std::string& out, ByteView unscaled, int scale) {
    if (unscaled.size() > kMaxDecimalBytes) {
        return false;
    }
    ByteBuffer number(unscaled.begin(), unscaled.end());
    if (!number.empty() && number[0] >= 0x80) {
        negate(number);
        out += '-';
    }
    std::string reversed;
    for (int place = 0; place <= scale || std::ranges::any_of(number, [](auto byte) { return byte != 0; }); ++place) {
        unsigned rest = 0;
        for (std::uint8_t& byte : number) {
            rest = rest << 8 | byte;
            byte = static_cast<std::uint8_t>(rest / 10);
            rest %= 10;
        }
        reversed += place == scale && scale > 0 ? "." : "";
        reversed += kDecimalDigits[rest];
    }
    out.append(reversed.rbegin(), reversed.rend());
    return true;
}

std::optional<ExactTime> parseExactTime(std::string text, int digits) {
    std::string fraction;
    if (const std::size_t point = text.find_first_of(".,"); point != std::string::npos && readTime(text)) {
        fraction = text.substr(point + 1, text.find_first_not_of(kDecimalDigits, point + 1) - point - 1);
        text.erase(point, fraction.size() + 1);
    }
    const auto time = readTime(text);
    // A leap second would become the first second of the next minute.
    if (!time || !fitFraction(fraction, digits) || text.find(":60") != std::string::npos) {
        return std::nullopt;
    }
    return ExactTime{.seconds = time->fromMs / 1000,
                     .fraction = parseInteger<std::int64_t>(fraction).value_or(0),
                     .hasDate = !time->isOfAnyDay,
                     .hasZone = text.find_first_of("+-ZzU", kDateLength) != std::string::npos};
}

std::optional<std::int64_t> parseDate(std::string_view text) {
    const auto seconds = text.size() == kDateLength ? parseTimestamp(text, 0, true) : std::nullopt;
    return seconds ? std::optional(*seconds / kDaySeconds) : std::nullopt;
}

std::optional<std::int64_t> parseTimeOfDay(std::string_view text, int digits) {
    const auto time = parseExactTime(std::string(text), digits);
    return time && !time->hasDate ? ticksOf(*time, digits) : std::nullopt;
}

std::optional<std::int64_t> parseTimestamp(std::string_view text, int digits, bool isLocal) {
    const auto time = parseExactTime(std::string(text), digits);
    return time && time->hasDate && !(isLocal && time->hasZone) ? ticksOf(*time, digits) : std::nullopt;
}

std::optional<ByteBuffer> decimalBytes(const ExactNumber& value, std::int64_t scale, std::size_t precision) {
    const auto digits = value.unscaled(scale, precision);
    if (!digits) {
        return std::nullopt;
    }
    ByteBuffer number(digits->size() / 2 + 2);
    for (const char digit : *digits) {
        auto carry = static_cast<unsigned>(digit - '0');
        for (std::size_t i = number.size(); i-- > 0; carry >>= 8) {
            carry += number[i] * 10U;
            number[i] = static_cast<std::uint8_t>(carry);
        }
    }
    if (value.isNegative()) {
        negate(number);
    }
    while (number.size() > 1 && number[0] == (number[1] >= 0x80 ? 0xff : 0)) {
        number.erase(number.begin());
    }
    return number;
}

void appendJsonFloat(std::string& out, float value) {
    if (!std::isfinite(value)) {
        appendJsonNumber(out, static_cast<double>(value));
        return;
    }
    const std::string digits = fmt::format("{}", value);
    out += digits;
    out += digits.find_first_of(".e") == std::string::npos ? ".0" : "";
}

void appendJsonBase64(std::string& out, ByteView bytes) {
    out += '"';
    out += toBase64(bytes);
    out += '"';
}

}  // namespace brokerscope
