#include "core/text/groups/event_sentences.h"

#include "core/investigation/events/cluster_events.h"
#include "core/text/groups/event_summary.h"
#include "core/text/groups/html_report.h"
#include "tests/support/concluded_events.h"
#include "tests/unit/core/groups/sources/committing_group.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

// A rebalance every ten seconds. A member that departs without having joined was there from the start.
class EventSentences : public ::testing::Test {
protected:
    void add(GroupReason reason, std::uint32_t member) {
        auto& members = m_timeline.lanes.members;
        while (members.size() <= member) {
            MemberLane lane;
            lane.memberId = lane.clientId = "c-" + std::to_string(members.size());
            members.push_back(lane);
        }
        m_nowMs += 10'000;
        std::vector<MemberInterval>& intervals = members.change(member).intervals;
        if (reason == GroupReason::Joined || intervals.empty()) {
            intervals.emplace_back().wasThere = reason != GroupReason::Joined;
            intervals.back().span.fromMs = intervals.back().wasThere ? CommittingGroup::kStartMs : m_nowMs;
        }
        if (reason != GroupReason::Joined) {
            intervals.back().span.toMs = m_nowMs;
            m_timeline.incidents.push_back({.timeMs = m_nowMs, .member = MemberIndex{member}, .reason = reason});
        }
        Rebalance rebalance;
        rebalance.number = static_cast<std::uint32_t>(m_timeline.rebalances.size() + 1);
        rebalance.span = {.fromMs = m_nowMs, .toMs = m_nowMs + 1'000};
        RebalanceTrigger& trigger = rebalance.triggers.emplace_back();
        trigger.reason = reason;
        trigger.member = MemberIndex{member};
        m_timeline.rebalances.push_back(rebalance);
        m_timeline.lastMs = rebalance.span.toMs;
    }
    // Replaces the members from `first` on with the next ones.
    void deploy(std::uint32_t members, bool startsFirst, std::uint32_t first = 0, GroupReason end = GroupReason::Left) {
        for (std::uint32_t old = first; old < first + members; ++old) {
            add(startsFirst ? GroupReason::Joined : end, startsFirst ? members + old : old);
            add(startsFirst ? end : GroupReason::Joined, startsFirst ? old : members + old);
        }
    }
    std::vector<std::string> texts(std::string InvestigationEvent::*text = &InvestigationEvent::message) const {
        std::vector<std::string> all;
        std::ranges::transform(groupEvents(TimelineSnapshot(m_timeline), {}), std::back_inserter(all), text);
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
            EXPECT_THAT(texts(), ElementsAre(::testing::StartsWith(replaced)));
        }
    }
}

TEST_F(EventSentences, DeploymentsThatFollowEachOtherAtOnceStayApart) {
    for (const bool startsFirst : {false, true}) {
        m_timeline = {};
        deploy(4, startsFirst);
        deploy(4, startsFirst, 4, GroupReason::SessionTimeout);
        deploy(4, startsFirst, 8);
        EXPECT_THAT(texts(&InvestigationEvent::caption),
                    ElementsAre("Deployment", "Deployment, timeouts", "Deployment"));
        EXPECT_EQ(texts(&InvestigationEvent::summary).at(1), "4 members replaced");
    }
}

TEST_F(EventSentences, AnEventIsComparedWithThePreviousAndTheLastHarmlessOne) {
    deploy(2, true);
    deploy(2, true, 2, GroupReason::SessionTimeout);
    deploy(2, true, 4, GroupReason::SessionTimeout);
    const std::vector<InvestigationEvent> events = groupEvents(m_timeline, {});
    ASSERT_EQ(events.size(), 3U);
    EXPECT_EQ(events[0].previous.value_or(ComparedEvent()).fromMs, events[1].fromMs);
    EXPECT_EQ(events[0].lastHarmless.value_or(ComparedEvent()).fromMs, events[2].fromMs);
    EXPECT_EQ(events[1].lastHarmless, std::nullopt);
    EXPECT_EQ(events[2].previous, std::nullopt);
}

