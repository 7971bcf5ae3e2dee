#include "core/base/strings/text_conversion.h"

#include "core/base/strings/utf8.h"

#include <algorithm>
#include <iterator>
#include <utf8.h>

namespace brokerscope {

std::string utf8OfCodePoint(char32_t code) {
    std::string text;
    utf8::unchecked::append(code, std::back_inserter(text));
    return text;
}

bool appendUtf16(std::string& out, std::u16string_view units) {
    try {
        utf8::utf16to8(units.begin(), units.end(), std::back_inserter(out));
        return true;
    } catch (const utf8::exception&) {
        return false;
    }
}

std::u16string utf16OfUtf8(std::string_view text) {
    const std::string valid = displayUtf8(asBytes(text));
    std::u16string units;
    utf8::utf8to16(valid.begin(), valid.end(), std::back_inserter(units));
    return units;
}

std::string utf8OfUtf16(std::u16string_view units) {
    std::string text;
    return appendUtf16(text, units) ? text : text + "\xef\xbf\xbd";
}

std::string_view trimBlanks(std::string_view text) {
    constexpr std::string_view kTrimmed = " \t\f\r\n";
    const std::size_t first = text.find_first_not_of(kTrimmed);
    return first == text.npos ? std::string_view() : text.substr(first, text.find_last_not_of(kTrimmed) - first + 1);
}

std::vector<std::string> splitList(std::string_view text, std::string_view separators) {
    std::vector<std::string> parts;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find_first_of(separators, at), text.size());
        if (const std::string_view part = trimBlanks(text.substr(at, end - at)); !part.empty()) {
            parts.emplace_back(part);
        }
        at = end + 1;
    }
    return parts;
}

}  // namespace brokerscope
