#include "core/base/strings/word_search.h"

#include "core/base/strings/ascii.h"

#include <gtest/gtest.h>

#include <random>

namespace brokerscope {
namespace {

bool hasSearchedWord(std::string_view text, std::string_view word) {
    return SearchedWord(word).isIn(text);
}

TEST(WordSearch, IgnoresCaseInEveryScript) {
    EXPECT_TRUE(hasSearchedWord("Card DECLINED", "d dec"));
    EXPECT_TRUE(hasSearchedWord("Zürich", "zü"));
    EXPECT_TRUE(hasSearchedWord("Zürich", "ZÜ"));
    EXPECT_TRUE(hasSearchedWord("\xff ΟΔΟΣ Москва", "οδος МОСКВА"));
    EXPECT_TRUE(hasSearchedWord("Hauptstraße", "STRASSE"));
    EXPECT_FALSE(hasSearchedWord("Zürich", "zu"));
    EXPECT_FALSE(hasSearchedWord("{a}", "[a]"));
    EXPECT_TRUE(hasSearchedWord("a", ""));
    EXPECT_FALSE(hasSearchedWord("", ""));
}

TEST(WordSearch, ReadsTheEscapesOfJson) {
    EXPECT_TRUE(hasSearchedWord("M\\u00DCller", "müller"));
    EXPECT_TRUE(hasSearchedWord("a\\/b \\\"c\\\"", "a/b \"c\""));
    EXPECT_TRUE(hasSearchedWord("\\ud83d\\ude00", "😀"));
    EXPECT_TRUE(hasSearchedWord("C:\\new\\u12\\", "\\new\\u12\\"));
    EXPECT_FALSE(hasSearchedWord("\\\\u0041", "A"));
}

TEST(TextPattern, StarsStandForAnyCharacters) {
    for (const char* pattern : {"abcab", "*", "ab*ab", "a**b", "*ca*", "*b*b", "abcab*"}) {
        EXPECT_TRUE(TextPattern(pattern, true).matches("abcab")) << pattern;
    }
    for (const char* pattern : {"", "abc", "abc*cab", "*B", "*ab*ab*ab*", "b*"}) {
        EXPECT_FALSE(TextPattern(pattern, true).matches("abcab")) << pattern;
    }
    EXPECT_FALSE(TextPattern("a*", false).matches("ab"));
}

TEST(WordSearch, AgreesWithAComparisonAtEveryPosition) {
    const std::string_view letters("aAzZe\0@`\xc3", 9);
    std::mt19937 random(1);
    const auto randomText = [&](std::size_t size) {
        std::string text(size, ' ');
        std::ranges::generate(text, [&] { return letters[random() % letters.size()]; });
        return text;
    };
    for (int i = 0; i < 20'000; ++i) {
        const std::string text = randomText(random() % 40);
        const std::string word = randomText(1 + (random() % 4));
        ASSERT_EQ(hasSearchedWord(text, word), asciiLowered(text).find(asciiLowered(word)) != std::string::npos)
            << ::testing::PrintToString(text) << ' ' << ::testing::PrintToString(word);
    }
}

TEST(SearchedWord, FindsEveryCharacterThatFoldsToAscii) {
    std::size_t found = 0;
    constexpr char32_t kEndOfBasicPlane = 0x10000;  // no later character does
    for (char32_t code = 0x80; code < kEndOfBasicPlane; ++code) {
        std::string character{static_cast<char>(0xc0 | code >> 6), static_cast<char>(0x80 | (code & 0x3f))};
        if (code >= 0x800) {
            character = {static_cast<char>(0xe0 | code >> 12), static_cast<char>(0x80 | (code >> 6 & 0x3f)),
                         character[1]};
        }
        const std::string text = "12" + character + "34";
        if (const std::string folded = caseFolded(text);
            std::ranges::any_of(caseFolded(character), [](signed char byte) { return byte > 0; })) {
            ++found;
            EXPECT_TRUE(SearchedWord(folded).isIn(text)) << text;
        }
    }
    EXPECT_GE(found, 19U);
}

}  // namespace
}  // namespace brokerscope
