#include "app/cli/streams/terminal_width.h"

#include "app/cli/streams/text_columns.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(TerminalWidth, CountsCellsNotCharacters) {
    for (const auto& [text, width] :
         std::initializer_list<std::pair<std::string_view, std::size_t>>{{"", 0},
                                                                         {"orders", 6},
                                                                         {"é", 1},
                                                                         {"e\u0301", 1},
                                                                         {"주문-1", 6},
                                                                         {"注文", 4},
                                                                         {"ｱ", 1},
                                                                         {"🚀", 2},
                                                                         {"👍🏽", 2},
                                                                         {"👩\u200d💻", 2},
                                                                         {"🇰🇷", 2},
                                                                         {"\u2764\ufe0f", 2},
                                                                         {"\xff", 1}}) {
        EXPECT_EQ(terminalWidth(text), width) << text;
    }
}

TEST(TerminalWidth, AlignsColumns) {
    TextColumns table({"GROUP", "STATE"});
    table.add({"주문🚀", "Empty"});
    EXPECT_EQ(table.text(), "GROUP   STATE\n주문🚀  Empty\n");
}

}  // namespace
}  // namespace brokerscope
