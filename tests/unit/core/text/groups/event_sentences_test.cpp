#include "core/text/groups/event_sentences.h"

#include "core/text/groups/html_report.h"
#include "core/text/groups/rebalance_sentences.h"
#include "tests/unit/core/groups/sources/committing_group.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

// A rebalance every ten seconds.
class EventSentences : public ::testing::Test {
protected:
    void add(GroupReason reason, std::uint32_t member) {
        while (m_timeline.lanes.members.size() <= member) {
            MemberLane lane;
            lane.memberId = lane.clientId = "c-" + std::to_string(m_timeline.lanes.members.size());
            m_timeline.lanes.members.push_back(lane);
        }
        m_nowMs += 10'000;
        Rebalance rebalance;
        rebalance.span = {.fromMs = m_nowMs, .toMs = m_nowMs + 1'000};
        RebalanceTrigger& trigger = rebalance.triggers.emplace_back();
        trigger.reason = reason;
        trigger.member = MemberIndex{member};
        m_timeline.rebalances.push_back(rebalance);
    }
    void deploy(std::uint32_t members, bool startsFirst) {
        for (std::uint32_t old = 0; old < members; ++old) {
            add(startsFirst ? GroupReason::Joined : GroupReason::Left, startsFirst ? members + old : old);
            add(startsFirst ? GroupReason::Left : GroupReason::Joined, startsFirst ? old : members + old);
        }
    }
    std::vector<std::string> messages() const {
        std::vector<std::string> all;
        std::ranges::transform(groupEvents(m_timeline, {}), std::back_inserter(all), &EventSentence::message);
        return all;
    }

    TimelineSnapshot m_timeline;
    std::int64_t m_nowMs = CommittingGroup::kStartMs;
};

TEST_F(EventSentences, ADeploymentOfAnySizeAndOrderIsOneEvent) {
    for (const std::uint32_t members : {2U, 3U, 30U, 300U}) {
        for (const bool startsFirst : {false, true}) {
            m_timeline = {};
            deploy(members, startsFirst);
            const std::string replaced = std::to_string(members) + " members were replaced one by one in ";
            EXPECT_THAT(messages(), ElementsAre(::testing::StartsWith(replaced)));
        }
    }
}

TEST_F(EventSentences, AFailureIsNeverPartOfADeployment) {
    deploy(2, true);
    add(GroupReason::SessionTimeout, 2);
    add(GroupReason::Joined, 4);
    EXPECT_THAT(messages(), ElementsAre("c-4 joined.", "c-2 timed out.",
                                        "2 members were replaced one by one in 31 s. That took 4 rebalances."));
}

TEST_F(EventSentences, ATimeoutHasItsHarmEvenIfTheMovesAreUnknown) {
    add(GroupReason::PollTimeout, 0);
    m_timeline.incidents.push_back({.timeMs = m_nowMs,
                                    .member = MemberIndex{0},
                                    .reason = GroupReason::PollTimeout,
                                    .silentSinceMs = m_nowMs - 20'000,
                                    .partitions = 2});
    EXPECT_THAT(messages(), ElementsAre("c-0 stopped polling. 2 partitions were unread for at least 20 s."));
}

TEST_F(EventSentences, ScalingUpAndDownIsNoDeployment) {
    for (const GroupReason reason : {GroupReason::Joined, GroupReason::Left}) {
        add(reason, 1);
        add(reason, 2);
    }
    EXPECT_THAT(messages(), ElementsAre("c-2 left.", "c-1 left.", "c-2 joined.", "c-1 joined."));
}

TEST_F(EventSentences, TheShortestFlagStillNamesAFailure) {
    add(GroupReason::Joined, 0);
    add(GroupReason::Joined, 1);
    add(GroupReason::SessionTimeout, 2);
    EXPECT_THAT(
        rebalanceCaptions(m_timeline, 0, 2),
        ElementsAre("c-2 timed out, 2 joined · 0 moved", "c-2 timed out, 2 joined", "c-2 timed out", "timed out"));
}

TEST(BackwardCommits, OneJustAfterACoordinatorMovedIsNotCalledAReset) {
    CommittingGroup group(1);
    group.mark(10'000, LaneMark::Kind::CoordinatorMoved);
    group.mark(14'000, LaneMark::Kind::OffsetReset);
    group.mark(90'000, LaneMark::Kind::OffsetReset);
    const std::vector<EventSentence> events = groupEvents(*group.until(100'000), {});
    EXPECT_THAT(events.at(0).message, HasSubstr("Offsets were reset"));
    EXPECT_THAT(events.at(1).message, HasSubstr("just after the coordinator moved"));
    EXPECT_TRUE(events.at(1).isRoutine);
}

TEST(SilenceSentence, ItForetellsARemovalOnlyWhileThatIsPossible) {
    const SilentMember member{.memberId = "c-2-id", .name = "c-2", .usualMs = 2'000, .expiresMs = 45'000};
    EXPECT_THAT(silenceSentence(member, 31'000), ::testing::EndsWith("the broker removes it in about 14 s."));
    EXPECT_THAT(silenceSentence(member, 90'000), ::testing::EndsWith("so it is still running."));
}

TEST(CoordinatorMoves, ThoseOfSeveralGroupsAreOneEventUnlessAnOutageHasThem) {
    std::vector<EventSentence> moves;
    for (const std::int64_t timeMs : {100'000, 101'000, 104'000, 200'000, 300'000, 302'000}) {
        moves.push_back({.fromMs = timeMs, .message = {}, .isCoordinatorMove = true, .group = std::to_string(timeMs)});
    }
    std::vector<EventSentence> brokers{{.fromMs = 305'000, .toMs = 340'000, .message = "Broker 3 was away."}};
    addCoordinatorMoves(brokers, moves);
    ASSERT_EQ(brokers.size(), 2U);
    EXPECT_EQ(brokers[1].caption, "3 groups got a new coordinator");
    EXPECT_EQ(brokers[1].fromMs, 100'000);
    EXPECT_EQ(brokers[1].toMs, 104'000);
}

TEST(AllGroupsInAReport, BrokersAndGroupsShareAnAxisAndNamesStayText) {
    CommittingGroup group(1);
    group.timeOut(0, 50'000, 95'000);
    const SharedTimeline first = group.until(100'000);
    group.draft().group = "<img src=x>";
    Finding outage;
    outage.code = "BROKER_UNRESPONSIVE";
    outage.subject.broker = 3;
    outage.episodes = {{.fromMs = CommittingGroup::kStartMs + 20'000, .toMs = CommittingGroup::kStartMs + 50'000}};
    const std::string html =
        htmlReport({.source = "a.bsrec", .findings = {outage}, .timelines = {first, group.until(100'000)}});
    EXPECT_THAT(html,
                HasSubstr(R"(<i class="away" style="left:20.0%;width:30.0%" title="Broker 3 was away for 30 s">)"));
    EXPECT_THAT(html, HasSubstr(R"(<i class="silent" style="left:50.0%;width:45.0%">)"));
    EXPECT_THAT(html, HasSubstr("<td>&lt;img src=x&gt;</td>"));
    EXPECT_THAT(html, Not(HasSubstr("<img src=x>")));
}

}  // namespace
}  // namespace brokerscope
