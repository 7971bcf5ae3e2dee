#include "ui/pages/groups/stars/group_notifier.h"

#include <QSignalSpy>
#include <QWidget>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(GroupNotifier, RebalancesInARowAreReportedOnceAndHideNoProblem) {
    QWidget window;
    GroupNotifier notifier(window, nullptr);
    const QSignalSpy notified(&notifier, &GroupNotifier::notified);
    notifier.notifyOfRebalance(QStringLiteral("g is rebalancing: a joined"), QStringLiteral("g"));
    notifier.notifyOfRebalance(QStringLiteral("g is rebalancing: a left"), QStringLiteral("g"));
    EXPECT_EQ(notified.count(), 1);
    notifier.notify(QStringLiteral("g needs attention: stopped"), QStringLiteral("g"));
    EXPECT_EQ(notified.count(), 2);
}

}  // namespace
}  // namespace brokerscope
