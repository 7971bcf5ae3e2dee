#include "core/payloads/json_literal.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/word_search.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A filter sees an object as JSON that we write again: without white space, with \uXXXX for controls, and with U+FFFD
// for invalid UTF-8. Such bytes of a literal, and its wildcards, need not be in the source.
bool mayBeRewritten(char byte) {
    switch (byte) {
        case '{':
        case '}':
        case '[':
        case ']':
        case ',':
        case ':':
        case '"':
        case '\\':
        case '*':
        case '\xef':
        case '\xbf':
        case '\xbd':
            return true;
        default:
            return false;
    }
}

std::string_view withoutEndOfEscape(std::string_view run) {
    constexpr std::size_t kEscapeLetters = 5;
    const auto isOfEscape = [](char byte) {
        const char lower = asciiLower(byte);
        return lower == 'u' || (lower >= 'a' && lower <= 'f') || (lower >= '0' && lower <= '9');
    };
    const std::string_view start = run.substr(0, kEscapeLetters);
    return run.substr(static_cast<std::size_t>(std::ranges::find_if_not(start, isOfEscape) - start.begin()));
}

// The longest part of the literal that the source of a matching value must have, unless it has escapes.
std::string_view requiredPart(std::string_view literal, bool isWholeValue) {
    std::string_view longest;
    bool isFirst = true;
    while (!literal.empty()) {
        const auto size = static_cast<std::size_t>(std::ranges::find_if(literal, mayBeRewritten) - literal.begin());
        const std::string_view run = literal.substr(0, size);
        const std::string_view part = isFirst && isWholeValue ? run : withoutEndOfEscape(run);
        if (part.size() > longest.size()) {
            longest = part;
        }
        literal.remove_prefix(std::min(size + 1, literal.size()));
        isFirst = false;
    }
    return longest;
}

}  // namespace

bool jsonMayPass(std::string_view json, const FilterTest& test) {
    const bool isEqualText = test.op == FilterOperator::Equal && !test.literal.number && !test.literal.time;
    if (!isEqualText && test.op != FilterOperator::Contains) {
        return true;
    }
    const std::string_view required = requiredPart(test.literal.text, isEqualText);
    return required.empty() || containsIgnoringCase(json, required) || json.find('\\') != std::string_view::npos;
}

}  // namespace brokerscope
