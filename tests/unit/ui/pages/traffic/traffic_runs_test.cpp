#include "core/exchange/connection/exchange_summarizer.h"
#include "tests/unit/ui/models/reading.h"
#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/pages/traffic/client_chips.h"
#include "ui/pages/traffic/filter_chip.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_selection.h"

#include <QAbstractItemModelTester>
#include <QTableView>
#include <QTest>

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;

class TrafficRunsTest : public ::testing::Test {
protected:
    static constexpr std::size_t kStored = 600;

    void SetUp() override {
        m_page.resize(1280, 680);
        m_page.show();
    }

    // Metadata v0 for all topics. An empty client ID stands for a request of Compose that carries the ID "a".
    void add(std::string_view clientId, std::int64_t sentMs, bool fails = false) {
        Exchange exchange = fails ? testing::closedMetadata() : testing::answeredMetadata();
        const std::string_view id = clientId.empty() ? "a" : clientId;
        ByteBuffer frame = *fromHex("00000000 0003 0000 00000007 0000");
        frame.back() = static_cast<std::uint8_t>(id.size());
        frame.insert(frame.end(), id.begin(), id.end());
        frame.resize(frame.size() + 4);
        frame[3] = static_cast<std::uint8_t>(frame.size() - 4);
        exchange.request = std::make_shared<const ByteBuffer>(std::move(frame));
        exchange.times.wallMs = sentMs;
        exchange.token = clientId.empty() ? 1 : 0;
        if (!clientId.empty()) {
            exchange.client = std::make_shared<const Endpoint>(Endpoint{"127.0.0.1", 5000});
        }
        m_store->append(std::move(exchange));
        m_page.takeNew();
    }

    // Dividers as their name with their counts, and exchanges as their frame.
    std::vector<std::string> rows() {
        EXPECT_TRUE(QTest::qWaitFor([this] { return model().waitingCount() == 0; }));
        std::vector<std::string> all;
        for (int row = 0; row < model().rowCount(); ++row) {
            if (const TrafficRun* run = model().runAt(at(row))) {
                all.push_back(
                    fmt::format("{} {}/{}", run->name().toStdString(), run->counts.exchanges, run->counts.errors));
            } else {
                all.push_back(std::to_string(model().frameOf(*model().exchange(at(row)))));
            }
        }
        return all;
    }

    bool hasChips(const std::vector<std::string>& labels) {
        return QTest::qWaitFor([&] {
            std::vector<std::string> shown;
            for (const FilterChip* chip : m_page.clients().chips()) {
                shown.push_back(chip->label().toStdString());
            }
            return shown == labels;
        });
    }

    void click(int row, Qt::KeyboardModifiers keys = {}, int x = 200) {
        QTest::mouseClick(m_page.table().viewport(), Qt::LeftButton, keys,
                          {x, m_page.table().rowViewportPosition(row) + 3});
    }
    QModelIndex at(int row) { return model().index(row, 0); }
    TrafficModel& model() { return m_page.model(); }
    ExchangeStore& store() { return *m_store; }
    TrafficPage& page() { return m_page; }

private:
    std::shared_ptr<ExchangeStore> m_store = std::make_shared<ExchangeStore>(ExchangeStoreLimits{kStored, 10'000'000});
    TrafficPage m_page{testing::reading(), m_store};
};

