#include "tests/unit/ui/models/model_text.h"

#include "core/text/groups/group_report.h"
#include "tests/support/concluded_events.h"
#include "tests/unit/core/groups/sources/known_rebalances.h"
#include "tests/unit/ui/models/fetched_records.h"
#include "ui/pages/groups/models/assignment_model.h"
#include "ui/pages/groups/models/group_list_model.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/models/members_model.h"
#include "ui/pages/groups/overview/event_model.h"
#include "ui/parts/group_words.h"

#include <QSignalSpy>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace brokerscope::stories;
using ::testing::HasSubstr;

GroupListing listing(std::string group, GroupType type, std::string state = {}, std::int32_t members = -1) {
    GroupListing one;
    one.group = std::move(group);
    one.row.type = type;
    one.row.state = std::move(state);
    one.row.members = members;
    return one;
}

class GroupListModelTest : public ::testing::Test {
protected:
    GroupListModelTest() { filter.setSourceModel(&model); }
    void show(std::vector<GroupListing> groups) {
        std::vector<GroupHealth> all;
        for (GroupListing& group : groups) {
            all.push_back({std::move(group)});
        }
        model.setGroups(all);
    }

    GroupListModel model;
    GroupFilterModel filter;
    QAbstractItemModelTester modelTester{&model, brokerscope::testing::kFatal};
    QAbstractItemModelTester filterTester{&filter, brokerscope::testing::kFatal};
};

