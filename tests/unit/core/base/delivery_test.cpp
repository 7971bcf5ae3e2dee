#include "core/base/delivery.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(WritePaceText, IsBytesAndAPause) {
    EXPECT_EQ(WritePace::parse("8", "pieces").value(), WritePace{8});
    EXPECT_EQ(WritePace::parse("8 every 10ms", "pieces").value(), (WritePace{8, std::chrono::milliseconds(10)}));
    for (const char* wrong :
         {"", "0", "-1", "8 10", "8 every ", "8 every 1s", "8 every -1ms", "8 every 600001ms", "1048577"}) {
        EXPECT_FALSE(WritePace::parse(wrong, "pieces")) << wrong;
    }
}

}  // namespace

}  // namespace brokerscope
