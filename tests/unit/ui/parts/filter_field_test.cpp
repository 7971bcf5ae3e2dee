#include "ui/parts/filter_field.h"

#include "core/value/filter/filter.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/problem_label.h"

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

TEST(InvalidFilter, TheWholeMessageIsBelowTheField) {
    QWidget window;
    window.resize(300, 300);
    FilterField field({}, {}, &window);
    field.setGeometry(200, 10, 90, 24);
    window.show();
    field.setText(QStringLiteral("kafka.api_key.of.a.long.name == 0"));
    const Error error = Filter::parse(field.text().toStdString(), {}).error();
    field.setProblem(&error);
    const ProblemLabel& label = *window.findChild<ProblemLabel*>();
    EXPECT_EQ(label.text(), field.problem());
    EXPECT_TRUE(label.isVisible());
    EXPECT_GT(label.y(), field.geometry().bottom());
    EXPECT_TRUE(window.rect().contains(label.geometry()));
    EXPECT_GE(label.height(), label.heightForWidth(label.width()));
    field.setProblem(nullptr);
    EXPECT_FALSE(label.isVisible());
}

}  // namespace
}  // namespace brokerscope
