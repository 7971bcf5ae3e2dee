#include "ui/pages/groups/group_events.h"

#include "core/investigation/event_analysis.h"
#include "tests/unit/ui/pages/groups/story_feed.h"
#include "ui/pages/groups/details/event_details.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/models/short_names.h"
#include "ui/parts/finding_links.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QTest>
#include <QTextBrowser>
#include <QTreeView>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

Finding warningAt(const std::string& code, std::int64_t timeMs) {
    Finding finding;
    finding.code = code;
    finding.title = "Session timeout";
    finding.message = "app-4 was silent";
    finding.advice = "Advice for " + code + '.';
    finding.subject.group = "payments";
    finding.timeMs = timeMs;
    finding.isOngoing = false;
    return finding;
}

// A member of "payments" times out, and another joins later.
class EventsOfGroup : public ::testing::Test {
protected:
    static constexpr std::int64_t kTimeoutMs = stories::kZero + 107'000;

    void SetUp() override {
        m_page.resize(1290, 676);
        m_page.show();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&m_page));
        m_page.setFeed(&m_feed);
        m_feed.list({stories::listingOf("payments", GroupType::Consumer, "Stable", 3)});
        m_feed.next.findings =
            std::make_shared<const std::vector<Finding>>(1, warningAt("SESSION_TIMEOUT", kTimeoutMs));
        m_feed.tell("payments", stories::paymentsStory());
        m_feed.finish();
        ASSERT_FALSE(m_events.events().empty());
    }
    void TearDown() override { m_page.setFeed(nullptr); }

    InvestigationEvent timeout() const { return m_events.events().back(); }
    std::string details() const { return m_page.details().plainText().toStdString(); }
    std::string cell(int row, int column) const {
        return m_table.model()->index(row, column).data().toString().toStdString();
    }
    QPushButton* button(const QString& text) const {
        const auto buttons = m_page.details().findChildren<QPushButton*>();
        const auto found = std::ranges::find(buttons, text, &QPushButton::text);
        return found != buttons.end() && (*found)->isVisible() ? *found : nullptr;
    }

    stories::StoryFeed m_feed{false};
    GroupsPage m_page{SchemaRegistry::embedded()};
    EventTable& m_events = m_page.details().events();
    QTableView& m_table = m_events.table();
    QAbstractItemModelTester m_tester{m_table.model(), QAbstractItemModelTester::FailureReportingMode::Fatal};
};

TEST_F(EventsOfGroup, AFlagSelectsItsRowAndTheDetailsHaveItsCostAdviceAndTimeouts) {
    const InvestigationEvent event = timeout();
    Q_EMIT m_page.timeline().eventClicked(event);
    ASSERT_NE(m_events.selectedRow(), nullptr);
    EXPECT_EQ(m_events.selectedRow()->event->fromMs, event.fromMs);
    EXPECT_THAT(details(), StartsWith("Session timeout: app-4\napp-4 timed out"));
    EXPECT_THAT(details(), ::testing::EndsWith("Advice for SESSION_TIMEOUT.\n▸ Session timeout\n▸ Failed members (1)"));
    Q_EMIT m_page.details().findChild<QTextBrowser*>()->anchorClicked(QUrl(QStringLiteral("fold:2")));
    EXPECT_THAT(details(), ::testing::EndsWith("app-4 timed out\n"));
    EXPECT_TRUE(
        m_table.currentIndex().siblingAtColumn(EventModel::PauseColumn).data(EventModel::kWarningRole).toBool());
    ASSERT_NE(button(QStringLiteral("Copy summary")), nullptr);
    button(QStringLiteral("Copy summary"))->click();
    EXPECT_THAT(QGuiApplication::clipboard()->text().toStdString(), StartsWith("## Group payments"));
    EXPECT_EQ(QGuiApplication::clipboard()->text().count(QStringLiteral("\n- **")), 1);
}

