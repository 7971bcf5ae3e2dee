#include "core/investigation/detectors/run_findings.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/member_names.h"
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
    const MemberIndex slowest = longest->cause == UnreadCause::Revocation ? longest->member : rebalance.slowest;
    std::string detail = "stopped " + pauseClause(timeline, sum.cost(), "");
    FindingSubject subject{.group = timeline.group};
    Occurrence stall{.timeMs = longest->toMs, .evidence = {}};
    if (slowest != MemberIndex::None) {
        const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(slowest)];
        detail += fmt::format(", waiting for {}{}", shortMemberName(timeline.lanes, slowest),
                              longest->cause == UnreadCause::Revocation ? " to revoke" : "");
        subject.clientId = lane.clientId.empty() ? std::nullopt : std::optional(lane.clientId);
        stall.memberId = lane.memberId;
    }
    stall.detail = std::move(detail);
    stall.events = {stateEvidence(timeline, longest->fromMs), stateEvidence(timeline, longest->toMs)};
    stall.isInferred = longest->fromMs < rebalance.span.fromMs - rebalance.span.doubtMs;
    stall.values = {.onsetMs = longest->fromMs, .isOngoing = false};
    tallies.hit("SLOW_REJOIN/stall", subject, stall);
}

}  // namespace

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
void reportStalls(const TimelineSnapshot& timeline, FindingTallies& tallies) {
    if (timeline.protocolType == "connect" || timeline.type == GroupType::Share || timeline.rebalances.empty()) {
        return;
    }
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
            }
        }
        if (worst != nullptr) {
            reportStall(timeline, *worst, unread->endingIn(worst->span.fromMs - 1, worst->span.toMs), tallies);
        }
    }
}

}  // namespace brokerscope
