#include "core/value/json_text.h"

#include "core/base/strings/layout_control.h"
#include "core/base/strings/utf8.h"
#include "core/value/verbatim_text.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <fmt/format.h>
#include <iterator>

namespace brokerscope {
namespace {

constexpr std::uint64_t kOnes = 0x0101010101010101ULL;
constexpr std::uint64_t kHighs = 0x8080808080808080ULL;
// JSON allows DEL and U+0080 to U+009F (this byte, then 0x80 to 0x9f) as they are, but terminals obey them.
constexpr unsigned char kDeleteByte = 0x7f;
constexpr unsigned char kC1LeadByte = 0xc2;
constexpr unsigned char kLastC1Byte = 0x9f;

// Whether one of the eight bytes is below `limit`, which is 128 at most.
constexpr bool hasBelow(std::uint64_t word, std::uint64_t limit) {
    return ((word - kOnes * limit) & ~word & kHighs) != 0;
}

// Whether none of eight characters needs an escape.
bool areEightPlain(const char* text) {
    std::uint64_t word = 0;
    std::memcpy(&word, text, sizeof(word));
    return !hasBelow(word, 0x20) && !hasBelow(word ^ kOnes * '"', 1) && !hasBelow(word ^ kOnes * '\\', 1) &&
           !hasBelow(word ^ kOnes * kDeleteByte, 1) && !hasBelow(word ^ kOnes * kC1LeadByte, 1) &&
           !hasBelow(word ^ kOnes * LayoutControl::kArabicLead, 1) &&
           !hasBelow(word ^ kOnes * LayoutControl::kPunctuationLead, 1);
}

bool isAscii(std::string_view text) {
    std::size_t i = 0;
    for (; text.size() - i >= 8; i += 8) {
        std::uint64_t word = 0;
        std::memcpy(&word, text.data() + i, sizeof(word));
        if ((word & kHighs) != 0) {
            return false;
        }
    }
    return std::all_of(text.begin() + static_cast<std::ptrdiff_t>(i), text.end(),
                       [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

}  // namespace

void appendJsonString(std::string& out, std::string_view text) {
    if (isVerbatimJson(text)) {
        out += '"';
        out += text;
        out += '"';
        return;
    }
    if (!isAscii(text) && firstInvalidUtf8(asBytes(text))) {
        appendJsonString(out, displayUtf8(asBytes(text)));
        return;
    }
    out += '"';
    std::size_t plain = 0;  // what needs no escape is appended run by run
    for (std::size_t i = 0; i < text.size(); ++i) {
        while (text.size() - i > 8 && areEightPlain(text.data() + i)) {
            i += 8;
        }
        if (const auto control = layoutControlAt(text.substr(i))) {
            out.append(text, plain, i - plain);
            fmt::format_to(std::back_inserter(out), "\\u{:04x}", control->codePoint);
            plain = i + control->size;
            i = plain - 1;
            continue;
        }
        const char c = text[i];
        const auto byte = static_cast<unsigned char>(c);
        const bool isC1 = byte == kC1LeadByte && static_cast<unsigned char>(text[i + 1]) <= kLastC1Byte;
        if (byte >= 0x20 && c != '"' && c != '\\' && byte != kDeleteByte && !isC1) {
            continue;
        }
        out.append(text, plain, i - plain);
        i += isC1 ? 1 : 0;
        plain = i + 1;
        if (c == '"' || c == '\\') {
            out += '\\';
            out += c;
        } else if (c == '\n') {
            out += "\\n";
        } else if (c == '\t') {
            out += "\\t";
        } else if (c == '\r') {
            out += "\\r";
        } else {
            fmt::format_to(std::back_inserter(out), "\\u{:04x}", static_cast<unsigned char>(text[i]));
        }
    }
    out.append(text, plain);
    out += '"';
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
