#include "core/base/notation/notation_text.h"

#include <algorithm>

namespace brokerscope::notation {
namespace {

// The start of a text, on one line and without control characters.
std::string excerpt(std::string_view text) {
    constexpr std::size_t kMaxLength = 40;
    std::string start(text.substr(0, kMaxLength));
    std::ranges::replace_if(
        start, [](unsigned char c) { return c < ' ' || c > '~'; }, ' ');
    return start;
}

}  // namespace

std::vector<std::string_view> split(std::string_view text, std::string_view separators) {
    std::vector<std::string_view> pieces;
    for (std::size_t at = text.find_first_not_of(separators); at != std::string_view::npos;) {
        const std::size_t end = text.find_first_of(separators, at);
        pieces.push_back(text.substr(at, end - at));
        at = text.find_first_not_of(separators, end);
    }
    return pieces;
}

std::string_view trimmed(std::string_view text, std::string_view characters) {
    text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
    return text.substr(0, text.find_last_not_of(characters) + 1);
}

std::string_view before(std::string_view text, std::string_view part) {
    return text.substr(0, static_cast<std::size_t>(part.data() - text.data()));
}

std::string_view after(std::string_view text, std::string_view part) {
    return text.substr(before(text, part).size() + part.size());
}

bool isHexDigits(std::string_view word) {
    return !word.empty() && word.find_first_not_of(kHexDigits) == std::string_view::npos;
}

bool isAlphanumeric(char character) {
    return (character >= '0' && character <= '9') || (character >= 'a' && character <= 'z') ||
           (character >= 'A' && character <= 'Z');
}

std::unexpected<Error> invalidAt(std::string place, std::string_view text, std::string expected) {
    return failure(MessageId::InvalidValue, {std::move(place), excerpt(text), std::move(expected)});
}

std::string ignoredNote(std::string_view text) {
    return "ignored \"" + excerpt(trimmed(text)) + '"';
}

}  // namespace brokerscope::notation
