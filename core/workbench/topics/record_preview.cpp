#include "core/workbench/topics/record_preview.h"

#include "core/base/hex.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/text/formats/distinct_text.h"

#include <algorithm>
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

}  // namespace brokerscope
