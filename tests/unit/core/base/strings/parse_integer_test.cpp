#include "core/base/strings/parse_integer.h"

#include <cstdint>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(ParseInteger, AcceptsOnlyAWholeTextThatFitsTheType) {
    EXPECT_EQ(parseInteger<std::int16_t>("-32768"), -32768);
    EXPECT_EQ(parseInteger<std::uint8_t>("fF", kHexBase), 255);
    for (const char* text : {"", "-", "+1", " 1", "1 ", "1.0", "0x1", "32768"}) {
        EXPECT_FALSE(parseInteger<std::int16_t>(text)) << text;
    }
    EXPECT_FALSE(parseInteger<unsigned>("-1"));
    EXPECT_EQ(parseDigits<int>("007"), 7);
    EXPECT_FALSE(parseDigits<int>("-1"));
}

TEST(ParseInteger, TakesAPrefixOnlyIfItFits) {
    std::string_view text = "300].name";
    EXPECT_FALSE(takeInteger<std::uint8_t>(text));
    EXPECT_EQ(leadingInteger<int>(text), 300);
    EXPECT_EQ(text, "300].name");
    EXPECT_EQ(takeInteger<int>(text), 300);
    EXPECT_EQ(text, "].name");
}

TEST(ParseInteger, RecognizesAnIntegerOfAnySize) {
    EXPECT_TRUE(isIntegerText("-99999999999999999999999"));
    for (const char* text : {"", "-", "1-2", "1e3"}) {
        EXPECT_FALSE(isIntegerText(text)) << text;
    }
}

}  // namespace
}  // namespace brokerscope
