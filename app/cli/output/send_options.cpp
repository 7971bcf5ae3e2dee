#include "app/cli/output/send_options.h"

#include "core/base/strings/parse_integer.h"

#include <array>
#include <string_view>

namespace brokerscope {

std::optional<VersionWish> VersionWish::parse(const std::string& text) {
    VersionWish wish;
    if (text.empty()) {
        return wish;
    }
    if (text == "all") {
        wish.all = true;
        return wish;
    }
    const std::size_t dots = text.find("..");
    wish.from = parseInteger<std::int16_t>(std::string_view(text).substr(0, dots));
    wish.to = wish.from;
    if (dots != std::string::npos) {
        wish.to = parseInteger<std::int16_t>(std::string_view(text).substr(dots + 2));
    }
    if (!wish.from || !wish.to || *wish.from > *wish.to) {
        return std::nullopt;
    }
    return wish;
}

std::optional<ShownParts> ShownParts::parse(const std::string& text) {
    struct Word {
        std::string_view name;
        bool ShownParts::*part;
    };
    static constexpr std::array kWords{Word{"request", &ShownParts::request}, Word{"response", &ShownParts::response},
                                       Word{"hex", &ShownParts::hex}, Word{"timing", &ShownParts::timing}};
    ShownParts shown;
    std::string_view rest = text;
    while (!rest.empty()) {
        const std::size_t comma = rest.find(',');
        const std::string_view name = rest.substr(0, comma);
        bool known = false;
        for (const Word& word : kWords) {
            if (word.name == name) {
                shown.*word.part = true;
                known = true;
            }
        }
        if (!known) {
            return std::nullopt;
        }
        rest = comma == std::string_view::npos ? std::string_view() : rest.substr(comma + 1);
    }
    return shown;
}

}  // namespace brokerscope
