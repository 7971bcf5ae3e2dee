#include "ui/widgets/fitted_text.h"

#include "ui/style/fonts.h"

#include <QFontMetrics>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(FittedTexts, ShrinkThenWrapAndAreCutLast) {
    const QString name = QStringLiteral("IncludeClusterAuthorizedOperations");
    const QFont font = headingFont();
    const int smallWidth = FittedText::in({QFontMetrics(font).horizontalAdvance(name) - 1, 100}, name, font).width();
    EXPECT_EQ(FittedText::in({1'000, 100}, name, font).font, font);
    EXPECT_EQ(FittedText::in({smallWidth + 2, 100}, name, font).lines, QStringList{name});
    const FittedText two = FittedText::in({smallWidth - 5, 100}, name, font);
    EXPECT_EQ(two.lines.join(u'|').toStdString(), "IncludeClusterAuthorized|Operations");
    EXPECT_FALSE(two.isCut());
    EXPECT_TRUE(FittedText::in({smallWidth * 3 / 4, 10}, name, font).isCut());
}

}  // namespace

}  // namespace brokerscope
