#include "ui/pages/compose/history/history_panel.h"

#include "core/exchange/exchange_annotation.h"
#include "tests/support/full_disk.h"
#include "tests/support/temporary_path.h"
#include "tests/unit/ui/models/reading.h"
#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/history/history_model.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/parts/filter_field.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/list_placeholder.h"

#include <QAbstractItemModelTester>
#include <QDateTime>
#include <QListView>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QThreadPool>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class HistoryPanelTest : public ::testing::Test {
protected:
    HistoryPanelTest() { makeHistory(); }
    ~HistoryPanelTest() override {
        panel.reset();
        history.reset();
        QThreadPool::globalInstance()->waitForDone();
        std::filesystem::remove_all(folder);
    }

    void makeHistory() {
        panel.reset();
        history = std::make_unique<RequestHistory>(testing::reading(), store);
        panel = std::make_unique<HistoryPanel>(testing::reading(), *history);
        history->open(QString::fromStdString((folder / "new" / "history.bsrec").string()));
        EXPECT_TRUE(QTest::qWaitFor([&] { return history->file() != nullptr; })) << history->problem().toStdString();
    }
    void send(Exchange exchange, bool isInternal = false) {
        exchange.internal = isInternal;
        exchange.times.wallMs = QDateTime::currentMSecsSinceEpoch();
        store->append(std::move(exchange));
        history->takeNew();
    }
    bool waitForRows(int rows) {
        return QTest::qWaitFor([&] { return panel->model().rowCount() == rows && !panel->isSearching(); });
    }
    QString textAt(int row, int role = Qt::DisplayRole) const {
        return panel->model().index(row).data(role).toString();
    }

    std::filesystem::path folder = temporaryPath("history-panel");
    std::shared_ptr<ExchangeStore> store = std::make_shared<ExchangeStore>();
    std::unique_ptr<RequestHistory> history;
    std::unique_ptr<HistoryPanel> panel;
};

