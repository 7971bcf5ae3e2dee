#include "ui/workspace/quick_go.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(QuickGoList, AClickOnAButtonOutsideClosesItAndActs) {
    QWidget window;
    window.resize(700, 300);
    QuickGo field(&window);
    field.setGeometry(400, 0, 300, 30);
    QPushButton button(QStringLiteral("Send"), &window);
    button.setGeometry(0, 250, 100, 30);
    window.show();
    window.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window));
    field.setFocus();
    QTest::keyClicks(&field, QStringLiteral("x"));
    QWidget* list = QApplication::activePopupWidget();
    ASSERT_NE(list, nullptr);
    const QSignalSpy clicks(&button, &QPushButton::clicked);
    const QPoint at = button.mapToGlobal(button.rect().center());
    QMouseEvent press(QEvent::MouseButtonPress, list->mapFromGlobal(at), at, Qt::LeftButton, Qt::LeftButton, {});
    QApplication::sendEvent(list, &press);
    EXPECT_TRUE(QTest::qWaitFor([&clicks] { return clicks.count() == 1; }));
    EXPECT_FALSE(list->isVisible());
}

TEST(QuickGoList, ControlCharactersInANameAreVisible) {
    QuickGo field;
    field.setDestinations(
        {{QChar(0x202e) + QStringLiteral("evil"), QStringLiteral("group"), QStringLiteral("search"), {}}});
    QTest::keyClicks(&field, QStringLiteral("evil"));
    EXPECT_EQ(field.offers(), QStringList{QStringLiteral("\\u202eevil · group")});
}

}  // namespace
}  // namespace brokerscope
