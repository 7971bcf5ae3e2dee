#include "tests/unit/ui/pages/groups/story_feed.h"
#include "ui/charts/line_chart.h"
#include "ui/models/base/copied_text.h"
#include "ui/pages/groups/all_groups_panel.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/overview/overview_view.h"
#include "ui/pages/groups/timeline/timeline_view.h"

#include <QTest>
#include <QTreeView>

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QSignalSpy>
#include <QTableView>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;

// A member of "payments" times out. "audit" and "billing" are listed, and nothing else is known of them.
class AllGroups : public ::testing::Test {
protected:
    static constexpr std::int64_t kTimeoutMs = stories::kZero + 107'000;

    void SetUp() override {
        m_page.resize(1290, 676);
        m_page.show();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&m_page));
        m_page.setFeed(&m_feed);
        m_feed.list({stories::listingOf("audit", GroupType::Classic, "Empty", 0),
                     stories::listingOf("billing", GroupType::Consumer, "Stable", 9),
                     stories::listingOf("payments", GroupType::Consumer, "Stable", 3)});
        Finding timeout;
        timeout.code = "SESSION_TIMEOUT";
        timeout.subject.group = "payments";
        timeout.timeMs = kTimeoutMs;
        m_feed.next.findings = std::make_shared<const std::vector<Finding>>(1, timeout);
        m_feed.tell("payments", stories::paymentsStory());
        m_feed.finish();
        const QRect first = m_page.list().visualRect(m_page.list().model()->index(0, 0));
        QTest::mouseClick(m_page.list().viewport(), Qt::LeftButton, {}, first.center());
        ASSERT_TRUE(m_view.isVisible());
    }
    void TearDown() override { m_page.setFeed(nullptr); }

    std::vector<std::string> lanes() const {
        std::vector<std::string> groups;
        for (const OverviewView::Lane& lane : m_view.content().lanes) {
            groups.push_back(lane.health.listing.group);
        }
        return groups;
    }

    stories::StoryFeed m_feed{false};
    GroupsPage m_page{SchemaRegistry::embedded()};
    OverviewView& m_view = m_page.allGroups().view();
};

TEST_F(AllGroups, TheWorstComeFirstAndTheFilterApplies) {
    EXPECT_THAT(lanes(), ElementsAre("payments", "billing", "audit"));
    EXPECT_EQ(m_view.content().lanes[1].timeline, nullptr) << "it is drawn as unknown";
    m_page.focusFilter();
    QTest::keyClicks(m_page.focusWidget(), QStringLiteral("bill"));
    EXPECT_TRUE(QTest::qWaitFor([this] { return lanes().size() == 1; }));
    EXPECT_THAT(lanes(), ElementsAre("billing"));
    EXPECT_TRUE(m_page.allGroups().events().events().empty());
}

TEST_F(AllGroups, ItsEventsLeaveOutRoutineRebalances) {
    const std::vector<InvestigationEvent>& events = m_page.allGroups().events().events();
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].group, "payments");
    EXPECT_THAT(events[0].title(), ::testing::EndsWith("app-4"));
}

