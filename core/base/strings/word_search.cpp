#include "core/base/strings/word_search.h"

#include "core/base/bytes.h"
#include "core/base/strings/ascii.h"

#include <array>
#include <charconv>
#include <cstring>
#include <optional>
#include <ranges>
#include <utf8proc.h>

namespace brokerscope {
namespace {

constexpr char kCaseDistance = 'a' - 'A';
constexpr std::size_t kNowhere = std::string_view::npos;

// How common each byte is in JSON, prose and binary records. The order affects only the speed.
constexpr auto kByteCommonness = [] {
    using namespace std::string_view_literals;
    constexpr auto kRareToCommon = "zqjxwvkygbpf_.-uhm9876543lcd2rsnoi1at,:0 e\"\0"sv;
    std::array<std::uint8_t, UINT8_MAX + 1> ranks{};
    std::uint8_t rank = 0;
    for (const char byte : kRareToCommon) {
        ranks.at(static_cast<std::uint8_t>(byte)) = ++rank;
    }
    return ranks;
}();

// Of equally rare bytes the last, since the first byte of a UTF-8 character is shared by its whole script.
std::size_t rarestBytePosition(std::string_view word) {
    std::size_t position = 0;
    std::uint8_t lowest = UINT8_MAX;
    for (std::size_t i = 0; i < word.size(); ++i) {
        const std::uint8_t rank = kByteCommonness[static_cast<std::uint8_t>(asciiLower(word[i]))];
        if (rank <= lowest) {
            lowest = rank;
            position = i;
        }
    }
    return position;
}

std::size_t leadingAsciiSize(std::string_view text) {
    constexpr std::uint64_t kHighBits = 0x8080'8080'8080'8080;
    std::size_t size = 0;
    for (std::uint64_t bytes = 0; size + sizeof(bytes) <= text.size(); size += sizeof(bytes)) {
        std::memcpy(&bytes, text.substr(size).data(), sizeof(bytes));
        if ((bytes & kHighBits) != 0) {
            break;
        }
    }
    while (size < text.size() && static_cast<signed char>(text[size]) >= 0) {
        ++size;
    }
    return size;
}

void appendCodePoint(std::string& out, utf8proc_int32_t code) {
    std::array<std::uint8_t, 4> bytes{};
    out += asText(ByteView(bytes).first(static_cast<std::size_t>(utf8proc_encode_char(code, bytes.data()))));
}

// A to Z are left to the caller. Nothing: no other character changes.
std::optional<std::string> foldedBeyondAscii(std::string_view text) {
    std::string folded;
    std::size_t copied = 0;
    for (std::size_t at = leadingAsciiSize(text); at < text.size(); at += leadingAsciiSize(text.substr(at))) {
        const ByteView rest = asBytes(text.substr(at));
        utf8proc_int32_t code = 0;
        const auto size = utf8proc_iterate(rest.data(), std::ssize(rest), &code);
        if (size < 0) {
            ++at;
            continue;
        }
        std::array<utf8proc_int32_t, 4> codes{};
        const auto count = utf8proc_decompose_char(code, codes.data(), std::ssize(codes), UTF8PROC_CASEFOLD, nullptr);
        if (codes.front() != code) {
            folded += text.substr(copied, at - copied);
            for (const utf8proc_int32_t one : codes | std::views::take(count)) {
                appendCodePoint(folded, one);
            }
            copied = at + static_cast<std::size_t>(size);
        }
        at += static_cast<std::size_t>(size);
    }
    if (copied == 0) {
        return std::nullopt;
    }
    return folded.append(text.substr(copied));
}

// Its longest run of ASCII characters that no other character folds to, as "ß" does to "ss". Empty: that is too short
// to rule out many texts.
std::string coreOfWord(std::string_view folded) {
    constexpr std::string_view kAlsoFoldedTo = "afhijklnstwy";
    constexpr std::size_t kMinCoreSize = 3;
    std::string_view longest;
    std::size_t begin = 0;
    for (std::size_t at = 0; at <= folded.size(); ++at) {
        if (at == folded.size() || static_cast<signed char>(folded[at]) < 0 || kAlsoFoldedTo.contains(folded[at])) {
            if (at - begin > longest.size() && at - begin >= kMinCoreSize) {
                longest = folded.substr(begin, at - begin);
            }
            begin = at + 1;
        }
    }
    return std::string(longest);
}

// Takes "\uXXXX" from the start of the text, if it is there and in this range.
std::optional<std::int32_t> takeCodeUnit(std::string_view& text, std::uint16_t min, std::uint16_t max) {
    constexpr std::size_t kSize = 6;
    constexpr int kHexadecimal = 16;
    if (text.size() < kSize || !text.starts_with("\\u")) {
        return std::nullopt;
    }
    std::uint16_t unit = 0;
    const char* end = text.data() + kSize;
    if (std::from_chars(text.data() + 2, end, unit, kHexadecimal).ptr != end || unit < min || unit > max) {
        return std::nullopt;
    }
    text.remove_prefix(kSize);
    return unit;
}

// Any text, with JSON's escapes replaced by what they stand for. Other backslashes stay.
std::string withoutJsonEscapes(std::string_view text) {
    constexpr std::string_view kEscaped = "\"\\/bfnrt";
    constexpr std::string_view kMeant = "\"\\/\b\f\n\r\t";
    constexpr std::uint16_t kHighSurrogates = 0xd800;
    constexpr std::uint16_t kLowSurrogates = 0xdc00;
    constexpr std::int32_t kSurrogateCount = 0x400;
    constexpr std::int32_t kFirstOfPairs = 0x10000;
    std::string out;
    for (std::size_t at = text.find('\\'); at != kNowhere && at + 1 < text.size(); at = text.find('\\')) {
        out += text.substr(0, at);
        text.remove_prefix(at);
        if (const auto high = takeCodeUnit(text, kHighSurrogates, kLowSurrogates - 1)) {
            if (const auto low = takeCodeUnit(text, kLowSurrogates, kLowSurrogates + kSurrogateCount - 1)) {
                appendCodePoint(out,
                                kFirstOfPairs + ((*high - kHighSurrogates) * kSurrogateCount) + *low - kLowSurrogates);
            }
        } else if (const auto unit = takeCodeUnit(text, 0, UINT16_MAX)) {
            appendCodePoint(out, *unit);
        } else if (kEscaped.contains(text[1])) {
            out += kMeant[kEscaped.find(text[1])];
            text.remove_prefix(2);
        } else {
            out += '\\';
            text.remove_prefix(1);
        }
    }
    return out.append(text);
}

}  // namespace

std::string caseFolded(std::string_view text) {
    if (const auto folded = foldedBeyondAscii(text)) {
        return asciiLowered(*folded);
    }
    return asciiLowered(text);
}

TextFinder::TextFinder(std::string part, Case letterCase)
    : m_part(std::move(part)), m_case(letterCase), m_anchor(rarestBytePosition(m_part)), m_borders(m_part.size()) {
    if (m_case == Case::IgnoredInAscii) {
        m_part = asciiLowered(m_part);
    }
    for (std::size_t i = 1; i < m_part.size(); ++i) {
        m_borders[i] = static_cast<std::uint32_t>(advance(m_borders[i - 1], m_part[i]));
    }
}

// How much of the part matches after one more byte.
std::size_t TextFinder::advance(std::size_t matched, char byte) const {
    if (m_case == Case::IgnoredInAscii) {
        byte = asciiLower(byte);
    }
    while (matched > 0 && m_part[matched] != byte) {
        matched = m_borders[matched - 1];
    }
    return matched + static_cast<std::size_t>(m_part[matched] == byte);
}

// While nothing matches, the C library's vectorized memchr skips to the next place that has the anchor.
std::size_t TextFinder::endIn(std::string_view text) const {
    if (m_part.empty()) {
        return 0;
    }
    if (text.size() < m_part.size()) {
        return kNowhere;
    }
    const char anchor = m_part[m_anchor];
    const auto upperAnchor = static_cast<char>(anchor - kCaseDistance);
    const std::string_view starts = text.substr(m_anchor, text.size() - m_part.size() + 1);
    std::size_t next = starts.find(anchor);
    std::size_t nextUpper = kNowhere;
    if (m_case == Case::IgnoredInAscii && anchor >= 'a' && anchor <= 'z') {
        nextUpper = starts.find(upperAnchor);
    }
    for (std::size_t at = std::min(next, nextUpper); at != kNowhere; at = std::min(next, nextUpper)) {
        std::size_t matched = advance(0, text[at++]);
        while (matched > 0 && matched < m_part.size() && at < text.size()) {
            matched = advance(matched, text[at++]);
        }
        if (matched == m_part.size()) {
            return at;
        }
        if (next < at) {
            next = starts.find(anchor, at);
        }
        if (nextUpper < at) {
            nextUpper = starts.find(upperAnchor, at);
        }
    }
    return kNowhere;
}

SearchedWord::SearchedWord(std::string_view word)
    : m_folded(caseFolded(word), TextFinder::Case::IgnoredInAscii)
    , m_core(coreOfWord(caseFolded(word)), TextFinder::Case::IgnoredInAscii) {}

bool SearchedWord::isIn(std::string_view text) const {
    return !text.empty() && (isInUnescaped(text) || (text.contains('\\') && isInUnescaped(withoutJsonEscapes(text))));
}

bool SearchedWord::isInUnescaped(std::string_view text) const {
    if (!m_core.isIn(text)) {
        return false;
    }
    if (m_folded.isIn(text)) {
        return true;
    }
    const auto folded = foldedBeyondAscii(text);
    return folded && m_folded.isIn(*folded);
}

TextPattern::TextPattern(std::string_view pattern, bool hasWildcards) {
    while (hasWildcards && pattern.contains('*')) {
        const std::string_view part = pattern.substr(0, pattern.find('*'));
        if (m_parts.empty()) {
            m_first = part;
        }
        m_parts.emplace_back(std::string(part), TextFinder::Case::Exact);
        pattern.remove_prefix(part.size() + 1);
    }
    m_last = pattern;
    m_parts.emplace_back(m_last, TextFinder::Case::Exact);
}

// The earliest place of each part leaves the most room for the others.
bool TextPattern::matches(std::string_view text) const {
    if (m_parts.size() < 2) {
        return text == m_last;
    }
    if (text.size() < m_first.size() + m_last.size() || !text.starts_with(m_first) || !text.ends_with(m_last)) {
        return false;
    }
    text = text.substr(m_first.size(), text.size() - m_first.size() - m_last.size());
    for (std::size_t i = 1; i + 1 < m_parts.size(); ++i) {
        const std::size_t end = m_parts[i].endIn(text);
        if (end == kNowhere) {
            return false;
        }
        text.remove_prefix(end);
    }
    return true;
}

bool TextPattern::mayMatchPartOf(std::string_view bytes) const {
    return std::ranges::all_of(m_parts, [&bytes](const TextFinder& part) {
        const std::size_t end = part.endIn(bytes);
        bytes.remove_prefix(std::min(end, bytes.size()));
        return end != kNowhere;
    });
}

}  // namespace brokerscope
