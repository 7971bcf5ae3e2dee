#include "core/investigation/detectors/run_findings.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/late_member.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/member_pauses.h"
#include "core/groups/timeline/shared_host.h"
#include "core/groups/timeline/unread_partitions.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope {
namespace {

// With the sentence before them, the names must fit into the detail of a finding.
constexpr std::size_t kMaxMemberListBytes = 200;

bool isWarningCode(std::string_view code) {
    return findingKinds().at(std::string(code)).severity != Severity::Note;
}

// "120 partitions for up to 1 min 2 s"
std::string pauseClause(const TimelineSnapshot& timeline, const UnreadCost& cost, std::string_view verb) {
    return fmt::format("{} {}for {} {}", counted(cost.partitions.value, GroupTasks(timeline).noun()), verb,
                       cost.longestMs.bound == Figure::Bound::AtLeast ? "at least" : "up to",
                       roundedDuration(cost.longestMs.value));
}

// The most frequent warning, or else the most frequent note.
std::string_view commonCode(std::span<const MemberFailure> failures) {
    std::map<std::string_view, std::size_t> counts;
    for (const MemberFailure& failure : failures) {
        ++counts[failure.code];
    }
    return std::ranges::max_element(
               counts, {}, [](const auto& entry) { return std::pair(isWarningCode(entry.first), entry.second); })
        ->first;
}

// "a, b and 14 more"
std::string listOfMembers(const std::set<std::string>& names) {
    std::string list;
    std::size_t listed = 0;
    for (const std::string& name : names) {
        if (listed > 0 && list.size() + name.size() > kMaxMemberListBytes) {
            return fmt::format("{} and {} more", list, names.size() - listed);
        }
        list += listed++ > 0 ? ", " + name : name;
    }
    return list;
}

std::string failuresText(const TimelineSnapshot& timeline, std::size_t position,
                         std::span<const MemberFailure> failures) {
    const RebalanceRun& run = rebalanceRuns(timeline)->list[position];
    std::set<std::string> names;
    std::size_t pollTimeouts = 0;
    UnreadSum unread;
    for (const MemberFailure& failure : failures) {
        addDeparture(unread, timeline, *failure.departure);
        names.insert(shortMemberName(timeline.lanes, failure.departure->member));
        pollTimeouts += failure.departure->reason == GroupReason::PollTimeout ? 1 : 0;
    }
    std::string_view verb = pollTimeouts == 0 ? "timed out" : "timed out or stopped polling";
    verb = pollTimeouts == failures.size() ? "stopped polling" : verb;
    std::string text = fmt::format("{} members {}", failures.size(), verb);
    text += run.kind == EventKind::Deployment ? " in a deployment" : "";
    text += run.kind == EventKind::Outage ? ", which stopped the group" : "";
    if (const UnreadCost cost = unread.cost(); cost.longestMs.isKnown() && cost.longestMs.value > 0) {
        text += ", leaving " + pauseClause(timeline, cost, "unread ");
    }
    if (const std::string host = sharedHostText(timeline, position); !host.empty()) {
        return fmt::format("{}. {}", text, host);
    }
    return fmt::format("{}: {}", text, listOfMembers(names));
}

void reportRunFailures(const TimelineSnapshot& timeline, std::size_t position, std::span<const MemberFailure> failures,
                       FindingTallies& tallies) {
    const auto isAsFirst = [&failures](const MemberFailure& failure) {
        return failure.subject == failures.front().subject && failure.code == failures.front().code;
    };
    const auto runs = rebalanceRuns(timeline);
    if (position == runs->list.size() || failures.size() == 1 ||
        (runs->list[position].isLoop && std::ranges::all_of(failures, isAsFirst))) {
        for (const MemberFailure& failure : failures) {
            tallies.hit(failure.code, failure.subject, failure.occurrence);
        }
        return;
    }
    Occurrence whole = failures.back().occurrence;
    whole.detail = failuresText(timeline, position, failures);
    whole.memberId.clear();
    whole.events.clear();
    whole.values.onsetMs = runs->list[position].fromMs;
    for (const MemberFailure& failure : failures) {
        whole.isInferred = whole.isInferred || failure.occurrence.isInferred;
        whole.events.insert(whole.events.end(), failure.occurrence.events.begin(), failure.occurrence.events.end());
    }
    std::string_view code = commonCode(failures);
    if (isWarningCode(code) && code.starts_with("SESSION_TIMEOUT") && !sharedHostText(timeline, position).empty()) {
        code = "SESSION_TIMEOUT/host";
    }
    tallies.hit(code, {.group = timeline.group}, whole);
}

EventEvidence stateEvidence(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    const auto& states = timeline.lanes.states;
    return states.empty() ? EventEvidence()
                          : states[std::min(firstEndingAfter(states, timeMs), states.size() - 1)].evidence;
}

bool hasSeenJoins(const Rebalance& rebalance) {
    return std::ranges::any_of(rebalance.phases, [](const RebalancePhase& phase) {
        return phase.kind == RebalancePhaseKind::JoinWait && phase.member != MemberIndex::None;
    });
}

FindingSubject subjectOfLateMember(const TimelineSnapshot& timeline, MemberIndex member, Occurrence& occurrence) {
    const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(member)];
    occurrence.memberId = lane.memberId;
    FindingSubject subject{.group = timeline.group};
    if (!lane.clientId.empty()) {
        subject.clientId = lane.clientId;
    }
    return subject;
}

