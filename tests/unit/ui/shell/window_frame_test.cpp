#include "ui/pages/cluster/attention_panel.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/shell/connection_message_bar.h"
#include "ui/shell/history_guard.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/workspace/connection_bar.h"

#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QTableView>
#include <QTcpServer>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {

namespace {

InvestigationSnapshot snapshotWithRebalanceAt(std::int64_t timeMs) {
    auto timeline = std::make_shared<TimelineSnapshot>();
    Rebalance rebalance;
    rebalance.span.fromMs = timeMs;
    timeline->rebalances.push_back(rebalance);
    InvestigationSnapshot snapshot;
    snapshot.timelines.push_back(timeline);
    return snapshot;
}

class PolledFeed : public InvestigationFeed {
public:
    using InvestigationFeed::InvestigationFeed;
    void seeRebalance() { setSnapshot(std::make_shared<InvestigationSnapshot>(snapshotWithRebalanceAt(nowMs()))); }
};

// Its broker never responds: the test supplies the workbench's signals.
class WindowOnACluster : public ::testing::Test {
protected:
    void SetUp() override {
        ASSERT_TRUE(m_broker.listen(QHostAddress::LocalHost));
        m_window.showPage(Page::Compose);
        m_window.show();
        connectToCluster("first");
    }

    static QString addressOf(const QTcpServer& server) {
        return QStringLiteral("127.0.0.1:%1").arg(server.serverPort());
    }

    void connectToCluster(const char* id) {
        m_window.connectTo(addressOf(m_broker));
        ASSERT_TRUE(QTest::qWaitFor([this] { return m_session.state() == ClusterState::Connecting; }));
        auto snapshot = std::make_shared<ClusterSnapshot>();
        snapshot->clusterId = id;
        snapshot->answeredBy = {"127.0.0.1", m_broker.serverPort()};
        ClusterView view;
        view.snapshot = snapshot;
        Q_EMIT m_window.workbench().stateChanged(ClusterState::Connected, {});
        Q_EMIT m_window.workbench().clusterChanged(view);
    }

    void seeRebalance() {
        auto feed = std::make_unique<PolledFeed>(ReadingContext(m_window.registry(), {}), QStringLiteral("staging"),
                                                 InvestigationSources{.store = m_window.workbench().exchanges()});
        PolledFeed& polled = *feed;
        m_window.workspace().setFeed(SourceId::Live, std::move(feed));
        polled.seeRebalance();
    }

    bool hasHistory() const { return !m_window.workspace().feed(SourceId::Live)->snapshot().timelines.empty(); }

