#include "tests/unit/ui/pages/groups/story_feed.h"
#include "ui/charts/line_chart.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/parts/finding_links.h"

#include <QScrollBar>
#include <QTabBar>
#include <QTest>
#include <QTreeView>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(GroupNow, EachMemberGetsItsPartOfASharedBatchOfCommits) {
    stories::GroupStory story(GroupType::Consumer);
    story.at(stories::kZero).group("Stable", 1, 1).member(stories::has("A", 1, {0})).member(stories::has("B", 1, {1}));
    OffsetsCommitted commit;
    commit.partitions = stories::orders({0, 1});
    story.at(stories::kZero + 5000).say(commit);
    const GroupNow now(stories::timelineOf(story.events()).snapshot(), {}, true);
    EXPECT_NE(now.lastCommit(MemberIndex{0}), nullptr);
    EXPECT_NE(now.lastCommit(MemberIndex{1}), nullptr);
    EXPECT_EQ(now.ofRow({LaneKind::Member, 1}, stories::kZero + 7000).texts.value(0), u"orders 1");
}

// Twelve of its 2,000 partitions have had an owner. Partition 1500 is stuck.
class StuckGroup : public ::testing::Test {
protected:
    static constexpr int kStuck = 1500;

    void SetUp() override {
        m_page.resize(1290, 676);
        m_page.show();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&m_page));
        m_page.setFeed(&m_feed);
        m_feed.list({stories::listingOf("app", GroupType::Consumer, "Stable", 3)});
        m_feed.tell("app", stories::paymentsStory());
        std::vector<PartitionLag> partitions;
        LagStatus status{.worst = LagState::Stuck, .ageMs = 360'000};
        for (int partition = 0; partition < 2000; ++partition) {
            partitions.push_back({"orders", partition, 7, 9, 9, 2, {}});
            status.partitions.push_back({LagState::Ok});
        }
        status.partitions[kStuck] = {.state = LagState::Stuck,
                                     .hasUnread = true,
                                     .unreadOffset = 7,
                                     .ageMs = 360'000,
                                     .oddity = "is not valid JSON"};
        Finding finding;
        finding.code = "CONSUMER_STUCK";
        finding.subject = {.group = "app", .topic = "orders"};
        finding.title = "Consumer stuck";
        finding.advice = "Check the log.";
        finding.timeMs = m_feed.now;
        finding.blockingRecords = {{"orders", kStuck, 7}};
        m_feed.next.findings = std::make_shared<const std::vector<Finding>>(1, finding);
        m_feed.lag({"app",
                    m_feed.now,
                    4000,
                    std::make_shared<const std::vector<PartitionLag>>(partitions),
                    {},
                    std::make_shared<const LagStatus>(status)});
        QCoreApplication::sendPostedEvents();
    }
    void TearDown() override { m_page.setFeed(nullptr); }

    stories::StoryFeed m_feed;
    GroupsPage m_page{SchemaRegistry::embedded()};
    TimelineView& m_view = m_page.timeline();
};

TEST_F(StuckGroup, ItsPartitionKeepsARowAndEverythingIsInView) {
    const LaneRow first{LaneKind::Partition, m_view.rows().partitions().front()};
    EXPECT_EQ(m_view.shown()->lanes.partitions[first.index].partition, kStuck);
    EXPECT_GE(m_view.rowRect(first).height(), 12);
    EXPECT_EQ(m_view.verticalScrollBar()->maximum(), 0);
    const LaneStatus status = m_view.statuses()->ofRow(first, m_feed.now);
    EXPECT_EQ((status.lag + u'|' + status.age + u'|' + status.texts.value(0)).toStdString(), "2|6 min|stuck");
    EXPECT_EQ(m_view.statuses()->ofPartitions(std::span(m_view.rows().partitions()).subspan(1)).texts.value(0),
              u"1\u202f999 ok");
    EXPECT_EQ(m_page.list().currentIndex().parent().data().toString(), u"Now");
}

