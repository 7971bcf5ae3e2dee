#include "ui/pages/traffic/traffic_sources.h"

#include "tests/support/file_feed.h"
#include "tests/unit/ui/models/reading.h"
#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/title_bar.h"

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>
#include <QThreadPool>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr const char* kCapture = BROKERSCOPE_SOURCE_DIR "/tests/unit/core/capture/kcat.pcap";

class TrafficSourcesTest : public ::testing::Test {
protected:
    TrafficSourcesTest() { live->append(testing::answeredMetadata()); }
    ~TrafficSourcesTest() override { QThreadPool::globalInstance()->waitForDone(); }

    std::shared_ptr<ExchangeStore> live = std::make_shared<ExchangeStore>();
    std::unique_ptr<testing::FileFeed> capture =
        std::make_unique<testing::FileFeed>(std::vector<std::string>{kCapture});
};

TEST_F(TrafficSourcesTest, ACaptureIsASourceOfItsOwnUntilItIsClosed) {
    TrafficSources sources(live);
    QSignalSpy chosen(&sources, &TrafficSources::chosen);
    EXPECT_TRUE(sources.isHidden());
    sources.setFeed(capture.get());
    EXPECT_FALSE(sources.isHidden());
    EXPECT_TRUE(sources.isCapture());
    EXPECT_NE(sources.store(), live);
    EXPECT_TRUE(QTest::qWaitFor([&] { return sources.facts().contains(QStringLiteral("40 packets")); }));
    ASSERT_TRUE(QTest::qWaitFor([&] { return !sources.isReading(); }));
    EXPECT_GT(sources.store()->status().kept, 0u);
    // Opened again it is not read again.
    const auto first = sources.store();
    sources.setFeed(nullptr);
    EXPECT_EQ(sources.store(), live);
    sources.setFeed(capture.get());
    EXPECT_EQ(sources.store(), first);
    capture.reset();
    EXPECT_FALSE(sources.isCapture());
    EXPECT_TRUE(sources.isHidden());
    EXPECT_EQ(chosen.count(), 4);
}

TEST_F(TrafficSourcesTest, ACaptureThatCannotBeOpenedIsNamed) {
    TrafficSources sources(live);
    InvestigationFeed gone(testing::reading(), {}, {.files = {.captures = {"/nowhere/gone.pcap"}}});
    sources.setFeed(&gone);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !sources.isReading(); }));
    EXPECT_TRUE(sources.facts().contains(QStringLiteral("gone.pcap")));
}

TEST_F(TrafficSourcesTest, ThePageShowsWhatIsChosenAndComesBack) {
    TrafficPage page(testing::reading(), live);
    QAbstractItemModelTester tester(&page.model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    EXPECT_EQ(page.model().rowCount(), 1);
    page.sources().setFeed(capture.get());
    // What was read is told a little later.
    EXPECT_TRUE(QTest::qWaitFor([&] {
        return !page.sources().isReading() &&
               static_cast<std::uint64_t>(page.model().rowCount()) == page.sources().store()->status().kept;
    }));
    EXPECT_GT(page.model().rowCount(), 1);
    page.sources().setFeed(nullptr);
    ASSERT_EQ(page.model().rowCount(), 1);
    EXPECT_EQ(page.model().index(0, TrafficModel::ApiColumn).data().toString(), QStringLiteral("Metadata"));
}

TEST_F(TrafficSourcesTest, AnotherSourceLeavesNothingOfTheExchangeThatWasChosen) {
    live->append(testing::heartbeat());
    TrafficPage page(testing::reading(), live);
    page.show();
    EXPECT_FALSE(page.exchange().compose().isEnabled());
    const QString emptyText = page.exchange().inspector().findChild<EmptyPage*>()->nextStep();
    const TitleBar& title = page.exchange().inspector().titleBar();
    page.table().setCurrentIndex(page.model().index(1, 0));
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.exchange().inspector().document() != nullptr; }));
    EXPECT_TRUE(page.exchange().compose().isEnabled());
    EXPECT_FALSE(title.heading().isEmpty());
    EXPECT_FALSE(title.status().isEmpty());
    page.sources().setFeed(capture.get());
    EXPECT_FALSE(page.exchange().compose().isEnabled());
    EXPECT_EQ(page.exchange().inspector().document(), nullptr);
    EXPECT_EQ(title.heading(), QString());
    EXPECT_EQ(title.status(), QString());
    EXPECT_EQ(title.facts(), QString());
    EXPECT_EQ(page.exchange().inspector().findChild<EmptyPage*>()->nextStep(), emptyText);
}

}  // namespace
}  // namespace brokerscope
