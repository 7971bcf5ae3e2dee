#include "ui/widgets/behaviour/popup_click.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(PopupClicks, APressOnAButtonClosesThePopupAndClicksOnce) {
    QPushButton button(QStringLiteral("Send"));
    button.setGeometry(300, 300, 100, 30);
    button.show();
    ASSERT_TRUE(QTest::qWaitForWindowExposed(&button));
    QWidget popup(nullptr, Qt::Popup);
    popup.setGeometry(0, 0, 50, 50);
    passClicksThrough(popup);
    popup.show();
    const QSignalSpy clicks(&button, &QPushButton::clicked);
    const QPoint at = button.mapToGlobal(button.rect().center());
    QMouseEvent press(QEvent::MouseButtonPress, popup.mapFromGlobal(at), at, Qt::LeftButton, Qt::LeftButton, {});
    QApplication::sendEvent(&popup, &press);
    EXPECT_TRUE(QTest::qWaitFor([&clicks] { return clicks.count() == 1; }));
    EXPECT_FALSE(popup.isVisible());
}

}  // namespace
}  // namespace brokerscope
