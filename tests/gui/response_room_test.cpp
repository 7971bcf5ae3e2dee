#include "tests/gui/connected_window.h"

#include "core/schema/definitions/api_keys.h"
#include "ui/forms/draft_form.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/element_table_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/records_pane.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/pages/compose/response/assertion_list.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/message_bar.h"

#include <QHeaderView>
#include <QTest>
#include <QToolButton>
#include <QTreeView>
#include <QUuid>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class ResponseRoom : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        m_window.resize(1366, 768);
        m_window.showPage(Page::Compose);
    }
    std::shared_ptr<const Exchange> send(int apiKey) {
        m_page.chooseApi(apiKey);
        return sendAndWait();
    }
    static int roomForRows(const QTableView& table) {
        return table.viewport()->height() / table.verticalHeader()->defaultSectionSize();
    }
    QList<QRect> panes() const {
        QCoreApplication::processEvents();
        QList<QRect> places;
        for (const QWidget* pane : QList<const QWidget*>{&m_page.request(), &m_page.response()}) {
            places.append({pane->mapTo(&m_window, QPoint()), pane->size()});
        }
        return places;
    }

    ComposePage& m_page = m_window.compose();
    Inspector& m_response = m_page.response().inspector();
    ElementTablePane& m_table = m_page.response().views().table();
};

TEST_F(ResponseRoom, ASmallWindowShowsTwentyRows) {
    ASSERT_NE(send(api_key::kApiVersions), nullptr);
    EXPECT_TRUE(waitUntil([this] { return m_table.isVisible() && roomForRows(m_table.table()) >= 20; }))
        << roomForRows(m_table.table());
    // On a cluster without topics, the advice on an error would take the room.
    const QString topic = QStringLiteral("room-") + QUuid::createUuid().toString(QUuid::Id128);
    m_page.chooseApi(api_key::kCreateTopics);
    ASSERT_TRUE(m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("topics[0].name")), topic));
    ASSERT_NE(sendAndWait("Send CreateTopics"), nullptr);
    m_window.showPage(Page::Topics);
    ASSERT_TRUE(QTest::qWaitFor([&] { return m_window.topics().links().chooseTopic(topic); }, 60'000));
    m_window.showPage(Page::Compose);
    ASSERT_NE(send(api_key::kFetch), nullptr);
    m_response.setView(Inspector::View::Records);
    const QTableView& records = m_response.findChild<RecordsPane*>()->table();
    EXPECT_TRUE(waitUntil([&] { return records.isVisible() && roomForRows(records) >= 20; })) << roomForRows(records);
    const QTreeView& form = *m_page.request().form().view();
    const QModelIndex offset = m_page.draft().indexOfPath(QStringLiteral("topics[0].partitions[0].fetchOffset"));
    EXPECT_LT(form.visualRect(offset).bottom(), form.viewport()->height());
}

TEST_F(ResponseRoom, ASmallWindowShowsTenExchangesAndEightLinesOfHex) {
    const auto sent = send(api_key::kApiVersions);
    ASSERT_NE(sent, nullptr);
    TrafficPage& traffic = m_window.traffic();
    m_window.showPage(Page::Traffic);
    traffic.choose(sent->id);
    ASSERT_TRUE(waitUntil([&] { return traffic.exchange().inspector().tree() != nullptr; }));
    const HexView& hex = traffic.exchange().inspector().bytesPane().hexView();
    EXPECT_TRUE(waitUntil([&] { return hex.viewport()->height() >= 8 * hex.byteRect(0).height(); }));
    EXPECT_GE(roomForRows(traffic.table()), 10) << traffic.table().viewport()->height();
}

TEST_F(ResponseRoom, NoLabelMovesAPane) {
    ASSERT_NE(send(api_key::kApiVersions), nullptr);
    const QList<QRect> before = panes();
    m_page.chooseApi(api_key::kDescribeCluster);
    EXPECT_EQ(panes(), before) << "the title of a previous response";
    ASSERT_NE(send(api_key::kListGroups), nullptr);
    EXPECT_EQ(panes(), before) << "another headline";
    m_response.navigator().find(SearchMode::Offset);
    QTest::keyClicks(m_window.focusWidget(), QString(80, u'x'));
    QTest::keyClick(m_window.focusWidget(), Qt::Key_Return);
    ASSERT_FALSE(m_response.navigator().findBar().note().text().isEmpty());
    EXPECT_EQ(panes(), before) << "the result of a search";
}

TEST_F(ResponseRoom, AListOpensAsATableUntilAnotherViewIsChosenForItsApi) {
    ASSERT_NE(send(api_key::kApiVersions), nullptr);
    EXPECT_EQ(m_response.view(), m_page.response().views().tableView());
    m_response.setView(Inspector::View::Json);
    ASSERT_NE(send(api_key::kDescribeCluster), nullptr);
    EXPECT_EQ(m_response.view(), Inspector::View::TreeAndHex);
    ASSERT_NE(send(api_key::kApiVersions), nullptr);
    EXPECT_EQ(m_response.view(), Inspector::View::Json);
}

TEST_F(ResponseRoom, AValueIsExpectedFromTheTable) {
    ASSERT_NE(send(api_key::kApiVersions), nullptr);
    ASSERT_TRUE(waitUntil([this] { return m_table.model().rowCount() > 1; }));
    QWidget owner;
    QMenu menu(&owner);
    Q_EMIT m_table.menuOpening(menu, m_table.model().node(m_table.model().index(1, 1)));
    chooseEntry(owner, "Expect this value");
    EXPECT_THAT(m_page.assertions().model()->index(0, 0).data().toString().toStdString(),
                ::testing::StartsWith("1 of 1 assertion"));
}

}  // namespace
}  // namespace brokerscope
