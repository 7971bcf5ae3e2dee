#include "core/groups/timeline/membership_steps.h"

#include "core/groups/timeline/departures.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A poll or a request may show a member's join or departure this long before its rebalance.
constexpr std::int64_t kMaxChangeLeadMs = 10'000;

MembershipStep rebalanceStep(const TimelineSnapshot& timeline, std::size_t position) {
    const LaneSpan& span = timeline.rebalances[position].span;
    const auto& states = timeline.lanes.states;
    const std::size_t after = firstEndingAfter(states, span.toMs);
    return {.fromMs = span.fromMs,
            .toMs = span.toMs,
            .firstChangeMs = span.fromMs,
            .rebalance = position,
            .endsEmpty = after < states.size() && states[after].state == "Empty"};
}

// Null: no rebalance followed from it.
MembershipStep* stepAt(std::vector<MembershipStep>& steps, std::int64_t timeMs, const RebalanceList& rebalances) {
    std::size_t at = firstEndingAfter(rebalances, timeMs - 1);
    // A change that interrupts a rebalance belongs to the next one.
    if (at + 1 < rebalances.size() && rebalances[at].isInterrupted && rebalances[at].span.toMs == timeMs) {
        ++at;
    }
    return at < rebalances.size() && rebalances[at].span.fromMs - timeMs <= kMaxChangeLeadMs ? &steps[at] : nullptr;
}

// Records that are read from the middle name a departing member that has no intervals.
void addUnseenDepartures(const TimelineSnapshot& timeline, MembershipStep& step) {
    for (const RebalanceTrigger& trigger : timeline.rebalances[step.rebalance].triggers) {
        const bool isDeparture =
            isFailure(trigger.reason) || trigger.reason == GroupReason::Left || trigger.reason == GroupReason::Unknown;
        if (isDeparture && trigger.member != MemberIndex::None &&
            timeline.lanes.members[static_cast<std::size_t>(trigger.member)].intervals.empty()) {
            step.departures.push_back({trigger.member, trigger.reason, trigger.certainty});
        }
    }
}

std::int64_t absenceStartMs(const TimelineSnapshot& timeline, const GroupIncident& replaced) {
    const auto& intervals = timeline.lanes.members[static_cast<std::size_t>(replaced.member)].intervals;
    if (const std::size_t at = firstEndingAfter(intervals, replaced.timeMs - 1);
        at < intervals.size() && intervals[at].isAway) {
        return intervals[at].span.fromMs;
    }
    return replaced.lastSign.timeMs >= 0 ? replaced.lastSign.timeMs : replaced.timeMs;
}

// When a static member that returned at `joinedMs` had its partitions again.
std::int64_t assignedMs(const TimelineSnapshot& timeline, MemberIndex member, std::int64_t joinedMs) {
    for (const MemberInterval& interval : timeline.lanes.members[static_cast<std::size_t>(member)].intervals) {
        if (interval.span.fromMs >= joinedMs && interval.assigned != nullptr && !interval.assigned->empty()) {
            return interval.span.fromMs - joinedMs <= kMaxChangeLeadMs ? interval.span.fromMs : joinedMs;
        }
    }
    return joinedMs;
}

// The times at which members came and went, ascending. Those that were there at the first look came at INT64_MIN.
struct Presences {
    std::vector<std::int64_t> arrivalsMs;
    std::vector<std::int64_t> exitsMs;

    std::size_t countBefore(std::int64_t timeMs) const {
        const auto arrived = std::ranges::lower_bound(arrivalsMs, timeMs) - arrivalsMs.begin();
        const auto exited = std::ranges::lower_bound(exitsMs, timeMs) - exitsMs.begin();
        return static_cast<std::size_t>(std::max<std::ptrdiff_t>(0, arrived - exited));
    }
};

// A member of the first look has joined if a trigger says so.
bool isNamedAsJoined(const Rebalance& rebalance, MemberIndex member) {
    return std::ranges::any_of(rebalance.triggers, [member](const RebalanceTrigger& trigger) {
        return trigger.member == member && trigger.reason == GroupReason::Joined;
    });
}