    QTcpServer m_broker;
    MainWindow m_window{nullptr, WindowSettings{}};
    ClusterSession& m_session = *m_window.findChild<ClusterSession*>();
    HistoryGuard& m_guard = *m_window.findChild<HistoryGuard*>();
    ConnectionMessageBar& m_connection = *m_window.findChild<ConnectionMessageBar*>();
};

TEST_F(WindowOnACluster, AnOutageHidesOnlyItsEffects) {
    MessageBar& ofPage = m_window.groups().messages();
    ofPage.showMessage(StatusKind::Error, QStringLiteral("cannot connect to a:1"));
    ofPage.markAsEffect();
    EXPECT_FALSE(ofPage.isHidden());
    m_session.monitor().reportRefreshFailure(QStringLiteral("refused"));
    EXPECT_EQ(m_connection.cause(), u"Cluster unreachable: refused. What is shown may be out of date.");
    EXPECT_TRUE(ofPage.isHidden());
    MessageBar::setReportedOutage(m_window, {QStringLiteral("b:1")});
    EXPECT_FALSE(ofPage.isHidden());
    ofPage.showMessage(StatusKind::Error, QStringLiteral("The write may have happened"));
    MessageBar::setReportedOutage(m_window, {QString()});
    EXPECT_FALSE(ofPage.isHidden());
}

TEST_F(WindowOnACluster, AFileIsShownWithoutTheClustersNameAndHealth) {
    const QPushButton& source = m_window.findChild<ConnectionBar*>()->sourceButton();
    m_session.monitor().reportRefreshFailure(QStringLiteral("refused"));
    m_window.openFiles({QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/unit/ui/shell/view-1.bsrec")});
    ASSERT_TRUE(QTest::qWaitFor([this] { return !m_window.workspace().isOpening(); }));
    EXPECT_EQ(source.text(), u"view-1.bsrec");
    EXPECT_TRUE(m_connection.isHidden());
    m_window.showPage(Page::Compose);
    EXPECT_EQ(source.text(), addressOf(m_broker));
    EXPECT_FALSE(m_connection.isHidden());
}

TEST_F(WindowOnACluster, EveryPageShowsWhyConnectingFailed) {
    const QString address = addressOf(m_broker);
    m_window.showPage(Page::Groups);
    m_broker.close();
    m_window.connectTo(address);
    ASSERT_TRUE(QTest::qWaitFor([this] { return m_session.state() == ClusterState::Failed; }));
    ASSERT_EQ(m_window.page(), Page::Groups);
    EXPECT_FALSE(m_connection.isHidden());
    EXPECT_TRUE(m_connection.cause().contains(address)) << m_connection.cause().toStdString();
    m_window.showPage(Page::Cluster);
    EXPECT_TRUE(m_connection.isHidden());
    m_window.showPage(Page::Compose);
    EXPECT_FALSE(m_connection.isHidden());
    Q_EMIT m_window.workbench().stateChanged(ClusterState::Connecting, {});
    EXPECT_TRUE(m_connection.isHidden());
}

TEST_F(WindowOnACluster, TheClusterPageChecksTheGroupsAndLinksToThem) {
    EXPECT_EQ(m_window.workspace().feed(SourceId::Live)->cluster(), nullptr);
    m_window.showPage(Page::Cluster);
    EXPECT_NE(m_window.workspace().feed(SourceId::Live)->cluster(), nullptr);
    QTableView& table = m_window.findChild<AttentionPanel*>()->table();
    ASSERT_TRUE(QTest::qWaitFor([&] { return table.model()->rowCount() > 0; }));
    EXPECT_EQ(table.model()->index(0, 1).data().toString(), u"Checking…");
    table.selectRow(0);
    QTest::keyClick(&table, Qt::Key_Return);
    EXPECT_EQ(m_window.page(), Page::Groups);
}

TEST_F(WindowOnACluster, TheStepsOfTheConnectionGiveWayToTheBrokers) {
    const auto tableNamed = [this](QStringView name) {
        const auto tables = m_window.findChildren<QTableView*>();
        return *std::ranges::find(tables, name, &QWidget::accessibleName);
    };
    m_window.resize(1366, 900);
    m_window.showPage(Page::Cluster);
    tableNamed(u"Connection steps")->model()->insertRows(0, 9);
    auto snapshot = std::make_shared<ClusterSnapshot>();
    snapshot->clusterId = "first";
    snapshot->brokers.resize(5);
    ClusterView view;
    view.snapshot = snapshot;
    Q_EMIT m_window.workbench().clusterChanged(view);
    m_window.resize(1366, 700);
    const QScrollBar& steps = *tableNamed(u"Connection steps")->verticalScrollBar();
    ASSERT_TRUE(QTest::qWaitFor([&steps] { return steps.maximum() > 0; }));
    const QTableView& brokers = *tableNamed(u"Brokers");
    ASSERT_EQ(brokers.model()->rowCount(), 5);
    EXPECT_TRUE(QTest::qWaitFor([&brokers] { return brokers.viewport()->height() >= 5 * brokers.rowHeight(0); }));
}

TEST_F(WindowOnACluster, AsksBeforeAnotherAddressDiscardsAPolledHistory) {
    QTcpServer other;
    ASSERT_TRUE(other.listen(QHostAddress::LocalHost));
    seeRebalance();
    m_window.connectTo(addressOf(other));
    ASSERT_EQ(m_guard.nextStep(), u"1 rebalance cannot be rebuilt from __consumer_offsets.");
    EXPECT_TRUE(hasHistory());
    EXPECT_EQ(m_window.settings().bootstrap, addressOf(m_broker));
    m_guard.findChildren<QPushButton*>().constFirst()->click();
    EXPECT_FALSE(hasHistory());
    EXPECT_EQ(m_window.settings().bootstrap, addressOf(other));
}

TEST_F(WindowOnACluster, AsksWhenTheSameAddressLeadsToAnotherCluster) {
    seeRebalance();
    connectToCluster("first");
    EXPECT_TRUE(m_guard.isHidden());
    connectToCluster("second");
    EXPECT_FALSE(m_guard.isHidden());
    EXPECT_TRUE(hasHistory());
    EXPECT_EQ(m_session.state(), ClusterState::Disconnected);
}

TEST(IrreplaceableRebalances, AreThoseThatTheRecordsDoNotSupply) {
    InvestigationSnapshot snapshot = snapshotWithRebalanceAt(10);
    snapshot.cluster.commitsSinceMs = 0;
    EXPECT_EQ(countIrreplaceableRebalances(snapshot, {.nowMs = 20}), 0U);
    EXPECT_EQ(countIrreplaceableRebalances(snapshot, {.nowMs = 4'000'000}), 1U);
    EXPECT_EQ(countIrreplaceableRebalances(snapshot, {.nowMs = 20, .isClusterGone = true}), 1U);
    EXPECT_EQ(countIrreplaceableRebalances(snapshot, {.nowMs = 20, .savedUntilMs = 15, .isClusterGone = true}), 0U);
}

TEST(IrreplaceableRebalances, IncludeOnlyTheGroupsThatUsedTheProxy) {
    InvestigationSnapshot snapshot = snapshotWithRebalanceAt(10);
    snapshot.cluster.commitsSinceMs = 0;
    auto proxied = std::make_shared<TimelineSnapshot>(*snapshot.timelines[0]);
    proxied->rebalances.change(0).triggers.emplace_back().evidence.source = EventSource::Exchange;
    snapshot.timelines.push_back(proxied);
    EXPECT_EQ(countIrreplaceableRebalances(snapshot, {.nowMs = 20}), 1U);
}

TEST(RestoredWindow, FitsASmallerScreen) {
    QWidget window;
    window.setGeometry(300, 200, 5000, 3000);
    fitToScreen(window);
    EXPECT_TRUE(window.screen()->availableGeometry().contains(window.geometry()));
}

}  // namespace

}  // namespace brokerscope
