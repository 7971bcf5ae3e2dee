#include "core/investigation/detectors/rebalance_loops.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMinSteadyRebalances = 6;
constexpr std::int64_t kMaxLoopIntervalMs = 900'000;  // three times the default of metadata.max.age.ms
constexpr std::int64_t kMaxIntervalRatio = 2;
constexpr std::size_t kMinExcerptRebalances = 3;
constexpr std::int32_t kMinLoopGeneration = 1'000;
constexpr std::string_view kRejoinStorm = "REBALANCE_STORM/rejoins";
constexpr std::string_view kUnseenStorm = "REBALANCE_STORM/unseen";

bool breaksLoop(const StormStep& step, const StormStep& next) {
    return next.code != step.code || next.rebalance->number != step.rebalance->number + 1 ||
           next.occurrence.timeMs - step.occurrence.timeMs > kMaxLoopIntervalMs;
}

bool reachesStormThreshold(std::span<const StormStep> steps) {
    const FindingKind& storm = findingKinds().find(kRejoinStorm)->second;
    for (std::size_t end = storm.minCount; end <= steps.size(); ++end) {
        if (steps[end - 1].occurrence.timeMs - steps[end - storm.minCount].occurrence.timeMs <= storm.withinMs) {
            return true;
        }
    }
    return false;
}

// The median, if at least three quarters of the intervals are near it.
std::optional<std::int64_t> steadyInterval(std::span<const StormStep> run) {
    std::vector<std::int64_t> intervals;
    for (std::size_t at = 1; at < run.size(); ++at) {
        intervals.push_back(run[at].occurrence.timeMs - run[at - 1].occurrence.timeMs);
    }
    std::ranges::sort(intervals);
    const std::int64_t medianMs = intervals[intervals.size() / 2];
    const auto steady = std::ranges::count_if(intervals, [medianMs](std::int64_t ms) {
        return ms <= medianMs * kMaxIntervalRatio && ms * kMaxIntervalRatio >= medianMs;
    });
    return steady * 4 >= std::ssize(intervals) * 3 ? std::optional(medianMs) : std::nullopt;
}

// Empty: the run is no loop.
std::string loopDetail(const TimelineSnapshot& timeline, std::span<const StormStep> run) {
    if (run.size() < kMinExcerptRebalances) {
        return {};
    }
    const auto intervalMs = isUndated(timeline.firstMs) ? std::nullopt : steadyInterval(run);
    const std::int32_t generation = std::max(run.back().rebalance->epochBefore, run.back().rebalance->epochAfter);
    // An excerpt may begin inside a rebalance.
    const bool isWholeExcerpt = run.size() + 1 >= timeline.rebalances.size() && generation >= kMinLoopGeneration;
    if (!isWholeExcerpt && (!intervalMs || run.size() < kMinSteadyRebalances)) {
        return {};
    }
    return "in a row" + (intervalMs ? ", about one every " + roundedDuration(*intervalMs) : "") +
           (generation > 0 ? ", up to generation " + std::to_string(generation) : "");
}

}  // namespace

void reportRebalanceLoops(const TimelineSnapshot& timeline, std::span<const StormStep> steps, FindingTallies& tallies) {

    while (!steps.empty()) {
        const auto last = std::ranges::adjacent_find(steps, breaksLoop);
        const auto run = steps.first(std::min(static_cast<std::size_t>(last - steps.begin()) + 1, steps.size()));
        steps = steps.subspan(run.size());
        const std::string_view code = run.front().code;
        const std::string detail = loopDetail(timeline, run);
        if (detail.empty() || reachesStormThreshold(run) || (code != kRejoinStorm && code != kUnseenStorm)) {
            continue;
        }
        for (const StormStep& step : run) {
            Occurrence occurrence = step.occurrence;
            occurrence.detail = detail;
            tallies.hit(code == kRejoinStorm ? "REBALANCE_STORM/loop" : "REBALANCE_STORM/unseenLoop",
                        {.group = timeline.group}, occurrence);
        }
    }
}

void reportRepeatedGenerations(const TimelineSnapshot& timeline, const Rebalance& rebalance, FindingTallies& tallies) {
    constexpr std::int64_t kGenerationsPerTrigger = 2;
    const FindingKind& storm = findingKinds().find(kRejoinStorm)->second;
    const auto& states = timeline.lanes.states;
    if (rebalance.type != GroupType::Classic) {
        return;
    }
    std::vector<const StateInterval*> rises;
    for (std::size_t at = firstEndingAfter(states, rebalance.span.fromMs);
         at < states.size() && states[at].span.fromMs <= rebalance.span.toMs; ++at) {
        if (states[at].epoch > (rises.empty() ? std::max(rebalance.epochBefore, 0) : rises.back()->epoch)) {
            rises.push_back(&states[at]);
        }
    }
    bool isStorm = false;
    for (std::size_t first = 0, last = 0; last < rises.size() && !isStorm; ++last) {
        while (rises[last]->span.fromMs - rises[first]->span.fromMs > storm.withinMs) {
            ++first;
        }
        // Each member that comes or goes meanwhile has generations of its own.
        const auto changes = std::ranges::count_if(rebalance.triggers, [&](const RebalanceTrigger& trigger) {
            return trigger.member != MemberIndex::None && trigger.timeMs > rises[first]->span.fromMs &&
                   trigger.timeMs <= rises[last]->span.fromMs && trigger.reason != GroupReason::Rejoined &&
                   trigger.reason != GroupReason::LeaderRejoined;
        });
        const std::int64_t generations = std::int64_t{rises[last]->epoch} - rises[first]->epoch + 1;
        isStorm = std::cmp_greater_equal(generations - kGenerationsPerTrigger * changes, storm.minCount);
    }
    if (!isStorm) {
        return;
    }
    const std::int64_t lengthMs = rises.back()->span.fromMs - rises.front()->span.fromMs;
    Occurrence occurrence{.timeMs = rises.back()->span.fromMs,
                          .evidence = {},
                          .detail = fmt::format("{} generations in {}", rises.back()->epoch - rises.front()->epoch + 1,
                                                roundedDuration(lengthMs)),
                          .events = {rises.front()->evidence, rises.back()->evidence},
                          .lastedMs = lengthMs,
                          .values = {.isOngoing = rebalance.span.toMs == kStillGoing}};
    tallies.hit("REBALANCE_STORM/generations", {.group = timeline.group}, occurrence);
}

}  // namespace brokerscope