TEST_F(EventSentences, AFailureAfterADeploymentIsAnEventOfItsOwn) {
    deploy(2, true);
    add(GroupReason::SessionTimeout, 2);
    add(GroupReason::Joined, 4);
    EXPECT_THAT(texts(), ElementsAre("1 member was replaced in 11 s; the old member timed out.",
                                     "2 members were replaced one by one in 31 s. That took 4 rebalances."));
}

TEST_F(EventSentences, UnknownDeparturesDoNotReassure) {
    deploy(3, true, 0, GroupReason::Unknown);
    EXPECT_THAT(texts(), ElementsAre(HasSubstr("; the old members left or timed out")));
    EXPECT_FALSE(groupEvents(m_timeline, {}).front().cost.longestMs.isKnown());
}

TEST_F(EventSentences, ATimeoutHasItsHarmEvenIfTheMovesAreUnknown) {
    add(GroupReason::PollTimeout, 0);
    GroupIncident& departure = m_timeline.incidents.changeBack();
    departure.silentSinceMs = m_nowMs - 20'000;
    departure.partitions = 2;
    departure.isLogged = true;
    EXPECT_THAT(texts(), ElementsAre("c-0 stopped polling. 2 partitions paused, for at least 20 s."));
}

TEST_F(EventSentences, ScalingUpAndDownIsNoDeployment) {
    for (const GroupReason reason : {GroupReason::Joined, GroupReason::Left}) {
        add(reason, 1);
        add(reason, 2);
    }
    EXPECT_THAT(texts(&InvestigationEvent::summary), ElementsAre("2 members left", "2 members joined"));
}

TEST_F(EventSentences, NamesStayTextInTheSummary) {
    add(GroupReason::Joined, 0);
    m_timeline.group = "<b>*g*</b>\n# @all";
    m_timeline.lanes.members.change(0).clientId = "[x](y)";
    const std::string text = summaryMarkdown(groupEventSummary(m_timeline, {}, groupEvents(m_timeline, {}), {}));
    EXPECT_THAT(text, HasSubstr(R"(## Group \<b\>\*g\*\</b\>)"));
    EXPECT_THAT(text, HasSubstr(R"(\[x\](y) joined.)"));
    EXPECT_THAT(text, Not(HasSubstr("\n# ")));
}

