#include "core/value/json_text.h"

#include "core/base/strings/layout_control.h"
#include "core/base/strings/utf8.h"
#include "core/value/verbatim_text.h"

#include <array>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// JSON allows DEL and U+0080 to U+009F (this byte, then 0x80 to 0x9f) as they are, but terminals obey them.
constexpr unsigned char kDeleteByte = 0x7f;
constexpr unsigned char kC1LeadByte = 0xc2;
constexpr unsigned char kLastC1Byte = 0x9f;

// What a byte becomes in a JSON string.
struct ByteSpelling {
    std::array<char, 2> letters{};
    std::uint8_t size = 0;
    bool mayNeedCode = false;  // it may begin a character that is written as \uXXXX
};

constexpr auto makeByteSpellings() {
    std::array<ByteSpelling, UINT8_MAX + 1> spellings{};
    for (std::size_t byte = 0; byte < spellings.size(); ++byte) {
        const bool isLead =
            byte == kC1LeadByte || byte == LayoutControl::kArabicLead || byte == LayoutControl::kPunctuationLead;
        spellings[byte] = {{static_cast<char>(byte), 0}, 1, byte < ' ' || byte == kDeleteByte || isLead};
    }
    for (const std::string_view escape : {"\"\"", "\\\\", "\nn", "\tt", "\rr"}) {
        spellings[static_cast<unsigned char>(escape[0])] = {{'\\', escape[1]}, 2, false};
    }
    return spellings;
}

constexpr auto kByteSpellings = makeByteSpellings();

// Escapes valid UTF-8 in blocks. Text that is JSON itself has a quote every few bytes, so a branch for each byte would
// mostly be mispredicted.
class JsonEscaper {
public:
    explicit JsonEscaper(std::string_view text) : m_rest(text) {}

    void appendTo(std::string& out) {
        std::array<char, kBufferBytes> buffer;
        char* end = buffer.data();
        *end++ = '"';
        while (!m_rest.empty()) {
            end = m_rest.size() >= kBlockBytes ? writeBlock(end) : writeCharacters(end, m_rest.size());
            if (end > &buffer[kBufferBytes - kMaxBlockOutput]) {
                out.append(buffer.data(), static_cast<std::size_t>(end - buffer.data()));
                end = buffer.data();
            }
        }
        *end++ = '"';
        out.append(buffer.data(), static_cast<std::size_t>(end - buffer.data()));
    }

private:
    static constexpr std::size_t kBlockBytes = 16;
    static constexpr std::size_t kCodeBytes = 6;                                  // \u001b
    static constexpr std::size_t kMaxBlockOutput = kBlockBytes * kCodeBytes + 1;  // and the closing quote
    static constexpr std::size_t kBufferBytes = 1024;

    static const ByteSpelling& spellingOf(char byte) { return kByteSpellings[static_cast<unsigned char>(byte)]; }

    static char* write(char* out, const ByteSpelling& spelling) {
        std::memcpy(out, spelling.letters.data(), spelling.letters.size());
        return out + spelling.size;
    }

    char* writeBlock(char* out) {
        const std::string_view block(m_rest.data(), kBlockBytes);
        if (isVerbatimJson(block)) {
            std::memcpy(out, block.data(), kBlockBytes);
            m_rest.remove_prefix(kBlockBytes);
            return out + kBlockBytes;
        }
        char* end = out;
        bool mayNeedCode = false;
        for (const char byte : block) {
            const ByteSpelling& spelling = spellingOf(byte);
            mayNeedCode |= spelling.mayNeedCode;
            end = write(end, spelling);
        }
        if (mayNeedCode) {
            return writeCharacters(out, kBlockBytes);
        }
        m_rest.remove_prefix(kBlockBytes);
        return end;
    }

    // Those that begin within the next `bytes`.
    char* writeCharacters(char* out, std::size_t bytes) {
        const std::string_view text = m_rest;
        std::size_t at = 0;
        while (at < bytes) {
            const ByteSpelling& spelling = spellingOf(text[at]);
            if (const auto control = spelling.mayNeedCode ? controlAt(text.substr(at)) : std::nullopt) {
                out = fmt::format_to(out, "\\u{:04x}", control->codePoint);
                at += control->size;
            } else {
                out = write(out, spelling);
                ++at;
            }
        }
        m_rest.remove_prefix(at);
        return out;
    }

    static std::optional<LayoutControl> controlAt(std::string_view text) {
        const auto first = static_cast<unsigned char>(text[0]);
        if (first <= kDeleteByte) {
            return LayoutControl{first, 1};
        }
        if (const auto second = static_cast<unsigned char>(text[1]); first == kC1LeadByte && second <= kLastC1Byte) {
            return LayoutControl{second, 2};
        }
        return layoutControlAt(text);
    }

    std::string_view m_rest;
};

}  // namespace

void appendJsonString(std::string& out, std::string_view text) {
    if (isVerbatimJson(text)) {
        out += '"';
        out += text;
        out += '"';
    } else if (firstInvalidUtf8(asBytes(text))) {
        JsonEscaper(displayUtf8(asBytes(text))).appendTo(out);
    } else {
        JsonEscaper(text).appendTo(out);
    }
}

void appendJsonNumber(std::string& out, double value) {
    if (std::isnan(value)) {
        out += "\"NaN\"";
    } else if (std::isinf(value)) {
        out += value > 0 ? "\"Infinity\"" : "\"-Infinity\"";
    } else {
        std::string digits = fmt::format("{}", value);
        // A whole number keeps its point, so that readers see a float.
        if (digits.find_first_of(".e") == std::string::npos) {
            digits += ".0";
        }
        out += digits;
    }
}

}  // namespace brokerscope
