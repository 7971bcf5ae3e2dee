#include "core/base/strings/utf8.h"

#include <algorithm>
#include <cstring>

namespace brokerscope {
namespace {

// Length of the valid sequence at `i`, or 0.
std::size_t sequenceLength(ByteView bytes, std::size_t i) {
    const std::uint8_t first = bytes[i];
    if (first < 0x80) {
        return 1;
    }
    const std::size_t length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
    if (first < 0xc2 || first > 0xf4 || i + length > bytes.size()) {
        return 0;
    }
    for (std::size_t k = 1; k < length; ++k) {
        if ((bytes[i + k] & 0xc0) != 0x80) {
            return 0;
        }
    }
    const std::uint8_t second = bytes[i + 1];
    const bool overlongOrOutside = (first == 0xe0 && second < 0xa0) || (first == 0xed && second > 0x9f) ||
                                   (first == 0xf0 && second < 0x90) || (first == 0xf4 && second > 0x8f);
    return overlongOrOutside ? 0 : length;
}

constexpr std::size_t kUtf8WordBytes = sizeof(std::uint64_t);

template <std::size_t Words>
bool areAsciiWords(const std::uint8_t* bytes) {
    constexpr std::uint64_t kHighBits = 0x8080808080808080ULL;
    std::uint64_t all = 0;
    for (std::size_t i = 0; i < Words; ++i) {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes + i * kUtf8WordBytes, kUtf8WordBytes);
        all |= word;
    }
    return (all & kHighBits) == 0;
}

// A position from `at` on, with only ASCII before it. The size of the bytes if there is nothing else.
std::size_t skipAsciiWords(ByteView bytes, std::size_t at) {
    constexpr std::size_t kLongStep = 4;
    while (bytes.size() - at >= kLongStep * kUtf8WordBytes && areAsciiWords<kLongStep>(&bytes[at])) {
        at += kLongStep * kUtf8WordBytes;
    }
    for (; bytes.size() - at >= kUtf8WordBytes; at += kUtf8WordBytes) {
        if (!areAsciiWords<1>(&bytes[at])) {
            return at;
        }
    }
    const bool endsInAscii = bytes.size() >= kUtf8WordBytes && areAsciiWords<1>(&bytes[bytes.size() - kUtf8WordBytes]);
    return endsInAscii ? bytes.size() : at;
}

}  // namespace

std::optional<std::size_t> firstInvalidUtf8(ByteView bytes) {
    // Most strings are ASCII, or nearly so.
    for (std::size_t i = skipAsciiWords(bytes, 0); i < bytes.size(); i = skipAsciiWords(bytes, i)) {
        for (const std::size_t end = std::min(i + kUtf8WordBytes, bytes.size()); i < end;) {
            const std::size_t length = sequenceLength(bytes, i);
            if (length == 0) {
                return i;
            }
            i += length;
        }
    }
    return std::nullopt;
}

std::string displayUtf8(ByteView bytes) {
    if (!firstInvalidUtf8(bytes)) {
        return std::string(asText(bytes));
    }
    std::string text;
    text.reserve(bytes.size());
    std::size_t i = 0;
    while (i < bytes.size()) {
        const std::size_t length = sequenceLength(bytes, i);
        if (length == 0) {
            text += "\xef\xbf\xbd";
            ++i;
            continue;
        }
        text += asText(bytes.subspan(i, length));
        i += length;
    }
    return text;
}

}  // namespace brokerscope