TEST_F(HistoryPanelTest, WhatIsSentComesAtTheTopAndOutlivesTheProgram) {
    QAbstractItemModelTester tester(&panel->model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    send(testing::heartbeat());
    send(testing::closedMetadata());
    send(testing::answeredMetadata(), true);
    ASSERT_TRUE(waitForRows(2)) << "what the program sends for itself is not kept";
    EXPECT_EQ(textAt(0), QStringLiteral("Metadata v12"));
    EXPECT_EQ(textAt(0, HistoryModel::OutcomeRole), QStringLiteral("CONNECTION_CLOSED"));
    EXPECT_EQ(textAt(0, HistoryModel::TargetRole), QStringLiteral("broker 1 · kafka-1:9092"));
    EXPECT_EQ(textAt(1), QStringLiteral("Heartbeat v0"));
    EXPECT_TRUE(panel->status().startsWith(QStringLiteral("2 of max %1 requests").arg(grouped(10'000))))
        << panel->status().toStdString();
    // Another run of the program.
    store = std::make_shared<ExchangeStore>();
    makeHistory();
    ASSERT_TRUE(waitForRows(2));
    EXPECT_EQ(textAt(1), QStringLiteral("Heartbeat v0"));
}

#ifndef _WIN32
TEST_F(HistoryPanelTest, TheFirstReasonOfALossStaysAfterTheDiskIsFreed) {
    std::optional<testing::FullDisk> full(history->file()->status().fileBytes);
    send(testing::heartbeat());
    const bool isReported = QTest::qWaitFor([&] { return !history->problem().isEmpty(); });
    full.reset();
    ASSERT_TRUE(isReported);
    const std::string expected =
        "1 request was not saved: cannot write " + history->file()->path() + ": File too large";
    EXPECT_EQ(history->problem().toStdString(), expected);
    send(testing::heartbeat());
    ASSERT_TRUE(waitForRows(1));
    EXPECT_EQ(history->problem().toStdString(), expected);
}
#endif

TEST_F(HistoryPanelTest, AnEmptyListSaysWhy) {
    const auto* placeholder = panel->findChild<ListPlaceholder*>();
    EXPECT_TRUE(QTest::qWaitFor(
        [&] { return placeholder->text().startsWith(u"Sent requests and their responses appear here"); }));
    send(testing::heartbeat());
    ASSERT_TRUE(waitForRows(1));
    panel->setFilterText(QStringLiteral("api:Fetch"));
    EXPECT_EQ(placeholder->text(), QString()) << "it has not looked yet";
    ASSERT_TRUE(waitForRows(0));
    EXPECT_EQ(placeholder->text().toStdString(), "No match in 1 request");
}

TEST_F(HistoryPanelTest, AFilterFindsWhatItAsksFor) {
    send(testing::heartbeat());
    send(testing::closedMetadata());
    ASSERT_TRUE(waitForRows(2));
    panel->setFilterText(QStringLiteral("request.groupId:billing"));
    ASSERT_TRUE(waitForRows(1));
    EXPECT_EQ(textAt(0), QStringLiteral("Heartbeat v0"));
    EXPECT_EQ(panel->status(), QStringLiteral("1 of 2 requests"));
    send(testing::heartbeat());
    EXPECT_TRUE(waitForRows(2)) << "what comes later is looked at as well";
    panel->setFilterText(QStringLiteral("api:Heartbeat and ("));
    EXPECT_FALSE(panel->filter().problem().isEmpty());
    EXPECT_EQ(panel->status(), u"Invalid filter");
    panel->setFilterText({});
    EXPECT_TRUE(waitForRows(3));
}

TEST_F(HistoryPanelTest, WhatComesIntoAFullHistoryIsLookedAtAsWell) {
    send(testing::heartbeat());
    send(testing::closedMetadata());
    ASSERT_TRUE(waitForRows(2));
    panel->setFilterText(QStringLiteral("api:Heartbeat"));
    ASSERT_TRUE(waitForRows(1));
    const HistoryId before = panel->model().idAt(panel->model().index(0));
    ASSERT_TRUE(history->file()->remove({before}));  // as a full history does, without the panel being notified
    send(testing::heartbeat());
    EXPECT_TRUE(QTest::qWaitFor([&] {
        return panel->model().rowCount() == 1 && panel->model().idAt(panel->model().index(0)) != before;
    })) << "one went for the one that came";
}

TEST_F(HistoryPanelTest, AChosenRequestIsReadFromTheFile) {
    send(testing::heartbeat());
    ASSERT_TRUE(waitForRows(1));
    std::shared_ptr<const Exchange> opened;
    QObject::connect(panel.get(), &HistoryPanel::exchangeWanted,
                     [&opened](const std::shared_ptr<const Exchange>& exchange, bool) { opened = exchange; });
    panel->list().setCurrentIndex(panel->model().index(0));
    panel->openChosen();
    ASSERT_TRUE(QTest::qWaitFor([&] { return opened != nullptr; }));
    EXPECT_EQ(*opened->request, *testing::heartbeat().request);
    EXPECT_EQ(*opened->response, *testing::heartbeat().response);
}

TEST_F(HistoryPanelTest, RemovingAndClearingTakeThemOutOfTheFile) {
    for (int i = 0; i < 3; ++i) {
        send(testing::heartbeat());
    }
    ASSERT_TRUE(waitForRows(3));
    panel->list().setCurrentIndex(panel->model().index(1));
    panel->removeChosen();
    panel->removeAll();
    EXPECT_EQ(panel->model().rowCount(), 0);
    EXPECT_EQ(panel->messages().cause(), QStringLiteral("3 requests removed."));
    ASSERT_TRUE(MessageBar::undoAround(&panel->list()));
    EXPECT_EQ(panel->model().rowCount(), 2);
    EXPECT_EQ(history->file()->status().count, 3u);
    panel->messages().clear();
    EXPECT_FALSE(MessageBar::undoAround(&panel->list()));
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel->model().keptCount() == 2; }));
    EXPECT_EQ(panel->model().rowCount(), 2);
    panel->removeAll();
    panel.reset();
    EXPECT_EQ(history->file()->status().count, 0u);
}

TEST_F(HistoryPanelTest, ASeriesIsOneRowWhoseVersionsCanBeReachedFilteredAndRemoved) {
    const QAbstractItemModelTester tester(&panel->model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    const auto sendVersion = [this](Exchange exchange, std::int16_t version, std::uint64_t series) {
        exchange.apiVersion = version;
        exchange.annotation =
            std::make_shared<const ExchangeAnnotation>(ExchangeAnnotation{.target = {}, .series = series});
        send(std::move(exchange));
    };
    sendVersion(testing::closedMetadata(), 0, 7);
    send(testing::heartbeat());
    sendVersion(testing::closedMetadata(), 1, 7);
    sendVersion(testing::closedMetadata(), 2, 7);
    sendVersion(testing::closedMetadata(), 0, 8);
    sendVersion(testing::closedMetadata(), 1, 8);
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel->model().keptCount() == 6; }));
    ASSERT_EQ(panel->model().rowCount(), 3);
    EXPECT_EQ(textAt(2), u"▸ Metadata v0–2");
    EXPECT_EQ(textAt(2, HistoryModel::OutcomeRole), u"3 of 3 failed");

    panel->list().setCurrentIndex(panel->model().index(2));
    QTest::keyClick(&panel->list(), Qt::Key_Right);
    ASSERT_EQ(panel->model().rowCount(), 6);
    EXPECT_EQ(textAt(3), u"Metadata v2");
    panel->list().setCurrentIndex(panel->model().index(5));
    panel->removeChosen();
    EXPECT_EQ(textAt(1), u"▾ Metadata v1–2");

    panel->setFilterText(QStringLiteral("version:2"));
    ASSERT_TRUE(waitForRows(1));
    EXPECT_EQ(textAt(0), u"Metadata v2");
    panel->setFilterText({});
    panel->list().setCurrentIndex(panel->model().index(0));
    panel->removeChosen();
    EXPECT_EQ(panel->model().listedCount(), 3U);
}

