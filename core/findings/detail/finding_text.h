#pragma once

#include <cstdint>
#include <fmt/format.h>
#include <string>

namespace brokerscope {

// "7.4 s", "45 s"
inline std::string secondsText(std::int64_t ms) {
    return fmt::format("{:.{}f} s", static_cast<double>(ms) / 1000, ms < 10'000 ? 1 : 0);
}

}  // namespace brokerscope
