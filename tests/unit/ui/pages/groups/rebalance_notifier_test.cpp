#include "ui/pages/groups/rebalance_notifier.h"

#include <QWidget>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(RebalanceNotifier, AGroupThatFlapsIsToldOnce) {
    QWidget window;
    RebalanceNotifier notifier(window);
    EXPECT_TRUE(notifier.notify(QStringLiteral("g rebalances: a joined")));
    EXPECT_FALSE(notifier.notify(QStringLiteral("g rebalances: a left")));
}

}  // namespace

}  // namespace brokerscope