TEST_F(HistoryPanelTest, TopicNamesOutliveTheirCluster) {
    // Fetch v13 of partition 0 of the topic whose id is sixteen times 07, without a response.
    const auto fetchOf = [](const char* topic) {
        Exchange exchange = testing::closedMetadata();
        exchange.apiKey = 1;
        exchange.apiVersion = 13;
        exchange.request = std::make_shared<const ByteBuffer>(
            *fromHex("0000005b 0001 000d 00000007 0000 00 ffffffff 00000000 00000000 00000400 00 00000000 ffffffff"
                     "02 07070707070707070707070707070707"
                     "02 00000000 ffffffff 0000000000000000 ffffffff ffffffffffffffff 00000400 00 00 01 01 00"));
        const auto names = std::make_shared<TopicNames>();
        names->learn(Uuid::fromBytes(ByteBuffer(sizeof(Uuid), 7)), topic);
        exchange.topicNames = names;
        return exchange;
    };
    send(fetchOf("orders"));
    send(fetchOf("invoices"));  // another cluster has the same id
    ASSERT_TRUE(waitForRows(2));
    store = std::make_shared<ExchangeStore>();
    makeHistory();
    panel->setFilterText(QStringLiteral("topic:orders"));
    ASSERT_TRUE(waitForRows(1));
    EXPECT_TRUE(QTest::qWaitFor([&] { return textAt(0, HistoryModel::InfoRole).contains(u"orders-0"); }));
}

TEST_F(HistoryPanelTest, AHistoryThatCannotBeOpenedIsReported) {
    RequestHistory second(testing::reading(), store);
    HistoryPanel shown(testing::reading(), second);
    second.open(history->path() + QStringLiteral("/below-a-file"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return !second.problem().isEmpty(); }));
    EXPECT_EQ(shown.messages().cause(), second.problem());
    EXPECT_EQ(shown.status(), QStringLiteral("History is not being saved."));
}

}  // namespace
}  // namespace brokerscope
