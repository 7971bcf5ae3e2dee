#include "tests/unit/core/groups/group_story.h"

#include <gtest/gtest.h>

namespace brokerscope::stories {
namespace {

// Rebalances of classic groups that no source shows while they run.

GroupStatus range(std::string state, std::int32_t generation = -1) {
    GroupStatus status;
    status.state = std::move(state);
    status.epoch = generation;
    status.assignor = "range";
    status.mode = "eager";
    return status;
}

// Describe answers have no generation.
GroupStory looks() {
    GroupStory story(GroupType::Classic, EventSource::Describe);
    story.at(1'000).say(range("Stable")).member(has("A", -1, {0, 1, 2})).roster({"A"});
    story.at(3'000).say(Unchanged{});
    return story;
}

std::vector<GroupEvent> both(const GroupStory& one, const GroupStory& other) {
    std::vector<GroupEvent> events = one.events();
    events.insert(events.end(), other.events().begin(), other.events().end());
    return events;
}

TEST(MissedRebalances, TheNextGenerationOfAGroupThatWasFoundStable) {
    GroupStory log(GroupType::Classic);
    log.at(4'000).since(3'990).say(range("Stable", 8)).member(has("A", 8, {0, 1, 2, 3})).roster({"A"});
    const GroupTimeline timeline = timelineOf(both(looks(), log));
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    const Rebalance& missed = timeline.rebalances()[0];
    EXPECT_EQ(missed.epochBefore, 7);
    EXPECT_EQ(missed.epochAfter, 8);
    EXPECT_EQ(missed.span.fromMs, 3'990);
    EXPECT_EQ(missed.durationMs(), 10);
    EXPECT_EQ(missed.triggers.at(0).reason, GroupReason::Unknown);
    ASSERT_EQ(missed.moved.size(), 1u);
    EXPECT_EQ(nameOf(timeline, missed.moved[0].to), "A");
}

// The coordinator of a static member that comes back writes the generation again.
TEST(MissedRebalances, TheSameGenerationWrittenAgainIsNone) {
    GroupStory story(GroupType::Classic, EventSource::Describe);
    MemberStatus old = has("A-1", -1, {0, 1, 2});
    old.instanceId = "i-1";
    story.at(1'000).say(range("Stable")).member(old).roster({"A-1"});
    GroupStory log(GroupType::Classic);
    MemberStatus back = has("A-2", 7, {0, 1, 2});
    back.instanceId = "i-1";
    log.at(4'000).since(900).say(range("Stable", 7)).member(back).roster({"A-2"});
    const GroupTimeline timeline = timelineOf(both(story, log));
    EXPECT_TRUE(timeline.rebalances().empty()) << dump(timeline);
}

TEST(MissedRebalances, TwoCalmLooksThatDiffer) {
    GroupStory story = looks();
    story.at(3'250).member(has("A", -1, {0, 1})).member(has("B", -1, {2})).roster({"A", "B"});
    story.at(3'500).say(Unchanged{});
    const GroupTimeline timeline = timelineOf(story.events());
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    const Rebalance& missed = timeline.rebalances()[0];
    EXPECT_EQ(missed.triggers.at(0).reason, GroupReason::Joined);
    EXPECT_EQ(missed.span.certainty, Certainty::Inferred);
    EXPECT_EQ(missed.span.fromMs, 3'000);  // some time between the two looks
    EXPECT_EQ(missed.span.toMs, 3'250);
    ASSERT_EQ(missed.phases.size(), 1u);
    EXPECT_EQ(missed.phases[0].kind, RebalancePhaseKind::NotLogged);
    ASSERT_EQ(missed.moved.size(), 1u);
    EXPECT_EQ(missed.moved[0].unownedMs, -1);
    EXPECT_EQ(missed.moved[0].atLeastMs, -1);
    // A leave, and an assignment that changes alone.
    story.at(4'000).member(has("A", -1, {0, 1, 2})).roster({"A"});
    story.at(5'000).member(has("A", -1, {0, 1, 2, 3}));
    const GroupTimeline longer = timelineOf(story.events());
    ASSERT_EQ(longer.rebalances().size(), 3u) << dump(longer);
    EXPECT_EQ(nameOf(longer, longer.rebalances()[1].moved.at(0).from), "B");
    EXPECT_EQ(longer.rebalances()[1].triggers.at(0).words, "B left or timed out");
    EXPECT_EQ(longer.rebalances()[2].triggers.at(0).reason, GroupReason::Unknown);
    EXPECT_EQ(longer.rebalances()[2].span.toMs, 5'000);
}

// A look that was faster than the record of the same generation.
TEST(MissedRebalances, ALookBeforeItsRecordIsOneRebalance) {
    GroupStory story = looks();
    story.at(3'250).member(has("A", -1, {0, 1, 2, 3}));
    GroupStory log(GroupType::Classic);
    log.at(900).since(890).say(range("Stable", 7)).member(has("A", 7, {0, 1, 2})).roster({"A"});
    log.at(3'300).since(3'290).say(range("Stable", 8)).member(has("A", 8, {0, 1, 2, 3})).roster({"A"});
    const GroupTimeline timeline = timelineOf(both(story, log));
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].epochAfter, 8);
}

// A look within a rebalance, whose state may be older than a record's: it shows who is gone, and no end.
TEST(MissedRebalances, ALookWithinARebalanceEndsNone) {
    GroupStory log(GroupType::Classic);
    log.at(900).since(890).say(range("Stable", 7)).member(has("A", 7, {0, 1})).member(has("B", 7, {2}));
    log.roster({"A", "B"});
    log.at(3'100).since(3'090).say(range("Stable", 8)).member(has("A", 8, {0, 1})).member(has("B", 8, {2}));
    log.roster({"A", "B"});
    log.at(3'300).since(3'290).say(range("Stable", 9)).member(has("A", 9, {0, 1, 2})).roster({"A"});
    GroupStory polled(GroupType::Classic, EventSource::Describe);
    polled.at(1'000).say(range("Stable")).member(has("A", -1, {0, 1})).member(has("B", -1, {2})).roster({"A", "B"});
    polled.at(3'000).say(Unchanged{});
    polled.at(3'250).say(range("PreparingRebalance")).roster({"A"});
    const GroupTimeline timeline = timelineOf(both(polled, log));
    ASSERT_EQ(timeline.rebalances().size(), 2u) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[1].epochAfter, 9);
    ASSERT_EQ(timeline.rebalances()[1].moved.size(), 1u);
    EXPECT_EQ(nameOf(timeline, timeline.rebalances()[1].moved[0].from), "B");
    EXPECT_EQ(nameOf(timeline, timeline.rebalances()[1].moved[0].to), "A");
}

TEST(MissedRebalances, ALookInBetweenIsNoSecondOne) {
    GroupStory story = looks();
    story.at(3'250).say(range("PreparingRebalance"));
    story.at(3'500).say(range("Stable")).member(has("A", -1, {0, 1})).member(has("B", -1, {2})).roster({"A", "B"});
    const GroupTimeline timeline = timelineOf(story.events());
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].span.certainty, Certainty::Observed);
    EXPECT_EQ(timeline.rebalances()[0].durationMs(), 250);
}

// From the moment at which all had joined to the record nobody had what changed hands.
TEST(MissedRebalances, RecordsBoundHowLongPartitionsWereNobodys) {
    GroupStory log(GroupType::Classic);
    log.at(1'000).since(990).say(range("Stable", 1)).member(has("A", 1, {0, 1, 2})).roster({"A"});
    log.at(5'000).since(4'840).say(range("Stable", 2)).member(has("A", 2, {0, 1})).member(has("B", 2, {2}));
    log.roster({"A", "B"});
    const GroupTimeline timeline = timelineOf(log.events());
    ASSERT_EQ(timeline.rebalances().size(), 2u) << dump(timeline);
    const MovedPartition& moved = timeline.rebalances()[1].moved.at(0);
    EXPECT_EQ(moved.unownedMs, -1);
    EXPECT_EQ(moved.atLeastMs, 160);
    EXPECT_EQ(moved.certainty, Certainty::Inferred);
}

// A record is stamped before it is replicated: meanwhile the coordinator answers that the generation is completing.
TEST(MissedRebalances, ALookAtTheRoundThatARecordHasEnded) {
    GroupStory polled(GroupType::Classic, EventSource::Describe);
    polled.at(1'000).say(range("PreparingRebalance"));
    polled.at(2'300).say(range("CompletingRebalance"));
    polled.at(2'400).say(range("Stable")).member(has("A", -1, {0, 1})).roster({"A"});
    GroupStory log(GroupType::Classic);
    log.at(2'000).since(1'990).say(range("Stable", 1)).member(has("A", 1, {0, 1})).roster({"A"});
    const GroupTimeline timeline = timelineOf(both(polled, log));
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].span.toMs, 2'000);
}

// After a calm state the members rejoin first: how long that took nobody saw.
TEST(MissedRebalances, AStateThatCannotFollowIsABlindTime) {
    GroupStory polled = looks();
    polled.at(5'000).say(range("CompletingRebalance"));
    polled.at(5'250).say(range("Stable")).member(has("A", -1, {0, 1, 2})).roster({"A"});
    const GroupTimeline timeline = timelineOf(polled.events());
    ASSERT_EQ(timeline.lanes().blind.size(), 1u) << dump(timeline);
    EXPECT_EQ(timeline.lanes().blind[0].span.fromMs, 3'000);
    EXPECT_EQ(timeline.lanes().blind[0].span.toMs, 5'000);
    EXPECT_EQ(timeline.lanes().blind[0].why,
              "CompletingRebalance cannot follow Stable: intermediate states were not observed");
}

// A list tells the state alone.
TEST(MissedRebalances, NobodyIsInAnEmptyGroup) {
    GroupStory polled = looks();
    polled.at(5'000).say(range("Empty"));
    polled.at(7'000).say(Unchanged{});
    const GroupTimeline timeline = timelineOf(polled.events());
    ASSERT_EQ(timeline.lanes().members.size(), 1u);
    EXPECT_EQ(timeline.lanes().members[0].intervals.back().span.toMs, 5'000) << dump(timeline);
}

// After a restart members are told that their coordinator does not know the group, and join again.
TEST(MissedRebalances, ACoordinatorThatDidNotKnowTheGroup) {
    GroupStory polled = looks();
    polled.at(5'000).say(CoordinatorSeen{-1, 14}).say(SourceBlind{"COORDINATOR_LOAD_IN_PROGRESS (14)", false});
    polled.at(5'200).say(range("PreparingRebalance"));
    polled.at(5'400).say(range("Stable")).member(has("A", -1, {0, 1, 2})).roster({"A"});
    const GroupTimeline timeline = timelineOf(polled.events());
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].triggers.at(0).reason, GroupReason::CoordinatorMoved);
}

TEST(MissedRebalances, AMemberThatIsGoneExplainsMoreThanACoordinatorThatWasLoading) {
    GroupStory polled(GroupType::Classic, EventSource::Describe);
    polled.at(1'000).say(range("Stable")).member(has("A", -1, {0, 1})).member(has("B", -1, {2})).roster({"A", "B"});
    polled.at(5'000).say(CoordinatorSeen{-1, 14}).say(SourceBlind{"COORDINATOR_LOAD_IN_PROGRESS (14)", false});
    polled.at(5'200).say(range("PreparingRebalance"));
    polled.at(5'900).say(range("Stable")).member(has("A", -1, {0, 1, 2})).roster({"A"});
    const GroupTimeline timeline = timelineOf(polled.events());
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    const auto& triggers = timeline.rebalances()[0].triggers;
    ASSERT_EQ(triggers.size(), 2u) << dump(timeline);
    EXPECT_EQ(triggers[0].words, "B left or timed out");
    EXPECT_EQ(triggers[1].reason, GroupReason::CoordinatorMoved);
}

// That members keep what they have shows in the generation that they come to with it.
TEST(MissedRebalances, TheModeShowsInTheRebalanceItself) {
    GroupStory log(GroupType::Classic);
    GroupStatus first;
    first.state = "Stable";
    first.epoch = 1;
    first.assignor = "cooperative-sticky";
    log.at(1'000).since(990).say(first).member(has("A", 1, {0, 1})).roster({"A"});
    GroupStatus second = first;
    second.epoch = 2;
    second.mode = "cooperative";
    log.at(5'000).since(4'990).say(second).member(has("A", 2, {0})).member(has("B", 2, {1})).roster({"A", "B"});
    const GroupTimeline timeline = timelineOf(log.events());
    ASSERT_FALSE(timeline.rebalances().empty());
    EXPECT_EQ(timeline.rebalances().back().mode, "cooperative") << dump(timeline);
}

// Nobody saw how long it took, nor when the partition was free.
TEST(MissedRebalances, WhatIsAcrossMissingRecordsHasNoLength) {
    GroupStory log(GroupType::Consumer);
    log.at(1'000).group("Stable", 2, 2).member(has("A", 2, {0})).roster({"A"});
    log.at(2'000).group("Assigning", 3, 2).member(has("A", 2, {}));
    log.at(9'000).since(2'000).say(SourceBlind{"records 21 to 51 are missing", true});
    log.at(9'000).group("Stable", 3, 3).member(has("A", 3, {})).member(has("B", 3, {0})).roster({"A", "B"});
    const GroupTimeline timeline = timelineOf(log.events());
    ASSERT_EQ(timeline.rebalances().size(), 1u) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].durationMs(), -1);
    ASSERT_EQ(timeline.rebalances()[0].moved.size(), 1u) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].moved[0].unownedMs, -1);
}

TEST(WhoIsWaitedFor, IsOfClassicMembersWhoHasNotJoinedAgain) {
    GroupStory wire(GroupType::Classic, EventSource::Exchange);
    wire.at(1'000).member(has("A", 1, {0})).member(has("B", 1, {1}));
    wire.at(2'000).step("B", MemberStepKind::Heartbeat);
    wire.at(3'000).step("A", MemberStepKind::JoinSent).step("C", MemberStepKind::JoinSent);
    EXPECT_EQ(timelineOf(wire.events()).rebalances().back().waitingFor, std::vector{MemberIndex{1}});
}

TEST(WhoIsWaitedFor, MayBeAMemberThatKeepsWhatItHas) {
    GroupStory records(GroupType::Consumer);
    records.at(1'000).group("Stable", 4, 4).member(has("A", 4, {0})).member(has("B", 4, {1})).member(has("C", 4, {2}));
    records.at(5'000).gone("C").group("Reconciling", 5, 5);
    records.at(5'050).member(has("B", 5, {1, 2}));
    records.at(5'460).member(has("A", 5, {0})).group("Stable", 5, 5);
    const GroupTimeline timeline = timelineOf(records.events());
    EXPECT_EQ(nameOf(timeline, timeline.rebalances().back().slowest), "A");
}

TEST(DescribedRebalances, DoNotShowWhoOwnsOrIsMissingInAnEagerOne) {
    GroupStory looks(GroupType::Classic, EventSource::Describe);
    GroupStatus eager;
    eager.mode = "eager";
    looks.at(1'000).say(eager).group("Stable", -1).member(has("A", -1, {0}));
    looks.at(2'000).group("PreparingRebalance", -1);
    EXPECT_TRUE(timelineOf(looks.events()).rebalances().back().waitingFor.empty());
    const GroupTimeline timeline = timelineOf(looks.at(9'000).group("Stable", -1).events());
    ASSERT_EQ(laneText(timeline, 0, 0), "A 1000-2000 | A 2000-9000 | A 9000-");
    EXPECT_EQ(timeline.lanes().partitions[0].intervals[1].span.certainty, Certainty::Inferred);
}

TEST(DescribedRebalances, ABlindTimeAmongManyAnswersIsNoClockThatWasSet) {
    GroupStory looks(GroupType::Classic, EventSource::Describe);
    looks.at(1'000).group("Stable", -1);
    std::vector<GroupEvent> events = looks.at(60'000).say(SourceBlind{"lost", false}).events();
    events.back().evidence.exchange = ExchangeId::None;
    const GroupTimeline timeline = timelineOf(events);
    EXPECT_EQ(timeline.lanes().states.back().span.fromMs, 1'000);
    EXPECT_EQ(timeline.lanes().blind.size(), 1U);
}

TEST(DescribedRebalances, WhatMovedIsNotKnownBesideAnAssignmentThatCannotBeRead) {
    GroupStory looks(GroupType::Classic, EventSource::Describe);
    MemberStatus custom;
    custom.memberId = "b";
    custom.isAssignmentRaw = true;
    looks.at(1'000).group("Stable", -1).member(has("a", -1, {0})).roster({"a"});
    looks.at(10'000).member(custom).roster({"a", "b"});
    looks.at(20'000).roster({"a"});
    looks.at(30'000).member(has("c", -1, {1})).roster({"a", "c"});
    const GroupTimeline timeline = timelineOf(looks.events());
    ASSERT_EQ(timeline.rebalances().size(), 3U) << dump(timeline);
    EXPECT_TRUE(timeline.rebalances()[0].hasRawAssignments) << "it came";
    EXPECT_TRUE(timeline.rebalances()[1].hasRawAssignments) << "it went";
    EXPECT_FALSE(timeline.rebalances()[2].hasRawAssignments);
}

TEST(DescribedRebalances, OneThatIsFoundAfterABlindTimeHasNoLength) {
    GroupStory looks(GroupType::Consumer, EventSource::Describe);
    looks.at(1'000).group("Stable", 2, 2).member(has("A", 2, {0})).roster({"A"});
    looks.at(2'000).say(SourceBlind{"lost", false});
    looks.at(9'000).since(1'000).group("Empty", 3, 3).roster({});
    const GroupTimeline timeline = timelineOf(looks.events());
    ASSERT_EQ(timeline.rebalances().size(), 1U) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].durationMs(), -1);
}

TEST(DescribedRebalances, AStaticMemberThatIsBackIsNone) {
    GroupStory looks(GroupType::Classic, EventSource::Describe);
    MemberStatus member = has("s-1", -1, {0});
    member.instanceId = "i-1";
    looks.at(1'000).group("Stable", -1).member(member).roster({"s-1"});
    member.memberId = "s-2";
    looks.at(2'000).member(member).roster({"s-2"});
    const GroupTimeline timeline = timelineOf(looks.events());
    EXPECT_TRUE(timeline.rebalances().empty()) << dump(timeline);
    EXPECT_EQ(laneText(timeline, 0, 0), "s-1 1000-2000 | s-2 2000-");
}

TEST(DescribedRebalances, RecordsThatAreReadAfterABlindTimeAreNoClockThatWasSet) {
    GroupStory log(GroupType::Consumer);
    log.at(1'000).group("Stable", 2, 2).member(has("a", 2, {0}));
    log.at(2'000).say(SourceBlind{"not allowed", false}).at(30'000).say(SourceBlind{"not allowed", false});
    log.at(5'000).member(has("b", 3, {1})).member(has("a", 3, {0})).group("Stable", 3, 3);
    const GroupTimeline timeline = timelineOf(log.events());
    EXPECT_EQ(std::ranges::count(timeline.lanes().marks, LaneMark::Kind::ClockJump, &LaneMark::kind), 0);
    ASSERT_EQ(timeline.rebalances().size(), 1U) << dump(timeline);
    EXPECT_EQ(timeline.rebalances()[0].span.fromMs, 5'000);
}

TEST(DescribedRebalances, WhatALookFindsUnownedWasSoForAtLeastThatLong) {
    GroupStory looks(GroupType::Classic, EventSource::Describe);
    looks.at(1'000).group("Stable", -1).member(has("a", -1, {0})).member(has("b", -1, {1})).roster({"a", "b"});
    looks.at(3'000).group("PreparingRebalance", -1).roster({"a"});
    GroupStory log(GroupType::Classic);
    log.at(3'019).since(3'015).group("Stable", 7).member(has("a", 7, {0, 1})).roster({"a"});
    const auto movedBeside = [](std::vector<GroupEvent> all, const std::vector<GroupEvent>& more) {
        all.insert(all.end(), more.begin(), more.end());
        const GroupTimeline timeline = timelineOf(all);
        EXPECT_EQ(timeline.rebalances().back().span.doubtMs, 2'000) << dump(timeline);
        return timeline.rebalances().back().moved.at(0);
    };
    const MovedPartition recorded = movedBeside(looks.events(), log.events());
    EXPECT_EQ(recorded.unownedMs, -1);
    EXPECT_EQ(recorded.atLeastMs, 19);
    looks.at(3'250).group("Stable", -1).member(has("a", -1, {0, 1}));
    const MovedPartition looked = movedBeside(looks.events(), {});
    EXPECT_EQ(looked.unownedMs, 250);
    EXPECT_EQ(looked.certainty, Certainty::Inferred);
}

TEST(DescribedRebalances, AMemberRevokesFromWhenItIsToldAndNotFromTheLookBefore) {
    GroupStory log(GroupType::Consumer);
    log.at(1'000).group("Stable", 2, 2).member(has("a", 2, {0, 1}));
    log.at(2'000).member(has("b", 3, {})).group("Reconciling", 3, 3);
    log.at(2'400).member(has("a", 2, {0}, {1}));
    log.at(2'500).member(has("a", 3, {0}));
    log.at(2'600).member(has("b", 3, {1})).group("Stable", 3, 3);
    GroupStory looks(GroupType::Consumer, EventSource::Describe);
    looks.at(2'100).since(2'050).member(has("a", 2, {0}, {1}));
    std::vector<GroupEvent> both = log.events();
    both.push_back(looks.events().front());
    const GroupTimeline timeline = timelineOf(both);
    const auto& phases = timeline.rebalances().back().phases;
    const auto revoke = std::ranges::find(phases, RebalancePhaseKind::Revoke, &RebalancePhase::kind);
    ASSERT_NE(revoke, phases.end()) << dump(timeline);
    EXPECT_EQ(revoke->span.fromMs, 2'400);
}

}  // namespace
}  // namespace brokerscope::stories
