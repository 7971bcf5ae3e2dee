#include "ui/widgets/tables/column_widths.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr int kTestNameWidth = 300;
// A name, a time and a sentence.
const std::vector<ColumnDemand> kThreeDemands{{50, 280}, {200, 200}, {40, 900}};

TEST(ColumnWidths, AreWholeWhereThereIsRoom) {
    EXPECT_EQ(shareColumnWidths(kThreeDemands, 2000, kTestNameWidth), (std::vector{280, 200, 900}));
    EXPECT_TRUE(shareColumnWidths({}, 100, kTestNameWidth).empty());
}

TEST(ColumnWidths, ASentenceIsCutBeforeANameAndATimeNever) {
    EXPECT_EQ(shareColumnWidths(kThreeDemands, 1000, kTestNameWidth), (std::vector{280, 200, 520}));
    EXPECT_EQ(shareColumnWidths(kThreeDemands, 520, kTestNameWidth), (std::vector{160, 200, 160}));
}

TEST(ColumnWidths, ATableScrollsRatherThanSqueezeItsNames) {
    EXPECT_EQ(shareColumnWidths(kThreeDemands, 400, kTestNameWidth), (std::vector{280, 200, 300}));
}

TEST(ColumnWidths, ANarrowListDoesNotScroll) {
    EXPECT_EQ(shareColumnWidths({{20, 280}, {70, 70}}, 200, kTestNameWidth), (std::vector{130, 70}));
}

}  // namespace
}  // namespace brokerscope
