#include "ui/pages/compose/request/target_box.h"

#include "ui/style/application_style.h"

#include <QAbstractItemView>
#include <QApplication>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(TargetBox, WishesTheRoomOfItsTextAndGivesWay) {
    applyStyle(*qApp, Theme::Light);
    TargetBox box;
    const int usual = box.sizeHint().width();
    box.setRouting(QStringLiteral("coordinator of the group"));
    EXPECT_GT(box.sizeHint().width(), usual);
    EXPECT_GE(box.sizeHint().width(), box.fontMetrics().horizontalAdvance(box.currentText()));
    EXPECT_LT(box.minimumSizeHint().width(), 160);
    // A text that goes on and on is cut.
    box.setRouting(QString(200, u'x'));
    EXPECT_LT(box.sizeHint().width(), 400);
}

TEST(TargetBox, ControlCharactersOfAHostAreVisible) {
    TargetBox box;
    const auto snapshot = std::make_shared<ClusterSnapshot>();
    snapshot->brokers = {{1, {"two\nlines", 9092}, {}, false}};
    box.setSnapshot(snapshot);
    EXPECT_EQ(box.itemText(box.count() - 1).toStdString(), "broker 1 · two\\u000alines:9092");
}

TEST(TargetBox, ItsListShowsWholeAddresses) {
    TargetBox box;
    const auto snapshot = std::make_shared<ClusterSnapshot>();
    snapshot->brokers = {{1, {"kafka-1.kafka-headless.payments.svc.cluster.local", 9092}, {}, false}};
    box.setSnapshot(snapshot);
    box.show();
    box.showPopup();
    EXPECT_GT(box.view()->viewport()->width(), box.fontMetrics().horizontalAdvance(box.itemText(box.count() - 1)));
}

}  // namespace
}  // namespace brokerscope
