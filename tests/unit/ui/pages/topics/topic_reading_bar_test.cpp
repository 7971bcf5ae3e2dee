#include "ui/pages/topics/topic_reading_bar.h"

#include "ui/pages/topics/models/topic_list_model.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/style/application_style.h"

#include <QAction>
#include <QApplication>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class TopicReadingBarTest : public ::testing::Test {
protected:
    TopicReadingBarTest() { applyStyle(*qApp, Theme::Light); }

    TopicReadingBar bar;
};

// A file has no end at which records come.
TEST_F(TopicReadingBarTest, TheEndIsNotChosenForFiles) {
    ListedTopic topic;
    topic.name = QStringLiteral("orders");
    topic.partitions = 1;
    bar.setTopic(&topic);
    bar.setStart({std::nullopt, FetchFrom::End, 0, false});
    ASSERT_TRUE(bar.start());
    EXPECT_EQ(bar.start()->from, FetchFrom::End);
    topic.segments.push_back({0, "/logs/orders-0/0.log", 100, 0, false});
    bar.setTopic(&topic);
    ASSERT_TRUE(bar.start());
    EXPECT_EQ(bar.start()->from, FetchFrom::Beginning);
}

TEST_F(TopicReadingBarTest, AStartTimeInSecondsIsRefused) {
    constexpr std::int64_t kSeconds = 1'798'624'800;
    bar.setStart({std::nullopt, FetchFrom::Timestamp, kSeconds, false});
    EXPECT_EQ(bar.start().value_or(ReadingStart()).value, kSeconds) << "a time in 1970 is shown as a date";
    bar.findChild<QLineEdit*>()->setText(QString::number(kSeconds));
    EXPECT_FALSE(bar.start());
    EXPECT_THAT(bar.problem().toStdString(), ::testing::HasSubstr("If it is in seconds, write 1798624800000"));
}

TEST_F(TopicReadingBarTest, AnExportCanBeCancelledWhileItIsWritten) {
    EXPECT_FALSE(bar.cancelExport().isEnabled());
    bar.showExporting(true);
    const QSignalSpy cancelled(&bar, &TopicReadingBar::exportCancelWanted);
    bar.cancelExport().trigger();
    EXPECT_EQ(cancelled.size(), 1);
    bar.showExporting(false);
    bar.cancelExport().trigger();
    EXPECT_EQ(cancelled.size(), 1);
}

TEST_F(TopicReadingBarTest, FollowStartsAtOnceWithTheNewestRecords) {
    const ListedTopic topic{QStringLiteral("orders"), 1};
    bar.setTopic(&topic);
    bar.setStart({});
    const QSignalSpy started(&bar, &TopicReadingBar::readWanted);
    const QSignalSpy stopped(&bar, &TopicReadingBar::cancelWanted);
    bar.follow().click();
    EXPECT_EQ(started.size(), 1);
    EXPECT_TRUE(bar.start()->follow);
    EXPECT_EQ(bar.start()->from, FetchFrom::BeforeEnd);
    bar.follow().click();
    EXPECT_EQ(stopped.size(), 1);
}

TEST_F(TopicReadingBarTest, AnEndBeforeTheStartIsRefused) {
    bar.setStart({std::nullopt, FetchFrom::Offset, 7, false, {ReadingEnd::Kind::Offset, 9}});
    EXPECT_EQ(bar.start().value_or(ReadingStart()).until.offset(), 9);
    bar.setStart({std::nullopt, FetchFrom::Offset, 7, false, {ReadingEnd::Kind::Offset, 6}});
    EXPECT_FALSE(bar.start());
    EXPECT_EQ(bar.problem().toStdString(), "The end is before the start.");
}

TEST_F(TopicReadingBarTest, TheLatestRecordsAreReadFromTheOldestAndNotFollowed) {
    const ListedTopic topic{QStringLiteral("orders"), 1};
    bar.setTopic(&topic);
    bar.follow().click();
    for (QMenu* menu : bar.findChildren<QMenu*>()) {
        Q_EMIT menu->aboutToShow();
    }
    for (QAction* action : bar.findChildren<QAction*>()) {
        if (action->text() == u"Latest record of each key") {
            action->trigger();
        }
    }
    const ReadingStart latest = bar.start().value_or(ReadingStart());
    EXPECT_TRUE(latest.isLatest && !latest.follow && latest.from == FetchFrom::Beginning);
    bar.follow().click();
    const ReadingStart followed = bar.start().value_or(ReadingStart());
    EXPECT_TRUE(!followed.isLatest && followed.follow && followed.from == FetchFrom::BeforeEnd);
}

TEST(TopicWords, CountsSayHowMuchOfTheLogWasRead) {
    TopicReadingStatus status;
    status.records = status.done = status.wanted = 500;
    status.isOver = true;
    status.partitionsWanted = 2;  // the other one is empty
    status.partitions.resize(1);
    status.partitions[0].logStartOffset = 3;
    status.partitions[0].highWatermark = 903;
    EXPECT_EQ(progressText(status, {{}, FetchFrom::BeforeEnd}).toStdString(), "newest 500 of 900 offsets");
    EXPECT_EQ(progressText(status, {0}).toStdString(), "500 records in partition 0");
    EXPECT_EQ(boundsText(QStringLiteral("t"), status, 0).toStdString(), "t-0 · log start 3 · high watermark 903");
    status.isCancelled = true;
    status.records = 200;
    EXPECT_TRUE(isPartialReading(status, {})) << "all was fetched, but not all was listed";
}

}  // namespace
}  // namespace brokerscope