// Empty: its last commit is unknown.
std::string lastCommitClause(const LateMember& late, std::int64_t waitFromMs) {
    if (late.lastCommitMs < 0) {
        return {};
    }
    return fmt::format(", whose last commit was {} before it began", roundedDuration(waitFromMs - late.lastCommitMs));
}

// False: commits single out no member.
bool reportLateMember(const TimelineSnapshot& timeline, const LaneSpan& wait, Occurrence stall,
                      FindingTallies& tallies) {
    const auto late = lateMember(timeline, wait);
    if (!late) {
        return false;
    }
    stall.detail = fmt::format("{} for {}{}", roundedDuration(std::min(wait.toMs, timeline.lastMs) - wait.fromMs),
                               shortMemberName(timeline.lanes, late->member), lastCommitClause(*late, wait.fromMs));
    stall.isInferred = true;
    const FindingSubject subject = subjectOfLateMember(timeline, late->member, stall);
    tallies.hit(wait.toMs == kStillGoing ? "SLOW_REJOIN/holding" : "SLOW_REJOIN/held", subject, stall);
    return true;
}

// Only polls show that a rebalance lasts. A log or a capture may merely lack its end.
void reportOngoingWait(const TimelineSnapshot& timeline, FindingTallies& tallies) {
    const LaneSpan& wait = timeline.rebalances.back().span;
    const std::int64_t waitedMs = timeline.lastMs - wait.fromMs;
    const EventEvidence state = stateEvidence(timeline, timeline.lastMs);
    if (wait.toMs <= timeline.lastMs || waitedMs < kMinHarmfulPauseMs || state.source != EventSource::Describe) {
        return;
    }
    const Occurrence stall{.timeMs = timeline.lastMs,
                           .evidence = {},
                           .detail = "has been in progress for " + roundedDuration(waitedMs),
                           .events = {state},
                           .lastedMs = waitedMs,
                           .values = {.isOngoing = true}};
    if (!reportLateMember(timeline, {.fromMs = wait.fromMs, .doubtMs = wait.doubtMs}, stall, tallies)) {
        tallies.hit("SLOW_REJOIN/stall", {.group = timeline.group}, stall);
    }
}

// When most partitions last advanced in a stall of all of them that the rebalance ended. Nothing: it ended none.
std::optional<std::int64_t> startOfFullStall(const TimelineSnapshot& timeline, const Rebalance& rebalance,
                                             const GroupLag& lag) {
    for (const LagEpisode& episode : episodesOf(lag)) {
        if (episode.state == LagState::Stuck && !episode.isOpen() && episode.fromMs() < rebalance.span.fromMs &&
            endsFullStall(timeline, rebalance.span.toMs, episode.partitionCount(), episode.toMs())) {
            std::vector<std::int64_t> startsMs;
            std::ranges::transform(episode.parts, std::back_inserter(startsMs), &LagEpisode::Part::fromMs);
            std::ranges::sort(startsMs);
            return startsMs[startsMs.size() / 2];
        }
    }
    return std::nullopt;
}

// A wait without a pause in the timeline: cooperative members go on reading, and records show only a rebalance's end.
void reportHiddenWait(const TimelineSnapshot& timeline, const Rebalance& rebalance, const GroupLag& lag,
                      FindingTallies& tallies) {
    LaneSpan wait = rebalance.span;
    if (wait.toMs - wait.fromMs < kMinHarmfulPauseMs || wait.certainty == Certainty::Inferred) {
        wait.fromMs = startOfFullStall(timeline, rebalance, lag).value_or(wait.toMs);
        wait.doubtMs = kRebalanceNoticeMs;
    }
    if (wait.toMs - wait.fromMs >= kMinHarmfulPauseMs) {
        reportLateMember(timeline, wait,
                         {.timeMs = wait.toMs,
                          .evidence = {},
                          .events = {stateEvidence(timeline, wait.fromMs), stateEvidence(timeline, wait.toMs)},
                          .values = {.onsetMs = wait.fromMs, .isOngoing = false}},
                         tallies);
    }
}

