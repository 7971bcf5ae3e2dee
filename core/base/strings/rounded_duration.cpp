#include "core/base/strings/rounded_duration.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <string_view>

namespace brokerscope {

std::string roundedDuration(std::int64_t ms) {
    struct Unit {
        std::int64_t ms;
        std::string_view name;
    };
    constexpr Unit kSecond{1000, "s"};
    constexpr std::array kUnits{Unit{86'400'000, "d"}, Unit{3'600'000, "h"}, Unit{60'000, "min"}, kSecond};
    for (std::size_t i = 0; i + 1 < kUnits.size(); ++i) {
        if (const Unit& large = kUnits.at(i); ms >= large.ms) {
            const Unit& next = kUnits.at(i + 1);
            const std::int64_t rest = ms % large.ms / next.ms;
            return fmt::format("{} {}{}", ms / large.ms, large.name,
                               rest == 0 ? "" : fmt::format(" {} {}", rest, next.name));
        }
    }
    constexpr std::int64_t kMinWholeSeconds = 10;
    constexpr std::int64_t kMaxWholeSeconds = 59;
    if (ms >= kMinWholeSeconds * kSecond.ms) {
        return fmt::format("{} s", std::min(kMaxWholeSeconds, (ms + kSecond.ms / 2) / kSecond.ms));
    }
    if (ms >= kSecond.ms) {
        return fmt::format("{}.{} s", ms / kSecond.ms, ms % kSecond.ms * 10 / kSecond.ms);
    }
    return ms < 0 ? "unknown" : fmt::format("{} ms", ms);
}

}  // namespace brokerscope
