#include "core/base/strings/counted.h"
#include "core/base/strings/text_conversion.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(TextConversion, TrimmedTextStaysWithinItsSource) {
    EXPECT_EQ(trimmed("\t a b\r\n"), "a b");
    EXPECT_EQ(trimmed("`a `", "`"), "a ");
    const std::string_view blanks = "  ";
    EXPECT_EQ(trimmed(blanks).data(), blanks.data() + blanks.size());
}

TEST(TextConversion, SplitsWithOrWithoutEmptyParts) {
    EXPECT_THAT(split(",a;; b,", ",;"), ::testing::ElementsAre("a", " b"));
    EXPECT_THAT(split(",a,,", ",", EmptyParts::Keep), ::testing::ElementsAre("", "a", "", ""));
    EXPECT_THAT(split("", ",", EmptyParts::Keep), ::testing::ElementsAre(""));
    EXPECT_THAT(splitList(" a, ,b ", ","), ::testing::ElementsAre("a", "b"));
    EXPECT_THAT(splitList("a,b", ""), ::testing::ElementsAre("a,b"));
}

TEST(TextConversion, OnlyOneIsSingular) {
    EXPECT_EQ(counted(1, "byte"), "1 byte");
    EXPECT_EQ(counted(0, "byte"), "0 bytes");
    EXPECT_EQ(counted(-1, "record"), "-1 records");
    EXPECT_EQ(counted(2U, "batch", "batches"), "2 batches");
}

}  // namespace
}  // namespace brokerscope
