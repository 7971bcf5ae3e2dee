#include "core/groups/timeline_set.h"

#include "core/groups/folding/conclusions.h"
#include "group_story.h"
#include "tests/unit/core/groups/sources/known_rebalances.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope {
namespace {

using namespace brokerscope::stories;

std::vector<GroupEvent> ofGroup(std::vector<GroupEvent> events, const std::string& group) {
    for (GroupEvent& event : events) {
        event.group = group;
    }
    return events;
}

std::vector<std::string> namesOf(const TimelineNews& news) {
    std::vector<std::string> groups;
    for (const SharedTimeline& timeline : news.changed) {
        groups.push_back(timeline->group);
    }
    return groups;
}

TEST(TimelineSet, givesWhatChangedOnce) {
    TimelineSet set;
    EXPECT_TRUE(set.takeNews().empty());
    std::vector<GroupEvent> events = ofGroup(consumerInRecords(), "b");
    const std::vector<GroupEvent> others = ofGroup(classicInRecords(), "a");
    events.insert(events.end(), others.begin(), others.end());
    set.append(events);
    const TimelineNews news = set.takeNews();
    EXPECT_EQ(namesOf(news), (std::vector<std::string>{"a", "b"}));
    EXPECT_FALSE(news.concluded.empty());
    EXPECT_TRUE(std::ranges::is_sorted(news.concluded, {}, &TimelineEvent::timeMs));
    EXPECT_TRUE(set.takeNews().empty());
    set.append(others);
    EXPECT_TRUE(set.takeNews().empty()) << "the same once more says nothing new";
    set.finish();
    EXPECT_EQ(namesOf(set.takeNews()), (std::vector<std::string>{"a", "b"}));
}

// Whatever the batches, the last news is what one batch gives; what was given before does not change.
TEST(TimelineSet, groupsBeyondTheMostAreCounted) {
    TimelineSet set({}, 1);
    GroupEvent event;
    event.said = GroupStatus{};
    for (const char* group : {"a", "b", "a", "c"}) {
        event.group = group;
        event.timeMs += 1000;
        ++event.evidence.index;
        set.append(std::span(&event, 1));
    }
    EXPECT_EQ(set.timelines().size(), 1U);
    EXPECT_TRUE(set.timelines().contains("a"));
    EXPECT_EQ(set.leftOut(), 2U);
    EXPECT_EQ(set.takeNews().changed.size(), 1U);
}

TEST(TimelineSet, batchesEndAsOne) {
    const std::vector<GroupEvent> events = consumerInRecords();
    GroupTimeline atOnce("g");
    atOnce.append(events);
    TimelineSet set;
    std::vector<SharedTimeline> given;
    std::vector<std::pair<std::size_t, std::size_t>> sizes;
    constexpr std::ptrdiff_t kBatch = 3;
    for (auto at = events.begin(); at != events.end();) {
        const auto end = at + std::min(kBatch, events.end() - at);
        set.append(std::span(at, end));
        at = end;
        for (const SharedTimeline& timeline : set.takeNews().changed) {
            given.push_back(timeline);
            sizes.emplace_back(timeline->lanes.members.size(), timeline->rebalances.size());
        }
    }
    ASSERT_GT(given.size(), 3u);
    EXPECT_EQ(dump(set.timelines().find("g")->second), dump(atOnce));
    for (std::size_t i = 0; i < given.size(); ++i) {
        EXPECT_EQ(given[i]->lanes.members.size(), sizes[i].first);
        EXPECT_EQ(given[i]->rebalances.size(), sizes[i].second);
    }
    EXPECT_EQ(given.back()->status.events, events.size());
}

TEST(TimelineSet, aSnapshotIsTheSameUntilSomethingChanges) {
    GroupTimeline timeline = timelineOf(consumerInRecords());
    const SharedTimeline first = timeline.snapshot();
    EXPECT_EQ(timeline.snapshot(), first);
    EXPECT_EQ(first->group, "g");
    EXPECT_EQ(first->type, GroupType::Consumer);
    EXPECT_EQ(first->firstMs, timeline.firstMs());
    timeline.advance(timeline.lastMs() + 1);
    EXPECT_NE(timeline.snapshot(), first);
    EXPECT_EQ(timeline.snapshot()->lastMs, first->lastMs + 1);
    EXPECT_EQ(&timeline.snapshot()->lanes.members[0], &first->lanes.members[0]) << "what did not change is shared";
}

TEST(TimelineSet, idleGroupsOfALargeClusterHibernate) {
    TimelineSet set;
    GroupEvent event;
    event.evidence.source = EventSource::Describe;
    const auto poll = [&](const GroupSaying& said) {
        event.said = said;
        event.earliestMs = event.timeMs += 2000;
        event.evidence.exchange = ExchangeId{static_cast<std::uint64_t>(event.timeMs)};
        for (std::size_t group = 0; group <= TimelineSet::kMaxAwake; ++group) {
            event.group = std::to_string(group);
            set.append({&event, 1});
        }
    };
    GroupStatus empty;
    empty.state = "Empty";
    poll(empty);
    for (int i = 0; i < 20; ++i) {
        poll(Unchanged{});
    }
    set.finish();
    const GroupTimeline& timeline = set.timelines().at("0");
    EXPECT_TRUE(timeline.isHibernating());
    ASSERT_EQ(timeline.lanes().states.size(), 1U);
    EXPECT_EQ(timeline.lanes().states[0].span.toMs, event.timeMs + 1);
    EXPECT_EQ(timeline.status().events, 21U);
}

std::vector<std::string> keysOf(const std::vector<TimelineEvent>& events) {
    std::vector<std::string> keys;
    std::ranges::transform(events, std::back_inserter(keys), conclusionKey);
    return keys;
}

TEST(TimelineSet, aFinishedTimelineIsTheSameWithoutItsFold) {
    GroupTimeline whole = timelineOf(consumerInRecords());
    GroupTimeline lean = timelineOf(consumerInRecords());
    whole.finish();
    lean.finish();
    const SharedTimeline before = lean.snapshot();
    lean.hibernate();
    lean.append(classicInRecords());
    lean.advance(whole.lastMs() + 1);
    lean.finish();
    EXPECT_EQ(lean.snapshot(), before);
    EXPECT_EQ(dump(lean), dump(whole));
    EXPECT_EQ(lean.revision(), whole.revision());
    EXPECT_EQ(lean.lastMs(), whole.lastMs());
    const std::vector<std::string> concluded = keysOf(whole.takeEvents());
    EXPECT_FALSE(concluded.empty());
    EXPECT_EQ(keysOf(lean.takeEvents()), concluded);
}

TEST(TimelineSet, aRestingTimelineOfLogsStillTakesTheRestOfItsLatestMoment) {
    GroupStory story(GroupType::Classic, EventSource::BrokerLog);
    story.at(1000).group("PreparingRebalance", 0).member(has("a", -1, {}));
    story.at(2000).group("Stable", 1).member(has("a", 1, {0, 1}));
    story.at(3000).group("PreparingRebalance", 1).member(has("b", -1, {}));
    story.at(4000).group("Stable", 2).member(has("a", 2, {0})).member(has("b", 2, {1}));
    GroupTimeline resting("g");
    for (const GroupEvent& event : story.events()) {
        resting.append({&event, 1});
        resting.hibernate();
    }
    EXPECT_EQ(resting.status().tooLate, 0U);
    EXPECT_EQ(laneText(resting, 1, 0), "a 2000-4000 | b 4000-");
    EXPECT_EQ(dump(resting), dump(timelineOf(story.events())));
}

TEST(TimelineSet, aRestingTimelineOfRecordsStillTakesLateEvents) {
    GroupStory story(GroupType::Classic);
    story.at(1000).group("PreparingRebalance", 0);
    story.at(2000).group("Stable", 1).member(has("a", 1, {0}));
    story.at(4000).group("Stable", 3).member(has("a", 3, {0}));
    GroupTimeline resting = timelineOf(story.events());
    resting.hibernate();
    resting.append(GroupStory(GroupType::Classic, EventSource::Offsets, 1).at(3000).group("Stable", 2).events());
    EXPECT_EQ(resting.status().tooLate, 0U);
    EXPECT_EQ(resting.rebalances().size(), 3U);
}

}  // namespace
}  // namespace brokerscope