TEST_F(EventsOfGroup, TheKeyboardOpensAnEventToItsRebalancesAndTheirMoves) {
    m_page.groupEvents().select(timeout());
    const int row = m_table.currentIndex().row();
    QTest::keyClick(&m_table, Qt::Key_Right);
    QTest::keyClick(&m_table, Qt::Key_Down);
    EXPECT_THAT(cell(row + 1, EventModel::WhatColumn), StartsWith("Rebalance "));
    const std::uint32_t number = m_events.selectedRow()->key.rebalance;
    EXPECT_EQ(m_page.timeline().selection().rebalance, number);
    EXPECT_THAT(details(), HasSubstr("Epoch"));
    QTest::keyClick(&m_table, Qt::Key_Right);
    QTest::keyClick(&m_table, Qt::Key_Down);
    EXPECT_THAT(cell(row + 2, EventModel::WhatColumn), HasSubstr(" → "));
    EXPECT_EQ(m_page.timeline().selection().row.value_or(LaneRow()).kind, LaneKind::Partition);
    for (int press = 0; press < 4; ++press) {
        QTest::keyClick(&m_table, Qt::Key_Left);
    }
    EXPECT_EQ(m_table.currentIndex().row(), row);
    EXPECT_EQ(m_table.model()->rowCount(), std::ssize(m_events.events()));
    QTest::keyClick(&m_table, Qt::Key_Escape);
    EXPECT_FALSE(m_page.groupEvents().selectedEvent());
}

TEST_F(EventsOfGroup, ARebalanceOfTheTimelineIsSelectedInItsEvent) {
    m_page.timeline().selectRebalance(2);
    ASSERT_NE(m_events.selectedRow(), nullptr);
    EXPECT_THAT(m_events.selectedRow()->text().toStdString(), StartsWith("Rebalance 2: "));
    m_page.timeline().selectRow({LaneKind::Member, 0});
    EXPECT_EQ(m_events.selectedRow(), nullptr);
}

TEST_F(EventsOfGroup, ARangeHasTheSameFigures) {
    m_page.groupEvents().select(timeout());
    m_page.timeline().setChosenRange({.selected = TimePeriod{timeout().fromMs, timeout().toMs}});
    EXPECT_EQ(m_events.selectedRow(), nullptr);
    EXPECT_THAT(details(), HasSubstr("Total pause"));
    EXPECT_EQ(m_page.groupEvents().selectedRange().value_or(InvestigationEvent()).cost.longestMs,
              timeout().cost.longestMs);
    EXPECT_NE(button(QStringLiteral("Copy summary")), nullptr);
}

TEST_F(EventsOfGroup, TheStoredNumberOfTheRebalancesTabLeadsToEvents) {
    m_page.tables().setTable(GroupTables::Table::Lag);
    const QVariant stored = 3;
    m_page.tables().setTable(static_cast<GroupTables::Table>(stored.toInt()));
    EXPECT_EQ(m_page.tables().table(), GroupTables::Table::Details);
}

TEST_F(EventsOfGroup, AllGroupsNamesTheGroupAndHasASummary) {
    m_page.chooseAllGroups();
    EXPECT_EQ(m_page.events().table().model()->index(0, EventModel::GroupColumn).data().toString(), u"payments");
    m_page.copySummary();
    EXPECT_THAT(QGuiApplication::clipboard()->text().toStdString(), StartsWith("## All groups"));
    EXPECT_THAT(QGuiApplication::clipboard()->text().toStdString(), HasSubstr(", payments"));
}

TEST_F(EventsOfGroup, WithoutASelectionTheDetailsHaveTheOngoingEventOrElseTheNewest) {
    EXPECT_THAT(details(), StartsWith(m_events.events().front().title()));
    Finding failing = warningAt("REQUEST_FAILING", stories::kZero);
    failing.title = "Request failing";
    failing.isOngoing = true;
    m_feed.next.findings = std::make_shared<const std::vector<Finding>>(1, failing);
    m_feed.publish();
    EXPECT_THAT(details(), StartsWith("Request failing"));
}

TEST_F(EventsOfGroup, AButtonKeepsItsMeaningWhileItIsPointedAt) {
    GroupDetails& shown = m_page.details();
    const auto stuckAt = [](std::int64_t offset) {
        Finding finding = warningAt("CONSUMER_STUCK", kTimeoutMs);
        finding.blockingRecords = {{.topic = "orders", .partition = 0, .offset = offset}};
        return GroupDetails::Subject{.presentEvent =
                                         InvestigationEvent{.findings = {std::make_shared<const Finding>(finding)}}};
    };
    shown.setSubject(stuckAt(7));
    ASSERT_NE(button(QStringLiteral("Open in Topics")), nullptr);
    QWidget* footer = button(QStringLiteral("Open in Topics"))->parentWidget();
    footer->setAttribute(Qt::WA_UnderMouse);
    shown.setSubject(stuckAt(8));
    EXPECT_EQ(shown.record()->offset, 7);
    footer->setAttribute(Qt::WA_UnderMouse, false);
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(footer, &leave);
    EXPECT_TRUE(QTest::qWaitFor([&shown] { return shown.record()->offset == 8; }));
}

