#include "app/cli/streams/terminal_width.h"

#include "core/base/strings/utf8.h"

#include <algorithm>
#include <utf8proc.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr utf8proc_int32_t kEmojiPresentation = 0xFE0F;

// Of a grapheme cluster with this code point in it, at least.
std::size_t cellsOfCodePoint(utf8proc_int32_t code) {
    const bool isOfFlag = utf8proc_get_property(code)->boundclass == UTF8PROC_BOUNDCLASS_REGIONAL_INDICATOR;
    return isOfFlag || code == kEmojiPresentation ? 2 : static_cast<std::size_t>(utf8proc_charwidth(code));
}

}  // namespace

std::size_t terminalWidth(std::string_view text) {
    if (std::ranges::all_of(text, [](char byte) { return (byte & 0x80) == 0; })) {
        return text.size();
    }
    const std::string valid = displayUtf8(asBytes(text));
    std::size_t width = 0;
    std::size_t clusterWidth = 0;
    utf8proc_int32_t previous = 0;
    utf8proc_int32_t state = 0;
    for (ByteView rest = asBytes(valid); !rest.empty();) {
        utf8proc_int32_t code = 0;
        rest = rest.subspan(static_cast<std::size_t>(utf8proc_iterate(rest.data(), std::ssize(rest), &code)));
        if (utf8proc_grapheme_break_stateful(std::exchange(previous, code), code, &state)) {
            width += std::exchange(clusterWidth, 0);
        }
        clusterWidth = std::max(clusterWidth, cellsOfCodePoint(code));
    }
    return width + clusterWidth;
}

}  // namespace brokerscope
