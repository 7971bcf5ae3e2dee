#include "core/base/strings/word_search.h"

#include "core/base/strings/ascii.h"

#include <gtest/gtest.h>

#include <random>

namespace brokerscope {
namespace {

TEST(WordSearch, IgnoresTheCaseOfAsciiLettersOnly) {
    EXPECT_TRUE(containsIgnoringCase("Card DECLINED", "d dec"));
    EXPECT_TRUE(containsIgnoringCase("Zürich", "zü"));
    EXPECT_FALSE(containsIgnoringCase("Zürich", "ZÜ"));
    EXPECT_FALSE(containsIgnoringCase("{a}", "[a]"));
    EXPECT_TRUE(containsIgnoringCase("a", ""));
    EXPECT_FALSE(containsIgnoringCase("", ""));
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
        ASSERT_EQ(containsIgnoringCase(text, word), asciiLowered(text).find(asciiLowered(word)) != std::string::npos)
            << ::testing::PrintToString(text) << ' ' << ::testing::PrintToString(word);
    }
}

}  // namespace
}  // namespace brokerscope
