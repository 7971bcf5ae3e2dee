#pragma once

#include <concepts>
#include <string>
#include <string_view>

namespace brokerscope {

// A number before its noun: "1 byte", "2 bytes". Give `plural` if it is not the singular with an s.
std::string counted(std::integral auto number, std::string_view singular, std::string_view plural = {}) {
    std::string text = std::to_string(number) + ' ';
    if (number == 1) {
        text += singular;
    } else if (plural.empty()) {
        text += singular;
        text += 's';
    } else {
        text += plural;
    }
    return text;
}

}  // namespace brokerscope
