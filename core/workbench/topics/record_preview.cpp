#include "core/workbench/topics/record_preview.h"

#include "core/base/hex.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/text/formats/distinct_text.h"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMostDigits = 24;  // bytes that are shown as hex

std::string onOneLine(ByteView bytes) {
    std::string text = displayUtf8(bytes);
    std::ranges::replace_if(
        text, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
    return text;
}

std::string previewOf(ByteView bytes, std::size_t most) {
    if (bytes.empty()) {
        return "\"\"";
    }
    const bool isCut = bytes.size() > most;
    const ByteView shown = bytes.first(std::min(bytes.size(), most));
    if (!isPlainText(shown, isCut)) {
        return "0x" + toHex(bytes.first(std::min(bytes.size(), kMostDigits))) +
               (bytes.size() > kMostDigits ? " \u2026" : "");
    }
    const auto invalid = firstInvalidUtf8(shown);
    return distinctText(onOneLine(shown.first(invalid.value_or(shown.size())))) + (isCut ? " \u2026" : "");
}

}  // namespace

bool isPlainText(ByteView bytes, bool isCut) {
    return isPlainText(isCut ? bytes.first(bytes.size() - cutCharacterSize(bytes)) : bytes);
}

std::string recordPreview(const NullableBytes& content, std::size_t most) {
    if (content.isNull) {
        return "null";
    }
    return previewOf(content.bytes, most);
}

bool previewMayAddWord(const NullableBytes& content, std::size_t most, std::string_view word) {
    const auto isOfEllipsis = [](char byte) {
        return std::string_view(" \u2026").find(byte) != std::string_view::npos;
    };
    if (content.bytes.empty() || word.empty() || isOfEllipsis(word.back())) {
        return true;
    }
    const ByteView shown = content.bytes.first(std::min(content.bytes.size(), most));
    const auto has = [](std::string_view text, char byte) { return text.find(byte) != std::string_view::npos; };
    if (has(word, ' ') && (has(asText(shown), '\n') || has(asText(shown), '\r') || has(asText(shown), '\t'))) {
        return true;
    }
    if (has(word, '"') && previewOf(content.bytes, kMostDigits).starts_with('"')) {
        return true;
    }
    const auto isOfHex = [](char byte) {
        return std::isxdigit(static_cast<unsigned char>(byte)) != 0 || asciiLower(byte) == 'x';
    };
    return std::ranges::all_of(word, isOfHex) && !isPlainText(shown, content.bytes.size() > most);
}

}  // namespace brokerscope