TEST_F(TrafficRunsTest, aRunWhoseStartIsReportedLateTakesItsExchanges) {
    const QAbstractItemModelTester tester(&model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    add("", 500);
    add("a", 1000, true);
    EXPECT_THAT(rows(), ElementsAre("1", "2"));
    model().startRun(1000);
    EXPECT_THAT(rows(), ElementsAre("Earlier · Compose 1/0", "1", "Run 1 · a 1/1", "2"));
    model().setFolded(at(2), true);
    add("b", 5000);
    model().startRun(4000);
    EXPECT_THAT(rows(), ElementsAre("Earlier · Compose 1/0", "1", "Run 1 · a 1/1", "Run 2 · b 1/0", "3"));
}

TEST_F(TrafficRunsTest, clearFoldsWhatCameBeforeAndTheNextClientUsesItsRun) {
    const QAbstractItemModelTester tester(&model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    model().startRun(1000);
    add("a", 1000, true);
    add("a", 1100);
    model().clear(2000);
    model().clear(2500);
    EXPECT_THAT(rows(), ElementsAre("Run 1 · a 2/1", "Run 2 0/0"));
    add("a", 1900);  // its response came after Clear
    model().startRun(3000);
    add("a", 3000);
    EXPECT_THAT(rows(), ElementsAre("Run 1 · a 3/1", "Run 2 · a 1/0", "4"));
    EXPECT_TRUE(hasChips({"All", "a"})) << "the error is folded";
    EXPECT_EQ(model().shown().size(), 1U);

    click(0, {}, 5);
    EXPECT_THAT(rows(), ElementsAre("Run 1 · a 3/1", "1", "2", "3", "Run 2 · a 1/0", "4"));
    EXPECT_TRUE(hasChips({"All", "a · 1 error"}));
}

TEST_F(TrafficRunsTest, anotherClusterDoesNotCountInTheLastRun) {
    model().endRun(500);
    model().startRun(1000);
    add("a", 1000);
    model().endRun(2000);
    add("", 3000, true);
    EXPECT_THAT(rows(), ElementsAre("Run 1 · a 1/0", "1", "Run 2 · Compose 1/1", "2"));
}

TEST_F(TrafficRunsTest, aMalformedRequestOpensOnItsSideAndIsNeverBackground) {
    add("a", 1000);
    Exchange exchange = testing::closedMetadata();
    exchange.internal = true;
    exchange.times.wallMs = 2000;
    // Metadata v9 for the topic "ab", whose compact length lacks the + 1.
    exchange.apiVersion = 9;
    exchange.request = std::make_shared<const ByteBuffer>(
        *fromHex("00000015 0003 0009 00000007 0001 61 00 02 02 6162 00 01 00 00 00"));
    ExchangeSummarizer(SchemaRegistry::embedded(), {}, {}, nullptr).request(exchange);
    store().append(std::move(exchange));
    page().takeNew();
    ASSERT_THAT(rows(), ElementsAre("1", "2"));
    click(1);
    EXPECT_TRUE(page().exchange().showsRequest());
    click(0);
    EXPECT_FALSE(page().exchange().showsRequest());
}

TEST_F(TrafficRunsTest, evidenceUnfoldsItsRunAndListsAllClients) {
    add("a", 1000);
    model().clear(2000);
    add("b", 3000);
    model().setClients({{.isCompose = false, .clientId = "b"}});
    page().showEvidence(ExchangeId{1});
    EXPECT_THAT(rows(), ElementsAre("Earlier · a 1/0", "1", "Run 1 · b 1/0", "2"));
    EXPECT_EQ(page().table().currentIndex().row(), 1);
}

TEST_F(TrafficRunsTest, aDividerCountsWhatMatchesAndIsLeftOutInAnotherOrder) {
    model().startRun(1000);
    add("a", 1000, true);
    add("a", 1100);
    model().clear(2000);
    add("b", 3000);
    page().setFilterText(QStringLiteral("warning:true"));
    EXPECT_THAT(rows(), ElementsAre("Run 1 · a 1/1", "Run 2 0/0"));
    page().setFilterText({});
    model().sort(TrafficModel::LatencyColumn, Qt::AscendingOrder);
    EXPECT_THAT(rows(), ElementsAre("3"));
    EXPECT_EQ(model().foldedCount(), 2U);
}

TEST_F(TrafficRunsTest, evictedRunsAndTheOldestOfTooManyGo) {
    const std::int64_t count = TrafficRuns::kMaxRuns + 10;
    for (std::int64_t run = 1; run <= count; ++run) {
        model().startRun(run * 10);
        add("a", run * 10);
    }
    EXPECT_EQ(model().shownCount(), kStored);
    EXPECT_EQ(rows().front().substr(0, 7), "Earlier");
    EXPECT_EQ(model().runAt(at(model().rowCount() - 2))->number, count);

    model().clear(count * 10);
    for (std::size_t i = 0; i < 2 * kStored; ++i) {
        add("b", count * 20);
    }
    EXPECT_EQ(model().foldedCount(), 0U);
    EXPECT_EQ(rows().size(), kStored + 1);
}

TEST_F(TrafficRunsTest, composeIsToldApartFromTheClientWhoseIdItCarries) {
    add("", 1000);
    add("a", 1100);
    ASSERT_TRUE(hasChips({"All", "a", "Compose"}));
    EXPECT_EQ(model().index(0, TrafficModel::ClientIdColumn).data().toString(), QStringLiteral("Compose as a"));
    page().clients().chips().at(1)->click();
    EXPECT_THAT(rows(), ElementsAre("2"));
    page().clients().chips().at(2)->click();
    EXPECT_THAT(rows(), ElementsAre("1"));
    page().clients().chips().at(2)->click();
    EXPECT_THAT(rows(), ElementsAre("1", "2"));
}

TEST_F(TrafficRunsTest, ofManyClientsThoseWithErrorsKeepAChip) {
    for (int i = 0; i < 100; ++i) {
        add(fmt::format("client-{}", i), 1000 + i, i == 90);
    }
    ASSERT_TRUE(QTest::qWaitFor([&] {
        const auto chips = page().clients().chips();
        return chips.size() > 2 && chips.at(chips.size() - 2)->label() == u"client-90 · 1 error";
    }));
    const auto chips = page().clients().chips();
    EXPECT_EQ(chips.last()->label(), QStringLiteral("%1 more").arg(102 - chips.size()));
    EXPECT_LE(chips.last()->geometry().right(), page().clients().width());
}

TEST_F(TrafficRunsTest, twoRowsRunsOrClientsAreCompared) {
    model().startRun(1000);
    add("a", 1000);
    model().startRun(2000);
    add("b", 2000);
    for (const auto& [first, second] : {std::pair{1, 3}, {0, 2}}) {
        click(first);
        EXPECT_EQ(page().selection().comparison(), nullptr);
        click(second, Qt::ControlModifier);
        EXPECT_NE(page().selection().comparison(), nullptr);
    }
    click(3);
    EXPECT_EQ(page().exchange().chosen()->id, ExchangeId{2});
    model().setClients({{.isCompose = false, .clientId = "a"}, {.isCompose = false, .clientId = "b"}});
    EXPECT_TRUE(QTest::qWaitFor([&] { return page().selection().comparison() != nullptr; }));
    model().setClients({});
    EXPECT_EQ(page().selection().comparison(), nullptr);
}

TEST_F(TrafficRunsTest, aWideWindowShowsBothSides) {
    add("a", 1000);
    click(0);
    ExchangePane& pane = page().exchange();
    ASSERT_TRUE(QTest::qWaitFor([&] { return pane.inspector().document() != nullptr; }));
    EXPECT_FALSE(pane.showsBoth());
    page().resize(ExchangePane::kMinWindowWidthForBoth, 900);
    ASSERT_TRUE(QTest::qWaitFor([&] { return pane.showsBoth(); }));
    pane.showSide(false);
    const Inspector& response = pane.inspector();
    pane.showSide(true);
    EXPECT_NE(pane.inspector().document(), response.document());
    EXPECT_LT(pane.inspector().x(), response.x());
    pane.inspector().showSecrets(true);
    EXPECT_TRUE(response.showsSecrets());
    page().resize(1280, 680);
    EXPECT_TRUE(QTest::qWaitFor([&] { return !pane.showsBoth(); }));
}

}  // namespace
}  // namespace brokerscope
