#include "core/base/notation/notation_text.h"

#include "core/base/strings/text_conversion.h"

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
