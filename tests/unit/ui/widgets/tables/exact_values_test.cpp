#include "ui/widgets/tables/exact_values.h"

#include <QApplication>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(ExactValues, AreNumbersTimesAndErrorNames) {
    for (const char* text : {"1799037012345", "-1", "1\u202f642\u202f310", "18:32", "04:39:40.719",
                             "2027-01-04 04:39:40.719 UTC", "2027-01-04 04:39:40.719 CEST", "NOT_COORDINATOR",
                             "NOT_COORDINATOR + 2", "16\u2003NOT_COORDINATOR\u2003retriable"}) {
        EXPECT_TRUE(isExactValue(QString::fromUtf8(text))) << text;
    }
    for (const char* text : {"", "orders-3", "0, 1, 2", "00000000000000000000.log", "PROD_EU.orders", "12 commits"}) {
        EXPECT_FALSE(isExactValue(QString::fromUtf8(text))) << text;
    }
}

TEST(ExactValues, ACommitLosesItsOwnerThenItsTopicButNotItsOffsets) {
    const QFontMetrics metrics(QApplication::font());
    const QString commit = QStringLiteral("prod.eu-west.orders.v2-12: 44065 → 44070");
    const QString line = commit + QStringLiteral(" · kstream-enricher-0·67a1");
    const auto elided = [&](int width) { return elidedAroundOffsets(line, metrics, width); };
    EXPECT_EQ(elided(metrics.horizontalAdvance(line)), line);
    EXPECT_THAT(elided(metrics.horizontalAdvance(line) - 20).toStdString(),
                ::testing::StartsWith(commit.toStdString() + " · kstream"));
    EXPECT_THAT(elided(metrics.horizontalAdvance(commit) - 20).toStdString(),
                ::testing::MatchesRegex("prod.*….*-12: 44065 → 44070 …"));
    for (int width = metrics.horizontalAdvance(commit) / 2; width < metrics.horizontalAdvance(line); ++width) {
        ASSERT_THAT(elided(width).toStdString(), ::testing::HasSubstr("44065 → 44070")) << width;
    }
}

}  // namespace
}  // namespace brokerscope
