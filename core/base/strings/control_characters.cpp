#include "core/base/strings/control_characters.h"

#include "core/base/bytes.h"
#include "core/base/strings/layout_control.h"
#include "core/base/strings/utf8.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr unsigned char kFirstPrintable = 0x20;
constexpr unsigned char kDelete = 0x7f;
// U+0080 to U+009F are this byte and one of 0x80 to 0x9f.
constexpr unsigned char kLeadOfC1 = 0xc2;
constexpr unsigned char kLastC1 = 0x9f;

// Without an early exit, so that the compiler vectorizes it.
bool isPrintableAscii(std::string_view text) {
    unsigned char highest = 0;
    for (const char c : text) {
        highest = std::max(highest, static_cast<unsigned char>(c - kFirstPrintable));
    }
    return highest < kDelete - kFirstPrintable;
}

}  // namespace

std::string escapedControls(std::string_view text, LineBreaks breaks) {
    if (isPrintableAscii(text)) {
        return std::string(text);
    }
    const std::string shown = displayUtf8(asBytes(text));
    std::string escaped;
    escaped.reserve(shown.size());
    for (std::size_t i = 0; i < shown.size(); ++i) {
        const auto byte = static_cast<unsigned char>(shown[i]);
        const auto next = static_cast<unsigned char>(i + 1 < shown.size() ? shown[i + 1] : '\0');
        const bool isBreak = breaks == LineBreaks::Kept && (byte == '\n' || byte == '\t');
        if (byte == kLeadOfC1 && next <= kLastC1) {
            escaped += fmt::format("\\u{:04x}", next);
            ++i;
        } else if ((byte < kFirstPrintable && !isBreak) || byte == kDelete) {
            escaped += fmt::format("\\x{:02x}", byte);
        } else if (const auto control = layoutControlAt(std::string_view(shown).substr(i))) {
            escaped += fmt::format("\\u{:04x}", control->codePoint);
            i += control->size - 1;
        } else {
            escaped += shown[i];
        }
    }
    return escaped;
}

}  // namespace brokerscope
