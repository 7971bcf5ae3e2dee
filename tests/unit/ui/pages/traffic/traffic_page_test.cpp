#include "ui/pages/traffic/traffic_page.h"

#include "core/base/hex.h"
#include "core/records/masked_batch.h"
#include "core/records/writing/new_record.h"
#include "tests/unit/ui/models/reading.h"
#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/inspector/records_pane.h"
#include "ui/models/message/record_table_model.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/record_search_bar.h"
#include "ui/parts/unknown_results_bar.h"
#include "ui/style/palette.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/tables/list_placeholder.h"

#include <QPushButton>
#include <QTableView>
#include <QTest>

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class TrafficPageTest : public ::testing::Test {
protected:
    static constexpr std::size_t kKept = 4;

    void SetUp() override {
        page.resize(1200, 700);
        page.show();
    }
    void add(std::uint32_t connection, std::int64_t sentMs, std::int64_t answeredMs) {
        constexpr std::int64_t kNs = 1'000'000;
        Exchange exchange = testing::answeredMetadata();
        exchange.connection = ConnectionId{connection};
        exchange.times = {1'000, (sentMs - 1) * kNs, sentMs * kNs, sentMs * kNs, answeredMs * kNs, answeredMs * kNs};
        store->append(exchange);
        page.takeNew();
    }
    int lineWidthAt(int row) const {
        const QImage image = page.table().viewport()->grab().toImage();
        int width = 0;
        while (image.pixel(width, page.table().rowViewportPosition(row) + 3) ==
               Palette::of(page.palette()).accent.rgb()) {
            ++width;
        }
        return width;
    }

    std::shared_ptr<ExchangeStore> store = std::make_shared<ExchangeStore>(ExchangeStoreLimits{kKept, 1'000'000});
    TrafficPage page{testing::reading(), store};
};

TEST_F(TrafficPageTest, aLineJoinsAConnectionAndIsWideBetweenARequestAndItsAnswer) {
    add(1, 10, 20);
    add(1, 30, 50);
    add(2, 35, 55);
    add(1, 40, 60);
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.model().rowCount() == 4; }));
    page.table().selectRow(1);
    EXPECT_EQ(lineWidthAt(0), 1);
    EXPECT_EQ(lineWidthAt(1), 4);
    EXPECT_EQ(lineWidthAt(2), 0) << "another connection";
    EXPECT_EQ(lineWidthAt(3), 4) << "sent before the answer came";
    EXPECT_EQ(page.model().index(1, TrafficModel::LatencyColumn).data(Qt::ToolTipRole).toString().toStdString(),
              "queue 1.0, send 0.0, wait 20.0, receive 0.0");
}

TEST_F(TrafficPageTest, nothingIsSaidToPassNotBeforeAllWereLookedAt) {
    add(1, 10, 20);
    page.setFilterText(QStringLiteral("response.brokers[].nodeId:77"));
    const auto* placeholder = page.table().findChild<ListPlaceholder*>();
    ASSERT_GT(page.model().waitingCount(), 0U);
    EXPECT_THAT(placeholder->text().toStdString(), ::testing::StartsWith("Filtering"));
    EXPECT_TRUE(QTest::qWaitFor([&] { return placeholder->text() == u"No match in 1 exchange"; }));
}

TEST_F(TrafficPageTest, timesOfAFilterAreLocal) {
    const ZoneOffset zone = trafficVocabulary(SchemaRegistry::embedded()).zone;
    ASSERT_TRUE(zone);
    constexpr std::int64_t kSomeTimeMs = 1'790'000'000'000;
    EXPECT_EQ(zone(kSomeTimeMs), QDateTime::fromMSecsSinceEpoch(kSomeTimeMs).offsetFromUtc() * 1000);
}

// Produce v3 for t-0, with a compressed batch of the values apple and plum.
Exchange producedFruit(bool isStored) {
    std::vector<NewRecord> records(2);
    records[0].value = fromHex("6170706c65").value();
    records[1].value = fromHex("706c756d").value();
    ByteBuffer batch = batchOfRecords(records, CompressionType::Gzip);
    if (!isStored) {
        maskRecordSet(batch);
    }
    const std::string message = fmt::format("0000 0003 00000001 ffff ffff 0000 00000000 00000001 0001 74 00000001 "
                                            "00000000 {:08x} {}",
                                            batch.size(), toHex(batch));
    Exchange exchange;
    exchange.apiKey = 0;
    exchange.apiVersion = 3;
    exchange.noResponseByDesign = true;
    exchange.request = std::make_shared<const ByteBuffer>(
        fromHex(fmt::format("{:08x} {}", fromHex(message)->size(), message)).value());
    return exchange;
}

TEST_F(TrafficPageTest, aWordIsFoundInRecordsOnRequestAndOpensOnItsRecord) {
    store->append(producedFruit(true));
    store->append(producedFruit(false));
    page.takeNew();
    page.setFilterText(QStringLiteral("api : Produce plum"));
    const RecordSearchBar& bar = *page.findChild<RecordSearchBar*>();
    ASSERT_TRUE(QTest::qWaitFor([&] { return bar.isVisible(); }));
    bar.findChild<QPushButton*>()->click();
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.model().shownCount() == 1 && page.model().waitingCount() == 0; }));
    const auto* unknown = page.findChild<UnknownResultsBar*>();
    EXPECT_EQ(unknown->cause().toStdString(),
              "1 exchange could not be evaluated (frame 2: its records are not stored).");
    page.choose(ExchangeId{1});
    EXPECT_TRUE(QTest::qWaitFor([&] {
        const RecordsPane& pane = page.exchange().inspector().recordsPane();
        const RecordList::Row* row = pane.model().row(pane.table().currentIndex());
        return pane.isVisible() && row != nullptr && row->record == 1;
    }));
    EXPECT_TRUE(page.exchange().showsRequest());
    EXPECT_EQ(page.exchange().inspector().recordsPane().model().columns().front().title, u"Offset in batch");
    unknown->findChild<QPushButton*>()->click();
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.model().indexOf(ExchangeId{2}).isValid(); }));
    EXPECT_EQ(page.model().shownCount(), 1U);
    EXPECT_FALSE(unknown->isVisible());
}

TEST_F(TrafficPageTest, anExchangeThatIsNotListedYetIsSelectedWhenItsRowAppears) {
    add(1, 10, 20);
    page.table().selectRow(0);
    store->append(testing::answeredMetadata());
    page.choose(ExchangeId{2});
    EXPECT_EQ(page.exchange().chosenAsShown()->id, ExchangeId{2});
    EXPECT_FALSE(page.table().currentIndex().isValid());
    page.takeNew();
    ASSERT_TRUE(page.table().currentIndex().isValid());
    EXPECT_EQ(page.model().exchange(page.table().currentIndex())->id, ExchangeId{2});
}

TEST_F(TrafficPageTest, whatWasDroppedIsCounted) {
    for (std::size_t i = 0; i < kKept + 2; ++i) {
        add(1, 10, 20);
    }
    EXPECT_TRUE(QTest::qWaitFor([&] {
        return std::ranges::any_of(page.findChildren<ElidedLabel*>(), [](const ElidedLabel* label) {
            return label->text() == u"4 exchanges · oldest 2 dropped";
        });
    }));
}

}  // namespace
}  // namespace brokerscope