TEST_F(AllGroups, AClickAndTheKeyboardAskForAGroup) {
    const QSignalSpy opened(&m_page.allGroups(), &AllGroupsPanel::groupOpened);
    const int x = m_view.timeLeft() + m_view.scale().pixelOf(kTimeoutMs + 5'000);
    QTest::mouseClick(m_view.viewport(), Qt::LeftButton, {}, {x, m_view.laneRect(0).center().y()});
    QTest::keyClick(&m_view, Qt::Key_Down);
    QTest::keyClick(&m_view, Qt::Key_Return);
    ASSERT_EQ(opened.count(), 2);
    EXPECT_EQ(opened[0][0].toString(), u"payments");
    EXPECT_EQ(opened[0][1].toLongLong(), stories::kZero + 122'600) << "the end of the pause under the pointer";
    EXPECT_EQ(opened[1][0].toString(), u"billing");
}

TEST_F(AllGroups, ALaneWhosePastIsNotReadHasTheButton) {
    EXPECT_TRUE(m_view.historyButton(0).isEmpty());
    m_feed.next.cluster.history = {.isDeferred = true, .missingBytes = 90'000'000, .partitions = 1};
    m_feed.publish();
    const QSignalSpy wanted(&m_page.sourceBar(), &GroupsSourceBar::allHistoryWanted);
    QTest::mouseClick(m_view.viewport(), Qt::LeftButton, {}, m_view.historyButton(1).center());
    EXPECT_EQ(wanted.count(), 1);
    m_feed.next.cluster.history.wholePartitions = {0};
    m_feed.publish();
    EXPECT_TRUE(m_view.historyButton(1).isEmpty());
}

TEST_F(AllGroups, OneTimeRangeServesBothViewsAndTheirEvents) {
    m_view.showRange(kTimeoutMs + 30'000, kTimeoutMs + 60'000);
    EXPECT_TRUE(m_page.events().events().empty());
    EXPECT_TRUE(m_page.events().omission().isVisible());
    m_page.chooseGroup(QStringLiteral("payments"));
    EXPECT_LE(std::abs(m_page.timeline().scale().toMs() - (kTimeoutMs + 60'000)), 2);
    EXPECT_TRUE(m_page.events().events().empty());
    m_page.timeline().showRange(kTimeoutMs - 5'000, kTimeoutMs + 5'000);
    EXPECT_EQ(m_page.events().events().size(), 1U);
    m_page.chooseAllGroups();
    EXPECT_LE(std::abs(m_view.scale().fromMs() - (kTimeoutMs - 5'000)), 2);
    EXPECT_EQ(m_page.events().events().size(), 1U);
}

TEST_F(AllGroups, DraggingOnTheRulerSelectsAPeriod) {
    const TimeScale before = m_view.scale();
    const QPoint from(m_view.xOf(kTimeoutMs + 30'000), 8);
    const QPoint to(m_view.xOf(kTimeoutMs + 60'000), 8);
    QTest::mousePress(m_view.viewport(), Qt::LeftButton, {}, from);
    QTest::mouseMove(m_view.viewport(), to);
    QTest::mouseRelease(m_view.viewport(), Qt::LeftButton, {}, to);
    EXPECT_EQ(m_view.scale(), before);
    EXPECT_LE(std::abs(m_view.period().toMs - m_view.period().fromMs - 30'000), 1'000);
    EXPECT_TRUE(m_page.events().events().empty());
    QTest::keyClick(&m_view, Qt::Key_Z);
    EXPECT_FALSE(m_view.scale().shows(kTimeoutMs));
    QTest::keyClick(&m_view, Qt::Key_Escape);
    EXPECT_FALSE(m_view.selectedPeriod());
}

TEST_F(AllGroups, ThePictureOfAGroupIsWhatIsInView) {
    m_page.chooseGroup(QStringLiteral("payments"));
    Q_EMIT m_page.bar().pictureCopyWanted();
    const QSize view = m_page.timeline().viewport()->size();
    const int title = 2 * m_page.timeline().fontMetrics().height();
    ASSERT_TRUE(m_page.lag().isHidden());
    EXPECT_EQ(QGuiApplication::clipboard()->image().size(), 2 * (view + QSize(0, title)));
}

TEST_F(AllGroups, PanningStopsAtTheEndsAndATimeCanBeEntered) {
    EXPECT_THAT(m_view.goToTime(QStringLiteral("noon")).toStdString(), ::testing::HasSubstr("not a time"));
    EXPECT_THAT(m_view.goToTime(QStringLiteral("2001-01-01 12:00")).toStdString(), ::testing::HasSubstr("covers only"));
    EXPECT_EQ(m_view.goToTime(QString::number(kTimeoutMs)), QString());
    EXPECT_LE(std::abs(m_view.scale().pixelOf(kTimeoutMs) - (m_view.scale().width() / 2)), 1);
    for (const auto& [key, endMs] :
         {std::pair(Qt::Key_Right, m_feed.now), std::pair(Qt::Key_Left, m_view.content().beginMs)}) {
        for (int press = 0; press < 50; ++press) {
            QTest::keyClick(&m_view, key);
        }
        EXPECT_TRUE(m_view.scale().shows(endMs));
    }
}

TEST_F(AllGroups, ThePictureAndTheEventsCanBeCopied) {
    Q_EMIT m_page.allGroups().bar().pictureCopyWanted();
    EXPECT_EQ(QGuiApplication::clipboard()->image().width(), 2 * m_view.viewport()->width());
    Q_EMIT m_page.allGroups().bar().eventsCopyWanted();
    const QString line = QGuiApplication::clipboard()->text().trimmed();
    EXPECT_THAT(line.toStdString(), ::testing::MatchesRegex("20..-..-..T..:..:...* payments: app-4 timed out.*"));
    EXPECT_EQ(copiedText(m_page.events().table().model()->index(0, 2)), line);
}

}  // namespace
}  // namespace brokerscope