TEST(PeakLag, ReadingsThatAreFarApartGiveALowerBound) {
    LagHistory lags;
    for (const auto& [timeMs, lag] : {std::pair(0, 5), {5'000, 70}, {10'000, 9}, {60'000, 3}}) {
        lags.push_back({.group = "g", .timeMs = timeMs, .lag = lag, .partitions = {}, .problem = {}});
    }
    EXPECT_EQ(peakLag(lags, 0, 10'000), (Figure{70, Figure::Bound::About}));
    EXPECT_EQ(peakLag(lags, 8'000, 60'000), (Figure{9, Figure::Bound::AtLeast}));
    EXPECT_FALSE(peakLag(lags, 20'000, 30'000).isKnown());
}

TEST(BackwardCommits, OneJustAfterACoordinatorMovedIsNotCalledAReset) {
    CommittingGroup group(1);
    group.mark(10'000, LaneMark::Kind::CoordinatorMoved);
    group.mark(14'000, LaneMark::Kind::OffsetReset);
    group.mark(90'000, LaneMark::Kind::OffsetReset);
    const std::vector<InvestigationEvent> events = groupEvents(*group.until(100'000), {});
    EXPECT_THAT(events.at(0).message, HasSubstr("Offsets were reset"));
    EXPECT_THAT(events.at(1).message, HasSubstr("just after the coordinator moved"));
    EXPECT_TRUE(events.at(1).isRoutine);
}

TEST(SilenceSentence, ItForetellsARemovalOnlyWhileThatIsPossible) {
    const SilentMember member{.memberId = "c-2-id", .name = "c-2", .usualMs = 2'000, .expiresMs = 45'000};
    EXPECT_THAT(silenceSentence(member, 31'000), ::testing::EndsWith("the broker removes it in about 14 s."));
    EXPECT_THAT(silenceSentence(member, 90'000), ::testing::EndsWith("so it is still running."));
}

TEST_F(EventSentences, AStartCountsMoreMembersThanARebalanceNames) {
    for (std::uint32_t member = 0; member < 2 * kMaxRebalanceTriggers; ++member) {
        add(GroupReason::Joined, member);
    }
    Rebalance all = m_timeline.rebalances[0];
    all.span.toMs = m_timeline.lastMs;
    for (std::size_t position = 1; position < kMaxRebalanceTriggers; ++position) {
        all.triggers.push_back(m_timeline.rebalances[position].triggers.front());
    }
    m_timeline.rebalances = {};
    m_timeline.rebalances.push_back(all);
    EXPECT_THAT(groupEvents(m_timeline, {}).front().message, ::testing::StartsWith("200 members joined."));
}

TEST_F(EventSentences, ASummaryOfPartOfAnEventSaysThatItsCostIsWhole) {
    deploy(3, true);
    const LaneSpan part{.fromMs = m_timeline.lastMs - 15'000, .toMs = m_timeline.lastMs};
    const EventSummary summary = groupEventSummary(m_timeline, {}, groupEvents(m_timeline, {}), part);
    EXPECT_THAT(summary.notes, ::testing::Contains(HasSubstr("is listed with its whole cost")));
}

TEST(CoordinatorMoves, ThoseOfSeveralGroupsAreOneEventUnlessAnOutageHasThem) {
    std::map<std::string, std::shared_ptr<const ConcludedEvents>> moves;
    for (const std::int64_t timeMs : {100'000, 101'000, 104'000, 200'000, 300'000, 302'000}) {
        moves[std::to_string(timeMs)] = std::make_shared<const ConcludedEvents>(
            1, InvestigationEvent{.fromMs = timeMs, .toMs = timeMs, .isCoordinatorMove = true});
    }
    const auto outage = std::make_shared<Finding>();
    outage->code = "BROKER_UNRESPONSIVE";
    outage->episodes = {{.fromMs = 305'000, .toMs = 340'000}};
    const ConcludedEvents brokers = concludeClusterEvents(std::vector<SharedFinding>{outage}, moves);
    ASSERT_EQ(brokers.size(), 2U);
    EXPECT_EQ(brokers[1].caption, "3 groups got a new coordinator");
    EXPECT_EQ(brokers[1].fromMs, 100'000);
    EXPECT_EQ(brokers[1].toMs, 104'000);
}

TEST(AllGroupsInAReport, ItBeginsWithTheSummaryAndOnlyNamesQuietGroups) {
    CommittingGroup group(1);
    const SharedTimeline quiet = group.until(100'000);
    group.draft().group = "reset";
    group.mark(90'000, LaneMark::Kind::OffsetReset);
    const std::string html =
        htmlWithEvents({.source = "a.bsrec", .findings = {}, .timelines = {quiet, group.until(100'000)}});
    EXPECT_LT(html.find("Offsets were reset"), html.find("No findings"));
    EXPECT_THAT(html, HasSubstr("No event or finding in 1 group, as far as observed: g."));
    EXPECT_THAT(html, Not(HasSubstr("<h2>Group g</h2>")));
    EXPECT_THAT(html, HasSubstr("<h2>Group reset</h2>"));
}

TEST(AllGroupsInAReport, BrokersAndGroupsShareAnAxisAndNamesStayText) {
    CommittingGroup group(1);
    group.timeOut(0, 50'000, 95'000);
    group.draft().incidents.changeBack().isLogged = true;
    const SharedTimeline first = group.until(100'000);
    group.draft().group = "<img src=x>";
    Finding outage;
    outage.code = "BROKER_UNRESPONSIVE";
    outage.subject.broker = 3;
    outage.episodes = {{.fromMs = CommittingGroup::kStartMs + 20'000, .toMs = CommittingGroup::kStartMs + 50'000}};
    const std::string html =
        htmlWithEvents({.source = "a.bsrec", .findings = {outage}, .timelines = {first, group.until(100'000)}});
    EXPECT_THAT(html,
                HasSubstr(R"(<i class="away" style="left:20.0%;width:30.0%" title="Broker 3 was away for 30 s">)"));
    EXPECT_THAT(html, HasSubstr(R"(<i class="stalled" style="left:50.0%;width:45.0%">)"));
    EXPECT_THAT(html, HasSubstr("<td>&lt;img src=x&gt;</td>"));
    EXPECT_THAT(html, Not(HasSubstr("<img src=x>")));
}

}  // namespace
}  // namespace brokerscope