Presences addJoins(const TimelineSnapshot& timeline, std::vector<MembershipStep>& steps) {
    Presences presences;
    for (std::size_t member = 0; member < timeline.lanes.members.size(); ++member) {
        const auto index = static_cast<MemberIndex>(member);
        const std::vector<MemberInterval>& intervals = timeline.lanes.members[member].intervals;
        for (std::size_t at = 0; at < intervals.size(); ++at) {
            const LaneSpan& span = intervals[at].span;
            if (at + 1 == intervals.size() || intervals[at + 1].span.fromMs > span.toMs) {
                presences.exitsMs.push_back(span.toMs);
            }
            if (at > 0 && intervals[at - 1].span.toMs == span.fromMs) {
                continue;
            }
            MembershipStep* step = stepAt(steps, span.fromMs, timeline.rebalances);
            const bool hasJoined = !intervals[at].wasThere ||
                                   (step != nullptr && isNamedAsJoined(timeline.rebalances[step->rebalance], index));
            presences.arrivalsMs.push_back(hasJoined ? span.fromMs : INT64_MIN);
            if (hasJoined && step != nullptr) {
                step->joined.push_back(index);
                step->firstChangeMs = std::min(step->firstChangeMs, span.fromMs);
            }
        }
    }
    std::ranges::sort(presences.arrivalsMs);
    std::ranges::sort(presences.exitsMs);
    return presences;
}

// Returns the restarts of static members outside a rebalance.
std::vector<MembershipStep> addDepartures(const TimelineSnapshot& timeline, std::vector<MembershipStep>& steps) {
    const RebalanceList& rebalances = timeline.rebalances;
    std::map<MemberIndex, MemberIndex> successors;
    for (std::size_t member = 0; member < timeline.lanes.members.size(); ++member) {
        successors[timeline.lanes.members[member].replaces] = static_cast<MemberIndex>(member);
    }
    std::vector<MembershipStep> restarts;
    for (const GroupIncident& incident : timeline.incidents) {
        if (incident.kind != GroupIncident::Kind::Departure) {
            continue;
        }
        MembershipStep* step = stepAt(steps, incident.timeMs, rebalances);
        const bool isStatic = incident.reason == GroupReason::StaticReplaced;
        if (isStatic && (step == nullptr || rebalances[step->rebalance].span.fromMs > incident.timeMs)) {
            const MemberIndex successor = successors[incident.member];
            if (step != nullptr) {
                std::erase(step->joined, successor);
            }
            step = &restarts.emplace_back(MembershipStep{.fromMs = incident.timeMs,
                                                         .toMs = assignedMs(timeline, successor, incident.timeMs),
                                                         .firstChangeMs = incident.timeMs,
                                                         .isRebalance = false,
                                                         .joined = {successor}});
        }
        if (step != nullptr) {
            step->departures.push_back({incident.member, incident.reason, incident.certainty});
            step->firstChangeMs = std::min(step->firstChangeMs, incident.timeMs);
            const std::int64_t sinceMs = isStatic ? absenceStartMs(timeline, incident) : incident.silentSinceMs;
            step->fromMs = std::min(step->fromMs, sinceMs >= 0 ? sinceMs : incident.timeMs);
            step->lastSignMs = std::max(step->lastSignMs, sinceMs >= 0 ? sinceMs : incident.timeMs);
        }
    }
    return restarts;
}

}  // namespace

bool MembershipStep::hasFailure() const {
    return std::ranges::any_of(departures, isFailure, &RebalanceRun::Departure::reason);
}

std::vector<MembershipStep> membershipSteps(const TimelineSnapshot& timeline) {
    std::vector<MembershipStep> steps;
    for (std::size_t position = 0; position < timeline.rebalances.size(); ++position) {
        addUnseenDepartures(timeline, steps.emplace_back(rebalanceStep(timeline, position)));
    }
    const Presences presences = addJoins(timeline, steps);
    const std::vector<MembershipStep> restarts = addDepartures(timeline, steps);
    // Rebalances keep their order even if a clock went back, because a run is a range of them.
    for (std::size_t position = 1; position < steps.size(); ++position) {
        steps[position].toMs = std::max(steps[position].toMs, steps[position - 1].toMs);
    }
    steps.insert(steps.end(), restarts.begin(), restarts.end());
    std::ranges::stable_sort(steps, {}, &MembershipStep::toMs);
    std::size_t nextRebalance = 0;
    for (MembershipStep& step : steps) {
        step.rebalance = nextRebalance;
        nextRebalance += step.isRebalance ? 1 : 0;
        step.membersBefore = presences.countBefore(step.firstChangeMs);
    }
    return steps;
}

}  // namespace brokerscope
