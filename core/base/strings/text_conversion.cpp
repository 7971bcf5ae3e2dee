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

std::string_view trimmed(std::string_view text, std::string_view characters) {
    text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
    return text.substr(0, text.find_last_not_of(characters) + 1);
}

std::vector<std::string_view> split(std::string_view text, std::string_view separators, EmptyParts empty) {
    std::vector<std::string_view> parts;
    for (std::size_t begin = 0; begin <= text.size();) {
        std::size_t end = 0;
        // find() can use memchr, whereas find_first_of() tests each character against the set.
        if (separators.size() == 1) {
            end = text.find(separators.front(), begin);
        } else {
            end = text.find_first_of(separators, begin);
        }
        end = std::min(end, text.size());
        if (end > begin || empty == EmptyParts::Keep) {
            parts.push_back(text.substr(begin, end - begin));
        }
        begin = end + 1;
    }
    return parts;
}

std::vector<std::string> splitList(std::string_view text, std::string_view separators) {
    std::vector<std::string> items;
    for (const std::string_view part : split(text, separators)) {
        if (const std::string_view item = trimmed(part); !item.empty()) {
            items.emplace_back(item);
        }
    }
    return items;
}

}  // namespace brokerscope
