#include "core/security/bom_decoder.h"

#include "core/security/config_text.h"

#include <array>
#include <utility>

namespace brokerscope {
namespace {

constexpr char kInvalidUtf16Marker = '\xff';  // never part of UTF-8

// UTF-32 comes first: its little-endian mark starts with that of UTF-16.
constexpr auto kByteOrderMarks = std::to_array<std::pair<std::string_view, BomEncoding>>({
    {{"\xff\xfe\0\0", 4}, BomEncoding::Utf32},
    {{"\0\0\xfe\xff", 4}, BomEncoding::Utf32},
    {"\xef\xbb\xbf", BomEncoding::Utf8},
    {"\xff\xfe", BomEncoding::Utf16Le},
    {"\xfe\xff", BomEncoding::Utf16Be},
});

bool isLeadSurrogate(char16_t unit) {
    return unit >= 0xd800 && unit < 0xdc00;
}

bool isTrailSurrogate(char16_t unit) {
    return unit >= 0xdc00 && unit < 0xe000;
}

}  // namespace

std::string BomDecoder::decode(std::string_view chunk) {
    m_pending += chunk;
    if (m_encoding == BomEncoding::Undecided) {
        detect(chunk.empty());
    }
    if (m_encoding == BomEncoding::Undecided) {
        return {};
    }
    return isUtf16() ? takeUtf16(chunk.empty()) : std::exchange(m_pending, {});
}

bool BomDecoder::isInvalid(std::string_view decoded) const {
    return isUtf16() && decoded.find(kInvalidUtf16Marker) != std::string_view::npos;
}

void BomDecoder::detect(bool isEnd) {
    for (const auto& [mark, encoding] : kByteOrderMarks) {
        if (m_pending.starts_with(mark)) {
            m_pending.erase(0, mark.size());
            m_encoding = encoding;
            return;
        }
        if (!isEnd && mark.starts_with(m_pending)) {
            return;
        }
    }
    m_encoding = BomEncoding::None;
}

std::string BomDecoder::takeUtf16(bool isEnd) {
    const std::size_t high = m_encoding == BomEncoding::Utf16Le ? 1 : 0;
    std::u16string units;
    for (std::size_t at = 0; at + 1 < m_pending.size(); at += 2) {
        units += static_cast<char16_t>((m_pending[at + high] & 0xff) << 8 | (m_pending[at + 1 - high] & 0xff));
    }
    if (!isEnd && !units.empty() && isLeadSurrogate(units.back())) {
        units.pop_back();
    }
    m_pending.erase(0, 2 * units.size());
    std::string text;
    for (std::u16string_view rest = units; !rest.empty();) {
        const bool isPair = rest.size() > 1 && isLeadSurrogate(rest[0]) && isTrailSurrogate(rest[1]);
        const std::size_t length = isPair ? 2 : 1;
        if (!isPair && (isLeadSurrogate(rest[0]) || isTrailSurrogate(rest[0]))) {
            text += kInvalidUtf16Marker;
        } else {
            text += utf8OfUtf16(rest.substr(0, length));
        }
        rest.remove_prefix(length);
    }
    if (isEnd && !std::exchange(m_pending, {}).empty()) {
        text += kInvalidUtf16Marker;
    }
    return text;
}

}  // namespace brokerscope