TEST_F(GroupListModelTest, groupsThatNeedAttentionComeFirstAndUnknownIsNotHealthy) {
    const auto stable = [](const char* name) { return listing(name, GroupType::Classic, "Stable", 3); };
    model.setGroups(
        {{stable("a")},
         {stable("b"), LagState::Ok, 200},
         {listing("c", GroupType::Classic, "Empty", 0), LagState::Inactive},
         {.listing = stable("d"), .verdict = LagState::Ok, .event = InvestigationEvent{.caption = "Rebalance loop"}},
         {stable("e"), LagState::Stuck, 370'000},
         {stable("f"), LagState::Ok, 200, 180'000}});
    EXPECT_EQ(testing::modelText(filter),
              "All groups\nNow\n  e\n  d\nHealthy\n  b\n  f\nNo verdict\n  a\nEmpty\n  c\n");
    const auto summary = [this](const char* name) {
        return model.indexOf(name).data(GroupListModel::SummaryRole).toString().toStdString();
    };
    EXPECT_EQ(summary("b"), "3 members · up to date");
    EXPECT_EQ(summary("d"), "Rebalance loop");
    EXPECT_EQ(summary("e"), "stuck · 6 min behind");
    EXPECT_EQ(summary("f"), "3 members · as of 3 min ago");
}

TEST_F(GroupListModelTest, withoutItsPastAGroupIsOnlyHealthyNow) {
    GroupHealth health{.listing = listing("a", GroupType::Classic, "Stable", 3), .verdict = LagState::Ok};
    health.lacksPast = true;
    model.setGroups({health});
    EXPECT_EQ(model.indexOf("a").parent().data().toString(), u"Healthy now");
    health.lacksPast = false;
    model.setGroups({health});
    EXPECT_EQ(model.indexOf("a").parent().data().toString(), u"Healthy");
}

TEST_F(GroupListModelTest, controlCharactersInANameAreVisible) {
    const std::string name = (QChar(0x202e) + QStringLiteral("evil\n\a")).toStdString();
    show({listing(name, GroupType::Classic)});
    const QModelIndex group = model.indexOf(name);
    for (const int role : {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole}) {
        EXPECT_THAT(group.data(role).toString().toStdString(), HasSubstr(R"(\u202eevil\u000a\u0007)"));
    }
    EXPECT_EQ(group.data(GroupListModel::GroupRole).toString().toStdString(), name);
}

TEST_F(GroupListModelTest, aPartialLagIsALowerBound) {
    GroupListing partial = listing("a", GroupType::Classic, "Stable", 3);
    partial.lag = 0;
    partial.isLagPartial = true;
    show({partial});
    EXPECT_EQ(model.indexOf("a").data(GroupListModel::SummaryRole).toString(), u"3 members · lag ≥ 0");
}

TEST_F(GroupListModelTest, aNewListChangesWhatDiffers) {
    show({listing("a", GroupType::Classic, "Stable", 1), listing("b", GroupType::Classic, "Stable", 2),
          listing("d", GroupType::Classic, "Stable", 4)});
    const QPersistentModelIndex kept = model.indexOf("b");
    const QSignalSpy removed(&model, &QAbstractItemModel::rowsRemoved);
    const QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
    const QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
    show({listing("e", GroupType::Classic), listing("b", GroupType::Classic, "PreparingRebalance", 2),
          listing("c", GroupType::Classic), listing("d", GroupType::Classic, "Stable", 4)});
    EXPECT_EQ(removed.count(), 1);
    EXPECT_EQ(inserted.count(), 2);
    EXPECT_EQ(changed.count(), 2) << "b, and the count of all groups";
    ASSERT_TRUE(kept.isValid());
    EXPECT_EQ(kept.data().toString().toStdString(), "b");
    EXPECT_EQ(kept.data(GroupListModel::SummaryRole).toString().toStdString(), "2 members · PreparingRebalance");
    EXPECT_EQ(model.groupCount(), 4);
    EXPECT_FALSE(model.indexOf("a").isValid());
    show({});
    EXPECT_EQ(model.groupCount(), 0);
}

TEST_F(GroupListModelTest, aGroupThatLosesItsMembersMoves) {
    show({listing("a", GroupType::Classic, "Stable", 1)});
    show({listing("a", GroupType::Consumer, "Empty", 0)});
    EXPECT_EQ(model.groupCount(), 1);
    EXPECT_EQ(model.indexOf("a").parent().data().toString().toStdString(), "Empty");
}

TEST_F(GroupListModelTest, saysWhyNothingIsKnown) {
    GroupListing refused = listing("a", GroupType::Classic);
    refused.row.problem = "describing it is not permitted";
    show({refused, listing("b", GroupType::Classic)});
    EXPECT_EQ(model.indexOf("a").data(GroupListModel::SummaryRole).toString().toStdString(), "no current data");
    EXPECT_THAT(model.indexOf("a").data(Qt::ToolTipRole).toString().toStdString(), HasSubstr("not permitted"));
    EXPECT_EQ(model.indexOf("b").data(GroupListModel::SummaryRole).toString().toStdString(), "not described yet");
}

TEST_F(GroupListModelTest, filtersByNameTypeAndState) {
    show({listing("payments", GroupType::Classic, "Stable", 1), listing("billing", GroupType::Consumer, "Empty", 0),
          listing("pay-share", GroupType::Share, "Stable", 1)});
    filter.setFilterText(QStringLiteral("PAY"));
    EXPECT_THAT(testing::modelText(filter), HasSubstr("payments"));
    EXPECT_THAT(testing::modelText(filter), HasSubstr("pay-share"));
    EXPECT_THAT(testing::modelText(filter), ::testing::Not(HasSubstr("Empty")));
    filter.setFilterText(QStringLiteral("pay share"));
    EXPECT_THAT(testing::modelText(filter), ::testing::Not(HasSubstr("payments")));
    filter.setFilterText(QStringLiteral("empty"));
    EXPECT_EQ(testing::modelText(filter), "All groups\nEmpty\n  billing\n");
}

TEST(GroupTimelines, keepsTheLatestOfEachGroup) {
    GroupTimelines timelines;
    const QSignalSpy changed(&timelines, &GroupTimelines::changed);
    std::vector<TimelineEvent> told;
    QObject::connect(&timelines, &GroupTimelines::concluded, &timelines,
                     [&](const std::vector<TimelineEvent>& events) { told = events; });
    TimelineSet set;
    std::vector<GroupEvent> events = consumerInRecords();
    for (GroupEvent event : classicInRecords()) {
        event.group = "h";
        events.push_back(event);
    }
    set.append(events);
    timelines.take(set.takeNews());
    ASSERT_EQ(changed.count(), 1);
    EXPECT_EQ(changed[0][0].value<std::vector<std::string>>(), (std::vector<std::string>{"g", "h"}));
    EXPECT_FALSE(told.empty());
    const SharedTimeline first = timelines.timeline("h");
    ASSERT_NE(first, nullptr);
    EXPECT_EQ(first->type, GroupType::Classic);
    EXPECT_EQ(timelines.timeline("i"), nullptr);
    // Nothing new is no news.
    set.append(events);
    timelines.take(set.takeNews());
    EXPECT_EQ(changed.count(), 1);
    // What was given stays as it was.
    const auto revision = first->revision;
    set.finish();
    timelines.take(set.takeNews());
    EXPECT_GT(timelines.timeline("h")->revision, revision);
    EXPECT_EQ(first->revision, revision);
    EXPECT_EQ(first->lanes.states.back().span.toMs, kStillGoing);
    EXPECT_NE(timelines.timeline("h")->lanes.states.back().span.toMs, kStillGoing);
    timelines.clear();
    EXPECT_EQ(timelines.timeline("g"), nullptr);
}

class GroupTablesTest : public ::testing::Test {
protected:
    SharedTimeline timeline = timelineOf(consumerInRecords()).snapshot();
};

TEST_F(GroupTablesTest, membersSayWhatTheyHaveAndAreToHave) {
    MembersModel model;
    const QAbstractItemModelTester tester(&model, brokerscope::testing::kFatal);
    model.show(timeline, kZero + 22'000);
    EXPECT_EQ(testing::modelText(model),
              "h-consumer-A |  | 2 | UNREVOKED_PARTITIONS · revoking 3 | 3 | – | – | orders 0-2 | orders 0-2 | \n"
              "h-consumer-B |  | 2 | STABLE · awaiting 3 | 0 | – | – | - | orders 3-5 | \n");
    EXPECT_TRUE(model.index(0, 0).data(MembersModel::BusyRole).toBool());
    // Later the same members: rows stay.
    const QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
    const QPersistentModelIndex second = model.index(1, MembersModel::CurrentColumn);
    model.show(timeline, kZero + 30'000);
    EXPECT_EQ(reset.count(), 0);
    EXPECT_EQ(second.data().toString().toStdString(), "orders 3-5");
    EXPECT_FALSE(model.index(1, 0).data(MembersModel::BusyRole).toBool());
    EXPECT_EQ(model.indexOf(MemberIndex{1}).row(), 1);
    model.show(timeline, kZero + 45'000);
    EXPECT_EQ(model.rowCount(), 1);
    model.show(nullptr, 0);
    EXPECT_EQ(model.rowCount(), 0);
}

TEST_F(GroupTablesTest, classicMembersHaveGenerations) {
    const SharedTimeline classic = timelineOf(classicOnTheWire()).snapshot();
    MembersModel model;
    model.show(classic, kZero + 14'000);
    EXPECT_EQ(model.headerData(MembersModel::EpochColumn, Qt::Horizontal).toString().toStdString(), "Generation");
    EXPECT_EQ(model.assignor(), "range");
    ASSERT_EQ(model.rowCount(), 2);
    EXPECT_EQ(model.index(0, MembersModel::EpochColumn).data().toString().toStdString(), "2");
    EXPECT_EQ(model.index(0, MembersModel::TargetColumn).data().toString().toStdString(), "–");
}

TEST_F(GroupTablesTest, assignmentStandsAgainstItsTarget) {
    AssignmentModel model;
    const QAbstractItemModelTester tester(&model, brokerscope::testing::kFatal);
    model.showTarget(timeline, kZero + 22'000);
    EXPECT_EQ(model.partitionCount(), 6);
    EXPECT_EQ(model.differenceCount(), 3);
    EXPECT_THAT(testing::modelText(model), HasSubstr("orders-0 | h-consumer-A | h-consumer-A | \n"));
    EXPECT_THAT(testing::modelText(model), HasSubstr("orders-4 | h-consumer-A | h-consumer-B | move\n"));
    model.setOnlyDifferences(true);
    EXPECT_EQ(model.rowCount(), 3);
    model.showTarget(timeline, kZero + 26'600);
    EXPECT_THAT(testing::modelText(model), HasSubstr("orders-4 | unassigned | h-consumer-B | assign\n"));
    model.showTarget(timeline, kZero + 30'000);
    EXPECT_EQ(model.rowCount(), 0);
    model.setOnlyDifferences(false);
    EXPECT_EQ(model.rowCount(), 6);
}

TEST_F(GroupTablesTest, twoMomentsAreCompared) {
    AssignmentModel model;
    const QAbstractItemModelTester tester(&model, brokerscope::testing::kFatal);
    model.showComparison(timeline, kZero + 10'000, kZero + 30'000);
    EXPECT_TRUE(model.isComparison());
    EXPECT_EQ(model.headerData(AssignmentModel::AfterColumn, Qt::Horizontal).toString().toStdString(), "After");
    EXPECT_EQ(model.differenceCount(), 3);
    EXPECT_THAT(testing::modelText(model), HasSubstr("orders-3 | h-consumer-A | h-consumer-B | move\n"));
    model.showComparison(timeline, kZero + 10'000, kZero + 10'001);
    EXPECT_EQ(model.differenceCount(), 0);
    model.showComparison(nullptr, 0, 0);
    EXPECT_EQ(model.rowCount(), 0);
}

TEST_F(GroupTablesTest, classicGroupsHaveNoTarget) {
    const SharedTimeline classic = timelineOf(classicOnTheWire()).snapshot();
    AssignmentModel model;
    model.showTarget(classic, kZero + 14'000);
    EXPECT_EQ(model.differenceCount(), 0);
    EXPECT_EQ(model.index(0, AssignmentModel::AfterColumn).data().toString().toStdString(), "–");
}

// Its events, opened to their rebalances and moves.
std::string openedEvents(const SharedTimeline& timeline) {
    EventModel model(nullptr);
    const QAbstractItemModelTester tester(&model, brokerscope::testing::kFatal);
    model.setContent({.events = groupEvents(*timeline, {}), .timelines = {timeline}});
    for (int row = 0; row < model.rowCount(); ++row) {
        model.setOpen(EventRowKey(model.rowAt(row).key), true);
    }
    return testing::modelText(model);
}

TEST_F(GroupTablesTest, eventsOpenToTheirRebalancesAndMoves) {
    const std::string text = openedEvents(timeline);
    EXPECT_THAT(text, HasSubstr("Rebalance 2: h-consumer-B joined; 3 moved | 6.6 s | "));
    EXPECT_THAT(text, HasSubstr("orders-3: h-consumer-A → h-consumer-B, unassigned for 184 ms"));
    EXPECT_LT(text.find("Rebalance 3"), text.find("Rebalance 2"));
}

TEST_F(GroupTablesTest, aMemberThatIsGoneIsNamedWithWhatMayBe) {
    GroupStory story(GroupType::Consumer);
    story.at(kZero).group("Stable", 2, 2).member(has("A", 2, {0})).member(has("B", 2, {1}));
    story.at(kZero + 60'000).gone("B").group("Assigning", 3, 2);
    story.at(kZero + 60'500).group("Stable", 3, 3).member(has("A", 3, {0, 1}));
    EXPECT_THAT(openedEvents(timelineOf(story.events()).snapshot()), HasSubstr(": B left or timed out"));
}

std::string told(const RebalanceStory& story) {
    std::string text = story.title.toStdString() + '\n';
    for (const RebalanceRow& line : story.lines) {
        text += line.label + ": " + line.text + (line.isPressing ? " !" : "") + '\n';
    }
    return text;
}

TEST_F(GroupTablesTest, storySaysWhyWhatMovedAndHowLong) {
    const auto joined = std::ranges::find_if(timeline->rebalances,
                                             [](const Rebalance& one) { return one.span.fromMs == kZero + 20'000; });
    ASSERT_NE(joined, timeline->rebalances.end());
    const RebalanceStory story = storyOf(*timeline, *joined, kZero + 60'000, QTimeZone("UTC"));
    const std::string text = told(story);
    EXPECT_FALSE(story.isRunning);
    EXPECT_THAT(text, HasSubstr("\nTrigger: h-consumer-B joined\nStarted: "));
    EXPECT_THAT(text, HasSubstr("\nDuration: 6.6 s\nNot consumed: 3 partitions paused"));
    EXPECT_THAT(text, HasSubstr("\nEpoch: 2 → 3\nSlowest member: "));
    EXPECT_THAT(text, HasSubstr("\nEvidence: __consumer_offsets-18 @ "));
}

TEST(GroupWords, theWindowAndTheReportSayTheSameOfARebalance) {
    const QTimeZone zone(-5 * 3600);
    for (const auto& events : {classicOnTheWire(), classicInRecords(), classicDescribed(), consumerInRecords(),
                               consumerOnTheWire(), consumerDescribed()}) {
        const SharedTimeline timeline = timelineOf(events).snapshot();
        ASSERT_GT(timeline->rebalances.size(), 1U);
        for (const Rebalance& rebalance : timeline->rebalances) {
            const std::string text = rebalanceText(*timeline, rebalance, textOptionsIn(zone));
            EXPECT_THAT(timelineReport(*timeline, {}, textOptionsIn(zone)), HasSubstr(text));
            const std::string report = QString::fromStdString(text).simplified().toStdString();
            for (const RebalanceRow& row : storyOf(*timeline, rebalance, timeline->lastMs, zone).lines) {
                EXPECT_THAT(report, HasSubstr(row.label + ' ' + row.text));
            }
        }
    }
}

TEST_F(GroupTablesTest, storyOfARunningOneSaysWhoIsMissing) {
    std::vector<GroupEvent> events = classicOnTheWire();
    std::erase_if(events, [](const GroupEvent& one) { return one.timeMs > kZero + 11'000; });
    const SharedTimeline going = timelineOf(events).snapshot();
    ASSERT_FALSE(going->rebalances.empty());
    Rebalance running = going->rebalances.back();
    ASSERT_EQ(running.durationMs(), -1);
    running.waitingFor = {MemberIndex{0}};
    running.waitsAtMostUntilMs = kZero + 20'000;
    const RebalanceStory story = storyOf(*going, running, kZero + 11'500, QTimeZone("UTC"));
    EXPECT_TRUE(story.isRunning);
    EXPECT_THAT(told(story), HasSubstr("Pending members: h-consumer-A !\n"));
    EXPECT_THAT(told(story), HasSubstr("Rebalance timeout: in 8.5 s !\n"));
    EXPECT_THAT(told(storyOf(*going, running, kZero + 20'000, QTimeZone("UTC"))),
                HasSubstr("Rebalance timeout: expired"));
}

}  // namespace
}  // namespace brokerscope
