#include "core/base/strings/epoch_time.h"

#include "core/base/strings/utc_time.h"
#include "core/base/strings/written_time.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kEpochUnitFactor = 1000;

std::string adviceForEpochNumber(std::string_view prefix, std::int64_t number) {
    const std::string digits = std::to_string(number);
    constexpr std::size_t kDateDigits = 8;
    if (digits.size() == kDateDigits) {
        const std::string date = fmt::format("{}-{}-{}", digits.substr(0, 4), digits.substr(4, 2), digits.substr(6));
        if (readTime(date)) {
            return fmt::format("If it is a date, write {}{}", prefix, date);
        }
    }
    const std::int64_t fromSeconds = looksLikeEpochSeconds(number) ? number * kEpochUnitFactor : 0;
    for (const auto& [unit, ms] : {std::pair{"seconds", fromSeconds},
                                   {"microseconds", number / kEpochUnitFactor},
                                   {"nanoseconds", number / kEpochUnitFactor / kEpochUnitFactor}}) {
        if (isPlausibleEpochMs(ms)) {
            return fmt::format("If it is in {}, write {}{} or {}{}", unit, prefix, ms, prefix, utcTime(ms));
        }
    }
    return fmt::format("Write a time such as {}2026-11-30T12:00:00Z", prefix);
}

}  // namespace

bool isPlausibleEpochMs(std::int64_t ms) {
    constexpr std::int64_t kYear2001Ms = 978'307'200'000;
    constexpr std::int64_t kYear2100Ms = 4'102'444'800'000;
    return ms >= kYear2001Ms && ms < kYear2100Ms;
}

bool looksLikeEpochSeconds(std::int64_t number) {
    return number > 0 && number < INT64_MAX / kEpochUnitFactor && isPlausibleEpochMs(number * kEpochUnitFactor);
}

std::string doubtAboutEpochMs(std::string_view name, std::string_view prefix, std::int64_t number) {
    if (number <= 0 || isPlausibleEpochMs(number)) {
        return {};
    }
    const std::string time = utcTime(number);
    return fmt::format("{} {}{} is read as milliseconds since 1970, which is {}. {}", name, prefix, number,
                       time.empty() ? "after the year 9999" : time, adviceForEpochNumber(prefix, number));
}

}  // namespace brokerscope