// Of the longest harmful pause that the rebalance ended.
void reportStall(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::span<const UnreadPeriod> periods,
                 FindingTallies& tallies) {
    UnreadSum sum;
    const UnreadPeriod* longest = nullptr;
    for (const UnreadPeriod& period : periods) {
        if (period.isHarmful) {
            sum.add(period, 0, timeline.lastMs);
            longest =
                longest == nullptr || period.toMs - period.fromMs > longest->toMs - longest->fromMs ? &period : longest;
        }
    }
    if (longest == nullptr) {
        return;
    }
    Occurrence stall{.timeMs = longest->toMs,
                     .evidence = {},
                     .detail = "stopped " + pauseClause(timeline, sum.cost(), ""),
                     .isInferred = longest->fromMs < rebalance.span.fromMs - rebalance.span.doubtMs,
                     .events = {stateEvidence(timeline, longest->fromMs), stateEvidence(timeline, longest->toMs)},
                     .values = {.onsetMs = longest->fromMs, .isOngoing = false}};
    const bool isRevocation = longest->cause == UnreadCause::Revocation;
    const MemberIndex slowest = isRevocation ? longest->member : rebalance.slowest;
    if (slowest != MemberIndex::None) {
        stall.detail =
            fmt::format("{} for {}{}", roundedDuration(longest->toMs - longest->fromMs),
                        shortMemberName(timeline.lanes, slowest), isRevocation ? " to revoke its partitions" : "");
        const FindingSubject subject = subjectOfLateMember(timeline, slowest, stall);
        tallies.hit("SLOW_REJOIN/held", subject, stall);
    } else if (!reportLateMember(timeline, {.fromMs = longest->fromMs, .toMs = longest->toMs}, stall, tallies)) {
        tallies.hit("SLOW_REJOIN/stall", {.group = timeline.group}, stall);
    }
}

}  // namespace

bool endsFullStall(const TimelineSnapshot& timeline, std::int64_t rebalanceEndMs, std::size_t stalledPartitions,
                   std::int64_t stallEndMs) {
    constexpr std::int64_t kMaxFirstCommitMs = 10'000;  // two default commit intervals
    return rebalanceEndMs <= stallEndMs && stallEndMs - rebalanceEndMs <= kMaxFirstCommitMs && stalledPartitions > 1 &&
           stalledPartitions == unreadPartitions(timeline)->partitionCount();
}

void reportFailures(const TimelineSnapshot& timeline, std::span<const MemberFailure> failures,
                    FindingTallies& tallies) {
    while (!failures.empty()) {
        const auto runs = rebalanceRuns(timeline);
        const std::size_t position = runs->positionAt(failures.front().departure->timeMs);
        const auto end = std::ranges::find_if(failures, [&](const MemberFailure& failure) {
            return runs->positionAt(failure.departure->timeMs) != position;
        });
        reportRunFailures(timeline, position, {failures.begin(), end}, tallies);
        failures = {end, failures.end()};
    }
}

// Where the members' own joins are seen, SLOW_REJOIN names the late one. Connect leaves tasks unassigned on purpose.
void reportStalls(const TimelineSnapshot& timeline, const GroupLag& lag, FindingTallies& tallies) {
    if (timeline.protocolType == "connect" || timeline.type == GroupType::Share || timeline.rebalances.empty()) {
        return;
    }
    reportOngoingWait(timeline, tallies);
    const auto unread = unreadPartitions(timeline);
    for (const RebalanceRun& run : rebalanceRuns(timeline)->list) {
        const Rebalance* worst = nullptr;
        std::int64_t worstMs = 0;
        for (std::size_t at = run.firstRebalance; at < run.firstRebalance + run.rebalances && run.failures() == 0;
             ++at) {
            const Rebalance& rebalance = timeline.rebalances[at];
            if (rebalance.span.toMs == kStillGoing || hasSeenJoins(rebalance)) {
                continue;
            }
            if (const UnreadCost cost = rebalanceCost(timeline, at); cost.isHarmful && cost.longestMs.value > worstMs) {
                worst = &rebalance;
                worstMs = cost.longestMs.value;
            } else if (!cost.isHarmful) {
                reportHiddenWait(timeline, rebalance, lag, tallies);
            }
        }
        if (worst != nullptr) {
            reportStall(timeline, *worst, unread->endingIn(worst->span.fromMs - 1, worst->span.toMs), tallies);
        }
    }
}

}  // namespace brokerscope