TEST_F(EventsOfGroup, AMemberCanBeRemovedFromItsDetails) {
    m_page.details().setRemovalCheck([](const QString& /*member*/) { return true; });
    QString removed;
    QObject::connect(&m_page.details(), &GroupDetails::removalWanted, &m_page,
                     [&removed](const QString& member) { removed = member; });
    m_page.timeline().selectRow({LaneKind::Member, 0});
    ASSERT_NE(button(QStringLiteral("Remove member…")), nullptr);
    button(QStringLiteral("Remove member…"))->click();
    EXPECT_EQ(removed.toStdString(), m_page.timeline().shown()->lanes.members[0].memberId);
}

TEST_F(EventsOfGroup, AGroupThatWasResetIsListedUnderEarlier) {
    stories::GroupStory story(GroupType::Consumer);
    story.at(stories::kZero).group("Empty", 2, 2);
    m_feed.list({stories::listingOf("payments", GroupType::Consumer, "Stable", 3),
                 stories::listingOf("reset", GroupType::Consumer, "Empty", 0)});
    m_feed.tell("reset", story.events());
    InvestigationSnapshot snapshot = m_feed.snapshot();
    snapshot.timelines = {};
    TimelineSnapshot timeline = *m_page.timelines().timeline("reset");
    LaneMark mark;
    mark.kind = LaneMark::Kind::OffsetReset;
    mark.timeMs = stories::kZero;
    timeline.lanes.marks.push_back(mark);
    snapshot.timelines.push_back(std::make_shared<const TimelineSnapshot>(timeline));
    EventAnalysis().concludeAll(snapshot);
    const GroupHealth health = assessGroups(snapshot, stories::kZero + 240'000).back();
    EXPECT_EQ(health.section(), GroupHealth::Section::Earlier);
    EXPECT_EQ(healthSummary(health).toStdString(), "Offsets reset · 4 min ago");
}

TEST(SelectedGroup, StaysInViewWhenItMovesUnderAFoldedHeading) {
    GroupPicker picker;
    picker.show();
    const auto groups = [](LagState ofSelected) {
        const auto group = [](const char* name, LagState verdict) {
            return GroupHealth{.listing = stories::listingOf(name, GroupType::Consumer, "Stable", 1),
                               .verdict = verdict};
        };
        return std::vector{group("a", ofSelected), group("b", LagState::Stuck), group("c", LagState::Ok)};
    };
    picker.setGroups(groups(LagState::Stuck));
    picker.choose(QStringLiteral("a"));
    const QModelIndex healthy = picker.list().model()->index(2, 0);
    for (int click = 0; click < 2; ++click) {
        Q_EMIT picker.list().clicked(healthy);
    }
    ASSERT_FALSE(picker.list().isExpanded(healthy));
    picker.setGroups(groups(LagState::Ok));
    EXPECT_TRUE(picker.visibleGroups().contains("a"));
}

TEST(EventsTable, ANewEventKeepsTheSelectionAndTheFirstVisibleRow) {
    EventModel::Content content;
    for (std::int64_t second = 0; second < 50; ++second) {
        const std::int64_t timeMs = stories::kZero + (second * 1'000);
        content.events.push_back({.fromMs = timeMs, .toMs = timeMs, .message = std::to_string(second)});
    }
    EventTable events(EventTable::Scope::OneGroup, nullptr);
    events.resize(600, 200);
    events.show();
    events.setContent(content);
    events.selectEvent(content.events[20]);
    events.table().verticalScrollBar()->setValue(10);
    content.events.push_back({.fromMs = stories::kZero + 60'000, .toMs = kStillGoing, .message = "new"});
    events.setContent(content);
    ASSERT_NE(events.selectedRow(), nullptr);
    EXPECT_EQ(events.selectedRow()->event->message, "20");
    EXPECT_EQ(events.table().verticalScrollBar()->value(), 11);
}

TEST(ShortNamesOfMembers, OnlyMembersLoseTheirCommonPrefix) {
    stories::GroupStory story(GroupType::Consumer);
    story.at(stories::kZero)
        .group("Stable", 2, 2)
        .member(stories::has("enricher-7mv57-ngn9n", 2, {0}))
        .member(stories::has("enricher-7mx11-2c64x", 2, {1}));
    const SharedTimeline timeline = stories::timelineOf(story.events()).snapshot();
    const QString text = QStringLiteral("enricher-input-0: enricher-7mv57-ngn9n → enricher-7mx11-2c64x, unassigned");
    EXPECT_EQ(ShortNames().shortened(*timeline, text).toStdString(),
              "enricher-input-0: 7mv57-ngn9n → 7mx11-2c64x, unassigned");
}

}  // namespace
}  // namespace brokerscope
