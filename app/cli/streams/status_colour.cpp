#include "app/cli/streams/status_colour.h"

#include <fmt/format.h>

namespace brokerscope {

std::string inColourOf(Severity severity, std::string_view text) {
    constexpr std::string_view kRed = "\x1b[31m";
    constexpr std::string_view kYellow = "\x1b[33m";
    constexpr std::string_view kReset = "\x1b[0m";
    if (severity == Severity::Note) {
        return std::string(text);
    }
    return fmt::format("{}{}{}", severity == Severity::Error ? kRed : kYellow, text, kReset);
}

}  // namespace brokerscope
