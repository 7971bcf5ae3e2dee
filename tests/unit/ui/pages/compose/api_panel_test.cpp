#include "ui/pages/compose/api_panel.h"

#include "ui/models/base/roles.h"
#include "ui/style/application_style.h"
#include "ui/widgets/tables/list_placeholder.h"

#include <QApplication>
#include <QLineEdit>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr int kMetadata = 3;

class ApiPanelTest : public ::testing::Test {
protected:
    ApiPanelTest() {
        applyStyle(*qApp, Theme::Light);
        panel.resize(290, 700);
        panel.show();
        EXPECT_TRUE(QTest::qWaitForWindowExposed(&panel));
    }

    QTreeView& list() { return *panel.findChild<QTreeView*>(); }
    int topOfHeading() { return list().visualRect(list().currentIndex().parent()).top(); }

    ApiPanel panel{SchemaRegistry::embedded()};
};

TEST_F(ApiPanelTest, TheListStaysExpandedAfterADisconnect) {
    const BrokerVersions versions;
    panel.setVersions(&versions);
    panel.setVersions(nullptr);
    EXPECT_TRUE(list().isExpanded(list().model()->index(0, 0)));
}

TEST_F(ApiPanelTest, whatIsChosenFromOutsideComesWithItsHeading) {
    panel.choose(kMetadata);
    EXPECT_GE(topOfHeading(), 0);
    list().verticalScrollBar()->setValue(list().verticalScrollBar()->maximum());
    panel.choose(18);
    panel.choose(kMetadata);
    EXPECT_EQ(panel.chosen(), kMetadata);
    EXPECT_GE(topOfHeading(), 0);
}

TEST_F(ApiPanelTest, whatIsChosenInTheListMovesNothing) {
    list().verticalScrollBar()->setValue(40);
    QModelIndex seen = list().indexAt(QPoint(30, 100));
    if (!seen.data(Role::ApiKeyRole).isValid()) {
        seen = list().indexBelow(seen);
    }
    ASSERT_TRUE(seen.data(Role::ApiKeyRole).isValid());
    QObject::connect(&panel, &ApiPanel::apiChosen, &panel, [this](int key) { panel.choose(key); });
    QTest::mouseClick(list().viewport(), Qt::LeftButton, {}, list().visualRect(seen).center());
    EXPECT_EQ(panel.chosen(), seen.data(Role::ApiKeyRole).toInt());
    EXPECT_EQ(list().verticalScrollBar()->value(), 40);
}

// A row that the filter takes away is no choice of another one.
TEST_F(ApiPanelTest, filteringChoosesNothing) {
    panel.choose(kMetadata);
    QSignalSpy chosen(&panel, &ApiPanel::apiChosen);
    auto* filter = panel.findChild<QLineEdit*>();
    for (const char letter : {'l', 'i', 's', 't', 'o'}) {
        QTest::keyClick(filter, letter);
    }
    EXPECT_TRUE(chosen.isEmpty());
    EXPECT_EQ(panel.chosen(), kMetadata);
    EXPECT_FALSE(list().currentIndex().isValid());
    EXPECT_FALSE(list().selectionModel()->hasSelection());
    filter->clear();
    EXPECT_EQ(list().currentIndex().data(Role::ApiKeyRole).toInt(), kMetadata);
    EXPECT_TRUE(chosen.isEmpty());
    // What is found is chosen when one goes there.
    QTest::keyClicks(filter, QStringLiteral("ListOffsets"));
    QTest::keyClick(filter, Qt::Key_Down);
    EXPECT_EQ(chosen.count(), 1);
    EXPECT_EQ(panel.chosen(), 2);
}

TEST_F(ApiPanelTest, aFilterThatFindsNothingSaysSo) {
    auto* nothing = panel.findChild<ListPlaceholder*>();
    ASSERT_NE(nothing, nullptr);
    EXPECT_FALSE(nothing->isVisible());
    QTest::keyClicks(panel.findChild<QLineEdit*>(), QStringLiteral("xyz"));
    EXPECT_TRUE(nothing->isVisible());
}

}  // namespace
}  // namespace brokerscope