TEST_F(StuckGroup, ABandWithAPartitionOfUnknownLagHasALowerBound) {
    const std::vector<PartitionLag> partitions{{"orders", 0, 7, 9, 9, 2, {}},
                                               {"orders", 1, 7, -1, -1, std::nullopt, "LEADER_NOT_AVAILABLE"}};
    const LagStatus status{.partitions = {{LagState::Ok}, {LagState::Unknown}}};
    m_feed.lag({"app", m_feed.now + 1, 2, std::make_shared<const std::vector<PartitionLag>>(partitions), "partial",
                std::make_shared<const LagStatus>(status)});
    QCoreApplication::sendPostedEvents();
    EXPECT_EQ(m_view.statuses()->ofPartitions(m_view.rows().partitions()).lag, u"≥ 2");
    EXPECT_EQ(m_page.lag().valueText(), u"≥ 2");
}

TEST_F(StuckGroup, DetailsHaveTheAdviceAndTheRecordAsPlainText) {
    m_page.details().setPreview({.place = {"orders", kStuck, 7}, .key = "k", .value = "<b>502</b>"});
    for (const char* text :
         {"orders-1500: stuck", "Check the log.", "partition 1500: offset 7", "<b>502</b>", "It is not valid JSON."}) {
        EXPECT_THAT(m_page.details().plainText().toStdString(), ::testing::HasSubstr(text));
    }
    m_view.selectRow({LaneKind::Member, 0});
    EXPECT_THAT(m_page.details().plainText().toStdString(), ::testing::StartsWith("c-1 on host4"));
}

TEST_F(StuckGroup, EnterTwiceOpensTheRecord) {
    std::vector<TopicRecordPlace> opened;
    QObject::connect(&m_page.details(), &GroupDetails::recordWanted, &m_page,
                     [&opened](const auto& record) { opened.push_back(record); });
    QTest::keyClick(&m_page.list(), Qt::Key_Return);
    QTest::keyClick(m_page.focusWidget(), Qt::Key_Return);
    EXPECT_EQ(opened, (std::vector<TopicRecordPlace>{{"orders", kStuck, 7}}));
}

TEST_F(StuckGroup, OfSeveralRecordsEnterLeadsToTheWorst) {
    Finding finding = m_page.details().finding();
    finding.blockingRecords.insert(finding.blockingRecords.begin(), {"orders", 0, 7});
    m_feed.next.findings = std::make_shared<const std::vector<Finding>>(1, finding);
    m_feed.publish();
    QTest::keyClick(&m_page.list(), Qt::Key_Return);
    int opened = -1;
    QObject::connect(&m_page.details(), &GroupDetails::recordWanted, &m_page,
                     [&opened](const auto& record) { opened = record.partition; });
    QTest::keyClick(&m_view, Qt::Key_Return);
    EXPECT_EQ(opened, kStuck);
}

TEST_F(StuckGroup, AnOldReadingIsMarkedAndAGapRemovesTheVerdicts) {
    const LaneRow heading{LaneKind::PartitionsHeading, 0};
    EXPECT_EQ(m_view.statuses()->ofRow(heading, m_feed.now + 60'000).texts.value(0), u"1 min old");
    m_view.selectRow({LaneKind::Partition, m_view.rows().partitions().front()});
    m_feed.next.findings = std::make_shared<const std::vector<Finding>>();
    m_feed.lag({"app", m_feed.now + 1, -1, nullptr, "Watching is stopped."});
    EXPECT_EQ(m_view.statuses()->ofRow(heading, m_feed.now).texts.value(0), u"Lag unknown");
    EXPECT_FALSE(m_view.selection().row);
    EXPECT_EQ(m_page.list().currentIndex().parent().data().toString(), u"Earlier");
    ASSERT_EQ(m_view.statuses()->problemsOf(heading).size(), 1U);
    EXPECT_LE(m_view.statuses()->problemsOf(heading)[0].toMs, m_feed.now) << "what was observed stays, and no more";
}

TEST_F(StuckGroup, NoTabMovesTheTabsOrTheTimeline) {
    auto& tabs = *m_page.tables().findChild<QTabBar*>();
    ASSERT_EQ(tabs.tabText(0), u"Events");
    const QPoint place = tabs.mapToGlobal(QPoint());
    for (int tab = 0; tab < tabs.count(); ++tab) {
        tabs.setCurrentIndex(tab);
        QCoreApplication::sendPostedEvents();
        EXPECT_EQ(tabs.mapToGlobal(QPoint()), place) << tab;
    }
}

}  // namespace
}  // namespace brokerscope
