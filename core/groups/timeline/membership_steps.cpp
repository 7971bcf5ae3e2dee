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
            .rebalance = position,
            .endsEmpty = after < states.size() && states[after].state == "Empty"};
}

// Null: no rebalance followed from it.
MembershipStep* stepAt(std::vector<MembershipStep>& steps, std::int64_t timeMs, const RebalanceList& rebalances) {
    const std::size_t at = firstEndingAfter(rebalances, timeMs - 1);
    return at < rebalances.size() && rebalances[at].span.fromMs - timeMs <= kMaxChangeLeadMs ? &steps[at] : nullptr;
}

// The triggers name members whose lanes lack the change, and the lanes have the members beyond the triggers' limit.
void addTriggers(const Rebalance& rebalance, MembershipStep& step) {
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        const bool isDeparture =
            isFailure(trigger.reason) || trigger.reason == GroupReason::Left || trigger.reason == GroupReason::Unknown;
        if (trigger.member == MemberIndex::None) {
            continue;
        }
        if (trigger.reason == GroupReason::Joined && std::ranges::count(step.joined, trigger.member) == 0) {
            step.joined.push_back(trigger.member);
        } else if (isDeparture &&
                   std::ranges::count(step.departures, trigger.member, &RebalanceRun::Departure::member) == 0) {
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

}  // namespace

bool MembershipStep::hasFailure() const {
    return std::ranges::any_of(departures, isFailure, &RebalanceRun::Departure::reason);
}

std::vector<MembershipStep> membershipSteps(const TimelineSnapshot& timeline) {
    const RebalanceList& rebalances = timeline.rebalances;
    std::vector<MembershipStep> steps;
    for (std::size_t position = 0; position < rebalances.size(); ++position) {
        steps.push_back(rebalanceStep(timeline, position));
    }
    std::vector<std::int64_t> arrivalsMs;
    std::vector<std::int64_t> exitsMs;
    std::map<MemberIndex, MemberIndex> successors;
    for (std::size_t member = 0; member < timeline.lanes.members.size(); ++member) {
        const MemberLane& lane = timeline.lanes.members[member];
        successors[lane.replaces] = static_cast<MemberIndex>(member);
        for (std::size_t at = 0; at < lane.intervals.size(); ++at) {
            const MemberInterval& interval = lane.intervals[at];
            if (at + 1 == lane.intervals.size() || lane.intervals[at + 1].span.fromMs > interval.span.toMs) {
                exitsMs.push_back(interval.span.toMs);
            }
            if (at > 0 && lane.intervals[at - 1].span.toMs == interval.span.fromMs) {
                continue;
            }
            arrivalsMs.push_back(interval.wasThere ? INT64_MIN : interval.span.fromMs);
            if (MembershipStep* step = interval.wasThere ? nullptr : stepAt(steps, interval.span.fromMs, rebalances)) {
                step->joined.push_back(static_cast<MemberIndex>(member));
            }
        }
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
                                                         .toMs = incident.timeMs,
                                                         .rebalance = firstEndingAfter(rebalances, incident.timeMs),
                                                         .isRebalance = false,
                                                         .joined = {successor}});
        }
        if (step != nullptr) {
            step->departures.push_back({incident.member, incident.reason, incident.certainty});
            const std::int64_t sinceMs = isStatic ? absenceStartMs(timeline, incident) : incident.silentSinceMs;
            step->fromMs = std::min(step->fromMs, sinceMs >= 0 ? sinceMs : incident.timeMs);
        }
    }
    std::ranges::sort(arrivalsMs);
    std::ranges::sort(exitsMs);
    for (MembershipStep& step : steps) {
        addTriggers(rebalances[step.rebalance], step);
    }
    std::ranges::move(restarts, std::back_inserter(steps));
    std::ranges::stable_sort(steps, {}, &MembershipStep::toMs);
    for (MembershipStep& step : steps) {
        const auto countBefore = [&step](const std::vector<std::int64_t>& timesMs) {
            return static_cast<std::size_t>(std::ranges::lower_bound(timesMs, step.fromMs) - timesMs.begin());
        };
        step.membersBefore = countBefore(arrivalsMs) - std::min(countBefore(arrivalsMs), countBefore(exitsMs));
    }
    return steps;
}

}  // namespace brokerscope
