#include "ui/parts/filter_field.h"

#include "ui/widgets/behaviour/kept_sizes.h"

#include <QTest>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(RecentFilters, TheLastTwentyValidOnesAreOfferedInTheNextRun) {
    QWidget window;
    const KeptSizes stored({}, window);
    FilterField field({}, {}, &window);
    const auto enter = [&field](const QString& filter) {
        field.setText(filter);
        Q_EMIT field.editingFinished();
    };
    for (int i = 1; i <= 25; ++i) {
        enter(QStringLiteral("word%1").arg(i));
    }
    enter(QStringLiteral("word10"));
    enter(QStringLiteral("(unfinished"));

    QWidget nextWindow;
    const KeptSizes restored(stored.all(), nextWindow);
    FilterField next({}, {}, &nextWindow);
    nextWindow.show();
    QTest::mouseClick(&next, Qt::LeftButton);
    const QStringList offers = next.offers();
    ASSERT_EQ(offers.size(), 20);
    EXPECT_EQ(offers.first(), u"word10");
    EXPECT_EQ(offers.at(1), u"word25");
    EXPECT_EQ(offers.last(), u"word6");
}

}  // namespace
}  // namespace brokerscope
