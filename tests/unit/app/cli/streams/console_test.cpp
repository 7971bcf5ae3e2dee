#include "app/cli/streams/console.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(ConsoleInput, ATypedLineBecomesUtf8) {
    EXPECT_EQ(textOfConsoleInput(u"Zürich:東京 😀\r\n"), "Zürich:東京 😀\n");
    EXPECT_EQ(textOfConsoleInput(u"\r\n"), "\n");
}

TEST(ConsoleInput, CtrlZEndsItOnlyAtTheStartOfALine) {
    EXPECT_EQ(textOfConsoleInput(u"\x1a\r\n"), "");
    EXPECT_EQ(textOfConsoleInput(u"x\x1a\r\n"), "x\x1a\n");
}

TEST(ConsoleInput, ALoneSurrogateIsRefused) {
    EXPECT_EQ(textOfConsoleInput(u"x\xd83d\r\n"), std::nullopt);
}

}  // namespace
}  // namespace brokerscope
