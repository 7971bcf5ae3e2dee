#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// Searches in text. Each is prepared once, and then takes a time that is linear in the text, whatever it looks for.
// Their const functions are thread safe.
namespace brokerscope {

// By Unicode's full case folding, so that "Straße" gives "strasse". Bytes that are not UTF-8 stay as they are.
std::string caseFolded(std::string_view text);

// Finds a sequence of bytes.
class TextFinder {
public:
    enum class Case : std::uint8_t { Exact, IgnoredInAscii };

    TextFinder() = default;
    TextFinder(std::string part, Case letterCase);

    // The position after its first occurrence; npos: there is none.
    std::size_t endIn(std::string_view text) const;
    bool isIn(std::string_view text) const { return endIn(text) != std::string_view::npos; }

private:
    std::size_t advance(std::size_t matched, char byte) const;

    std::string m_part;
    Case m_case = Case::Exact;
    std::size_t m_anchor = 0;              // the position of its rarest byte
    std::vector<std::uint32_t> m_borders;  // of each prefix, as Knuth, Morris and Pratt define them
};

// A word that is found in any case, and also where JSON's escapes spell it. An empty one is in every text but an empty
// one.
class SearchedWord {
public:
    SearchedWord() = default;
    explicit SearchedWord(std::string_view word);

    bool isIn(std::string_view text) const;
    // False: it is not in any part of these bytes either.
    bool mayBeInPartOf(std::string_view bytes) const { return bytes.contains('\\') || isInUnescaped(bytes); }

private:
    bool isInUnescaped(std::string_view text) const;

    TextFinder m_folded;
    TextFinder m_core;  // a part of it that only the same ASCII characters fold to; may be empty
};

// A whole text, in which "*" may stand for any characters.
class TextPattern {
public:
    TextPattern() = default;
    TextPattern(std::string_view pattern, bool hasWildcards);

    bool matches(std::string_view text) const;
    // False: no part of these bytes matches.
    bool mayMatchPartOf(std::string_view bytes) const;

private:
    std::string m_first;              // before the first wildcard
    std::string m_last;               // after the last one; without any, all of it
    std::vector<TextFinder> m_parts;  // all, these two included
};

}  // namespace brokerscope
