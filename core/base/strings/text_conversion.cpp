#include "core/base/strings/text_conversion.h"

#include "core/base/strings/utf8.h"

#include <algorithm>
#include <bit>
#include <cstdint>

namespace brokerscope {

std::string utf8OfUtf16(std::u16string_view text) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        char32_t code = text[i];
        if (code >> 10 == 0x36 && i + 1 < text.size() && text[i + 1] >> 10 == 0x37) {
            code = 0x10000 + ((code & 0x3ff) << 10) + (text[++i] & 0x3ff);
        } else if (code >> 11 == 0x1b) {
            code = 0xfffd;
        }
        const int following = int{code >= 0x80} + int{code >= 0x800} + int{code >= 0x10000};
        out += static_cast<char>(following == 0 ? code : (0xff80U >> following) | code >> (6 * following));
        for (int left = following - 1; left >= 0; --left) {
            out += static_cast<char>(0x80 | (code >> (6 * left) & 0x3f));
        }
    }
    return out;
}

std::u16string utf16OfUtf8(std::string_view text) {
    const std::string valid = displayUtf8(asBytes(text));
    std::u16string out;
    for (std::size_t i = 0; i < valid.size();) {
        const auto lead = static_cast<std::uint8_t>(valid[i++]);
        const int length = std::countl_one(lead);
        char32_t code = lead & (0x7fU >> length);
        for (int left = length - 1; left > 0; --left) {
            code = code << 6 | (valid[i++] & 0x3f);
        }
        if (code >= 0x10000) {
            out += static_cast<char16_t>(0xd800 + ((code - 0x10000) >> 10));
            code = 0xdc00 + (code & 0x3ff);
        }
        out += static_cast<char16_t>(code);
    }
    return out;
}

std::string configTextAsUtf8(std::string_view bytes) {
    const bool isBigEndian = bytes.starts_with("\xfe\xff");
    if (isBigEndian || bytes.starts_with("\xff\xfe")) {
        const ByteView raw = asBytes(bytes);
        std::u16string units;
        for (std::size_t i = 2; i + 1 < raw.size(); i += 2) {
            units += static_cast<char16_t>(isBigEndian ? raw[i] << 8 | raw[i + 1] : raw[i + 1] << 8 | raw[i]);
        }
        return utf8OfUtf16(units);
    }
    bytes.remove_prefix(bytes.starts_with("\xef\xbb\xbf") ? 3 : 0);
    const ByteView raw = asBytes(bytes);
    return firstInvalidUtf8(raw) ? utf8OfUtf16(std::u16string(raw.begin(), raw.end())) : std::string(bytes);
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
