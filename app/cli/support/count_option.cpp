#include "app/cli/support/count_option.h"

#include "core/base/strings/parse_integer.h"

#include <cstdint>
#include <fmt/format.h>
#include <limits>

namespace brokerscope {
namespace {

template <typename Number>
std::string checkRange(const std::string& text) {
    constexpr auto kLeast = std::numeric_limits<Number>::min();
    constexpr auto kGreatest = std::numeric_limits<Number>::max();
    if (!isIntegerText(text)) {
        return fmt::format("\"{}\" is not an integer", text);
    }
    return parseInteger<Number>(text) ? std::string() : fmt::format("{} is outside {} to {}", text, kLeast, kGreatest);
}

}  // namespace

std::string checkVersion(const std::string& text) {
    return checkRange<std::int16_t>(text);
}

std::string checkInt32(const std::string& text) {
    return checkRange<std::int32_t>(text);
}

std::string checkCount(const std::string& text) {
    const bool isCount = parseInteger<std::uint64_t>(text).value_or(0) > 0;
    return isCount ? std::string() : fmt::format("\"{}\" is not a positive integer", text);
}

}  // namespace brokerscope
