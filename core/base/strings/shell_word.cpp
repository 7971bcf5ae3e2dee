#include "core/base/strings/shell_word.h"

namespace brokerscope {

std::string shellWord(std::string_view text) {
    constexpr std::string_view kHarmless = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.,:";
    if (!text.empty() && text.find_first_not_of(kHarmless) == std::string_view::npos) {
        return std::string(text);
    }
    std::string word = "'";
    for (const char letter : text) {
        word += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
    }
    return word + '\'';
}

std::string suggestedArgument(std::string_view text) {
    constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.:";
    if (text.starts_with('-') || text.find_first_not_of(std::string(kPlain).append(" []")) != std::string_view::npos) {
        return {};
    }
    return text.find_first_not_of(kPlain) == std::string_view::npos ? std::string(text) : '"' + std::string(text) + '"';
}

}  // namespace brokerscope
