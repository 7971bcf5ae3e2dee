#include "core/base/strings/text_scan.h"

#include "core/base/strings/utf8.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kLongestCharacter = 4;

// By its first byte; 0: none begins so.
std::size_t characterSize(std::uint8_t first) {
    return first < 0x80 ? 1 : first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
}

// Without a way out, so that it is done for many bytes at once. U+0080 to U+009F are 0xc2 and one of 0x80 to 0x9f.
bool hasControls(ByteView bytes) {
    const auto bit = [](bool holds) { return static_cast<std::uint8_t>(holds); };
    std::uint8_t found = 0;
    for (const std::uint8_t byte : bytes) {
        found |= (bit(byte < 0x20) & bit(byte != '\t') & bit(byte != '\n') & bit(byte != '\r')) | bit(byte == 0x7f);
    }
    for (std::size_t i = 1; i < bytes.size(); ++i) {
        found |= bit(bytes[i - 1] == 0xc2) & bit(bytes[i] <= 0x9f);
    }
    return found != 0;
}

// What follows the first blocks whose bytes are all from 0x20 to 0x7e. The compiler vectorizes the inner loop.
ByteView behindPrintableAscii(ByteView bytes) {
    constexpr std::size_t kBlockBytes = 512;
    while (!bytes.empty()) {
        const ByteView block = bytes.first(std::min(bytes.size(), kBlockBytes));
        std::uint8_t highest = 0;
        for (const std::uint8_t byte : block) {
            highest = std::max(highest, static_cast<std::uint8_t>(byte - 0x20));
        }
        if (highest > 0x7e - 0x20) {
            break;
        }
        bytes = bytes.subspan(block.size());
    }
    return bytes;
}

}  // namespace

std::size_t cutCharacterSize(ByteView piece) {
    for (std::size_t back = 1; back < kLongestCharacter && back <= piece.size(); ++back) {
        const std::uint8_t byte = piece[piece.size() - back];
        if ((byte & 0xc0) != 0x80) {
            return characterSize(byte) > back ? back : 0;
        }
    }
    return 0;
}

std::string_view leadingCharacters(std::string_view text, std::size_t maxBytes) {
    if (text.size() <= maxBytes) {
        return text;
    }
    return text.substr(0, maxBytes - cutCharacterSize(asBytes(text).first(maxBytes)));
}

bool isPlainText(ByteView bytes) {
    const ByteView rest = behindPrintableAscii(bytes);
    return !hasControls(rest) && !firstInvalidUtf8(rest);
}

void TextScan::add(ByteView piece) {
    if (!m_isText || (m_cutSize > 0 && !completeCut(piece))) {
        return;
    }
    const std::size_t cut = cutCharacterSize(piece);
    m_isText = m_isText && isPlainText(piece.first(piece.size() - cut));
    std::ranges::copy(piece.last(cut), m_cut.begin());
    m_cutSize = cut;
}

// False: the piece has not enough for it.
bool TextScan::completeCut(ByteView& piece) {
    const std::size_t missing = std::min(characterSize(m_cut.front()) - m_cutSize, piece.size());
    std::copy_n(piece.begin(), missing, m_cut.begin() + static_cast<std::ptrdiff_t>(m_cutSize));
    m_cutSize += missing;
    piece = piece.subspan(missing);
    if (m_cutSize < characterSize(m_cut.front())) {
        return false;
    }
    m_isText = isPlainText(ByteView(m_cut).first(m_cutSize));
    m_cutSize = 0;
    return true;
}

}  // namespace brokerscope
