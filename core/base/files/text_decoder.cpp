#include "core/base/files/text_decoder.h"

#include "core/base/strings/text_conversion.h"
#include "core/base/strings/utf8.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

using namespace std::string_view_literals;

constexpr std::size_t kEncodingProbeBytes = 4;

// Two characters with a zero byte each. Text that starts with a line feed has been passed on before this is known.
bool isUtf16WithoutMark(ByteView head) {
    if (head.size() < kEncodingProbeBytes || head[0] == '\n') {
        return false;
    }
    const std::size_t high = head[0] == 0 ? 0 : 1;
    return head[high] == 0 && head[high + 2] == 0 && head[1 - high] >= '\t' && head[3 - high] >= '\t';
}

Error unsupportedEncoding(std::string_view name) {
    return failure(MessageId::Other, {fmt::format("{} is not supported. Convert the text to UTF-8", name)}).error();
}

}  // namespace

std::string_view TextDecoder::decode(std::string_view chunk, bool isLast) {
    if (m_error) {
        return {};
    }
    if (m_encoding == Encoding::Utf8) {
        return chunk;
    }
    m_text.clear();
    m_pending += chunk;
    if (m_encoding == Encoding::Undecided) {
        // A short first line must not wait for the next one.
        const bool isWholeLine = m_pending.ends_with('\n') && m_pending.find('\0') == std::string::npos;
        if (m_pending.size() < kEncodingProbeBytes && !isWholeLine && !isLast) {
            return {};
        }
        readByteOrderMark();
    }
    if (m_encoding == Encoding::Utf8) {
        m_text = std::exchange(m_pending, {});
    } else if (!m_error) {
        convertUtf16(isLast);
    }
    return m_text;
}

void TextDecoder::readByteOrderMark() {
    const auto removeMark = [this](std::string_view mark) {
        const bool hasMark = m_pending.starts_with(mark);
        m_pending.erase(0, hasMark ? mark.size() : 0);
        return hasMark;
    };
    if (removeMark("\xff\xfe\0\0"sv) || removeMark("\0\0\xfe\xff"sv)) {
        m_error = unsupportedEncoding("UTF-32");
    } else if (removeMark("\xff\xfe")) {
        m_encoding = Encoding::Utf16Le;
    } else if (removeMark("\xfe\xff")) {
        m_encoding = Encoding::Utf16Be;
    } else if (isUtf16WithoutMark(asBytes(m_pending))) {
        m_error = unsupportedEncoding("UTF-16 without a byte order mark");
    } else {
        removeMark(kUtf8ByteOrderMark);
        m_encoding = Encoding::Utf8;
    }
}

void TextDecoder::convertUtf16(bool isLast) {
    constexpr char16_t kFirstLeadSurrogate = 0xd800;
    constexpr char16_t kLastLeadSurrogate = 0xdbff;
    const ByteView bytes = asBytes(m_pending);
    const std::size_t high = m_encoding == Encoding::Utf16Le ? 1 : 0;
    std::u16string units(bytes.size() / 2, 0);
    for (std::size_t i = 0; i < units.size(); ++i) {
        units[i] = static_cast<char16_t>(bytes[2 * i + high] << 8U | bytes[2 * i + 1 - high]);
    }
    if (!units.empty() && units.back() >= kFirstLeadSurrogate && units.back() <= kLastLeadSurrogate) {
        units.pop_back();
    }
    m_pending.erase(0, 2 * units.size());
    if (!appendUtf16(m_text, units) || (isLast && !m_pending.empty())) {
        m_error = failure(MessageId::Other, {"invalid UTF-16: a lone surrogate or a truncated character"}).error();
    }
}

Result<std::string> decodeText(std::string_view bytes, NonUtf8 nonUtf8) {
    TextDecoder decoder;
    const std::string_view text = decoder.decode(bytes, true);
    if (const auto& error = decoder.error()) {
        return std::unexpected(*error);
    }
    const ByteView raw = asBytes(text);
    const auto invalid = nonUtf8 == NonUtf8::Keep ? std::nullopt : firstInvalidUtf8(raw);
    if (!invalid) {
        return std::string(text);
    }
    if (nonUtf8 == NonUtf8::Latin1) {
        return utf8OfUtf16(std::u16string(raw.begin(), raw.end()));
    }
    const auto line = std::ranges::count(text.substr(0, *invalid), '\n') + 1;
    return failure(MessageId::Other, {fmt::format("line {} is not UTF-8. Convert the text to UTF-8", line)});
}

}  // namespace brokerscope
