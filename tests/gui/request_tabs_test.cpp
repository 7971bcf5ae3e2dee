#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "tests/gui/typing_window.h"
#include "ui/forms/row_bytes.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/response/response_panel.h"
#include <QSignalSpy>
#include <QTabBar>
#include <QUuid>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class RequestTabs : public TypingWindow {
protected:
    qsizetype tabCount() { return page().tabs().bar().tabs().size(); }
    std::int64_t number(const char* path) { return page().draft().node(field(path)).node().integer; }
};

TEST_F(RequestTabs, HistoryLosesNeitherTheEditNorItsUndo) {
    open("DescribeGroups", 4);
    typeIntoField("groups[0]", QStringLiteral("sent"));
    page().target().setValue(QStringLiteral("1"));
    const auto sent = sendAndWait();
    ASSERT_NE(sent, nullptr);
    typeIntoField("groups[0]", QStringLiteral("unsent"));
    for (int i = 0; i < 2; ++i) {
        QSignalSpy opened(&page(), &ComposePage::exchangeOpened);
        page().opener().restoreExchange(sent, false);
        ASSERT_TRUE(waitUntil([&] { return !opened.isEmpty(); }));
        EXPECT_EQ(entered("groups[0]"), "sent");
    }
    page().chooseApi(api_key::kApiVersions);
    EXPECT_EQ(tabCount(), 2);
    EXPECT_EQ(page().target().value().toStdString(), "auto");
    page().chooseApi(api_key::kDescribeGroups);
    EXPECT_EQ(entered("groups[0]"), "unsent");
    EXPECT_EQ(page().version(), 4);
    EXPECT_EQ(page().target().value().toStdString(), "1");
    EXPECT_TRUE(page().response().isShowing(*sent));
    page().draft().undo();
    EXPECT_EQ(entered("groups[0]"), "sent");
}

TEST_F(RequestTabs, TheTabIsInSightAtFirstAndAfterItsReuse) {
    m_window.showPage(Page::Compose);
    const QTabBar& bar = *page().tabs().bar().findChild<QTabBar*>();
    EXPECT_TRUE(waitUntil([&] { return bar.rect().contains(bar.tabRect(0)); }));
    for (const int apiKey : {api_key::kApiVersions, api_key::kMetadata}) {
        page().chooseApi(apiKey);
    }
    EXPECT_TRUE(waitUntil([&] { return bar.rect().contains(bar.tabRect(0)); }));
}

TEST_F(RequestTabs, ADuplicateIsIndependentAndAClosedTabReturns) {
    open("Heartbeat", 3);
    typeIntoField("groupId", QStringLiteral("a"));
    trigger(m_window, ActionId::DuplicateTab);
    typeIntoField("groupId", QStringLiteral("b"));
    trigger(m_window, ActionId::CloseTab);
    EXPECT_EQ(shown("groupId"), "a");
    trigger(m_window, ActionId::ReopenTab);
    EXPECT_EQ(page().tabs().bar().title(page().tab()).toStdString(), "Heartbeat · b");
}

TEST_F(RequestTabs, AResponseGoesToTheTabThatSentTheRequest) {
    open("Metadata", 8);
    const SharedTab sender = page().tabs().current();
    page().sendNow(false);
    trigger(m_window, ActionId::NewTab);
    ASSERT_TRUE(waitUntil([&] { return sender->responses.size() == 1; }));
    EXPECT_FALSE(page().response().isShowing(*sender->responses[0].result.exchange));
    trigger(m_window, ActionId::PreviousTab);
    EXPECT_TRUE(page().response().isShowing(*sender->responses[0].result.exchange));
}

TEST_F(RequestTabs, ANewPartitionStartsFromItsNeighbour) {
    open("Fetch", 12);
    typeIntoField(kOffsetPath, QStringLiteral("258"));
    QTest::keyClick(&form(), Qt::Key_Insert);
    EXPECT_EQ(number("topics[0].partitions[1].partition"), 1);
    EXPECT_GT(number("topics[0].partitions[1].partitionMaxBytes"), 0);
    const NodeRef offset = page().draft().node(field("topics[0].partitions[1].fetchOffset"));
    EXPECT_EQ(offset.node().integer, 258);
    EXPECT_EQ(rowBytes(*page().draft().document(), offset, false).size(), 8);
}

TEST_F(RequestTabs, AllPartitionsAreAskedAboutADate) {
    const QString topic = QUuid::createUuid().toString(QUuid::Id128);
    open("CreateTopics", 5);
    typeIntoField("topics[0].name", topic);
    typeIntoField("topics[0].numPartitions", QStringLiteral("3"));
    page().draft().setData(field("validateOnly"), false);
    ASSERT_NE(sendAndWait("Send CreateTopics"), nullptr);
    open("ListOffsets", 7);
    typeIntoField("topics[0].name", topic);
    typeIntoField("topics[0].partitions[0].timestamp", QStringLiteral("2026-01-02T03:04:00Z"));
    ASSERT_TRUE(waitUntil([&] {
        m_window.workbench().refresh().waitForFinished();
        QTest::keyClick(&form(), Qt::Key_A, Qt::AltModifier);
        return page().draft().node(field("topics[0].partitions")).childCount() == 3;
    }));
    EXPECT_EQ(number("topics[0].partitions[2].partitionIndex"), 2);
    EXPECT_EQ(number("topics[0].partitions[2].timestamp"), 1767323040000);
}

TEST_F(RequestTabs, SettingsCompleteAndTheBrokersMessageComesFirst) {
    open("IncrementalAlterConfigs", 1);
    EXPECT_TRUE(fieldCompletions(page().draft(), field("resources[0].configs[0].name")).contains(u"retention.ms"));
    typeIntoField("resources[0].configs[0].name", QStringLiteral("retention.ms"));
    typeIntoField("resources[0].configs[0].value", QStringLiteral("7d"));
    ASSERT_NE(sendAndWait(), nullptr);
    EXPECT_THAT(page().response().outcome().nextStep().section(u'\n', 0, 0).toStdString(),
                ::testing::HasSubstr("Invalid value 7d"));
}

TEST_F(RequestTabs, TheHexPaneHasEightRowsAndFollowsTheFocus) {
    m_window.resize(1366, 730);
    open("ApiVersions", 3);
    ASSERT_NE(sendAndWait(), nullptr);
    EXPECT_EQ(page().panes().side(), ComposePanes::Response);
    const HexView& hex = page().panes().bytes().hexView();
    EXPECT_TRUE(waitUntil([&] { return hex.viewport()->rect().contains(hex.byteRect(8 * 16 - 1, HexColumn::Text)); }));
    ASSERT_TRUE(QTest::qWaitForWindowActive(&m_window));
    trigger(m_window, ActionId::FocusRequest);
    EXPECT_EQ(page().panes().side(), ComposePanes::Request);
    EXPECT_EQ(form().currentIndex(), field("clientSoftwareName"));
    trigger(m_window, ActionId::MaximizePane);
    EXPECT_FALSE(page().response().isVisible());
    trigger(m_window, ActionId::MaximizePane);
    EXPECT_TRUE(page().response().isVisible());
}

}  // namespace
}  // namespace brokerscope
