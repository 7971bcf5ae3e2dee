#include "core/investigation/events/stored_events.h"

#include "core/groups/events/undated_time.h"

#include <algorithm>
#include <numeric>

namespace brokerscope {
namespace {

// Two watches may shift the times of the same records by different amounts.
constexpr std::int64_t kSameMomentMs = 2'000;
// Polls, records and readings of lag each date the ends of an event somewhat differently.
constexpr std::int64_t kSameEdgeMs = 15'000;

bool isInstant(const InvestigationEvent& event) {
    return event.rebalances == 0 && event.fromMs == event.toMs && event.condition.empty();
}

// The kind of a run changes while it grows, and a stop is first known from the lag and then from the members.
bool isOfSameSubject(const InvestigationEvent& one, const InvestigationEvent& other) {
    if (one.kind == EventKind::Other || other.kind == EventKind::Other) {
        return one.kind == other.kind && one.condition == other.condition && one.isRoutine == other.isRoutine;
    }
    return one.kind == other.kind || isInstant(one) == isInstant(other);
}

bool hasMiddleWithin(const InvestigationEvent& event, const InvestigationEvent& other) {
    const std::int64_t middleMs = event.toMs == kStillGoing ? event.fromMs : std::midpoint(event.fromMs, event.toMs);
    return middleMs + kSameMomentMs >= other.fromMs && middleMs - kSameMomentMs <= other.toMs;
}

bool overlapsMostly(const InvestigationEvent& one, const InvestigationEvent& other) {
    return hasMiddleWithin(one, other) || hasMiddleWithin(other, one);
}

// The departure of a group's last member is an event of its own, and not the outage that follows.
bool isSameEvent(const InvestigationEvent& stored, const InvestigationEvent& live) {
    const bool isLagAndRun = !stored.condition.empty() && live.rebalances > 0;
    return !live.isTransient && isOfSameSubject(stored, live) &&
           (isLagAndRun ? hasMiddleWithin(stored, live) : overlapsMostly(stored, live));
}

bool isSameRow(const InvestigationEvent& one, const InvestigationEvent& other) {
    return one.fromMs == other.fromMs && one.toMs == other.toMs && one.kind == other.kind &&
           one.condition == other.condition;
}

// A recorded event that is merely gone has been evicted from the timeline, and stays stored.
bool isWithdrawn(const InvestigationEvent& event, const StoredEvents& stored,
                 std::span<const InvestigationEvent> live) {
    const auto isSame = [&event](const InvestigationEvent& other) { return isSameRow(event, other); };
    if (std::ranges::none_of(stored.recorded, isSame) || std::ranges::any_of(live, isSame)) {
        return false;
    }
    return event.isUnfinished || std::ranges::any_of(live, [&event](const InvestigationEvent& other) {
               const bool mayAbsorb = other.kind != EventKind::Other || isOfSameSubject(event, other);
               return mayAbsorb && overlapsMostly(event, other);
           });
}

// Whether the live events are what compaction, a shorter history or the lack of lag has left of the stored one.
bool knowsMoreThan(const InvestigationEvent& stored, std::span<InvestigationEvent* const> parts) {
    const auto allParts = [parts](const auto& test) { return std::ranges::all_of(parts, test); };
    if (stored.isUnfinished ||
        !allParts([&](const InvestigationEvent* part) { return part->toMs <= stored.toMs + kSameEdgeMs; }) ||
        !allParts([&](const InvestigationEvent* part) { return part->fromMs >= stored.fromMs - kSameEdgeMs; })) {
        return false;
    }
    std::size_t rebalances = 0;
    for (const InvestigationEvent* part : parts) {
        rebalances += part->rebalances;
    }
    const auto hasCost = [](const InvestigationEvent& event) {
        return event.cost.partitionMs.bound == Figure::Bound::About;
    };
    return rebalances < stored.rebalances ||
           allParts([&](const InvestigationEvent* part) { return part->fromMs > stored.fromMs + kSameEdgeMs; }) ||
           allParts([&](const InvestigationEvent* part) { return part->severity < stored.severity; }) ||
           (hasCost(stored) && allParts([&](const InvestigationEvent* part) { return !hasCost(*part); }));
}

Figure lowerBoundOf(const Figure& one, const Figure& other = {}) {
    Figure highest;
    for (const Figure& figure : {one, other}) {
        if (figure.isKnown() && figure.bound != Figure::Bound::AtMost && figure.value >= highest.value) {
            highest = {.value = figure.value, .bound = Figure::Bound::AtLeast};
        }
    }
    return highest;
}

void raiseToLowerBounds(InvestigationEvent& event, const InvestigationEvent& other) {
    event.cost.partitions = lowerBoundOf(event.cost.partitions, other.cost.partitions);
    event.cost.longestMs = lowerBoundOf(event.cost.longestMs, other.cost.longestMs);
    event.cost.partitionMs = lowerBoundOf(event.cost.partitionMs, other.cost.partitionMs);
    event.peakLag = lowerBoundOf(event.peakLag, other.peakLag);
}

// Only the watch that saw an event knows its peak lag, and a start before the history.
void inheritFromStored(InvestigationEvent& live, const InvestigationEvent& stored) {
    if (live.fromMs > stored.fromMs + kSameEdgeMs) {
        live.fromMs = stored.fromMs;
        raiseToLowerBounds(live, stored);
    } else if (!live.peakLag.isKnown() || (stored.peakLag.isKnown() && stored.peakLag.value > live.peakLag.value)) {
        const bool isLonger = live.toMs > stored.toMs + kSameEdgeMs;
        live.peakLag = isLonger ? lowerBoundOf(stored.peakLag) : stored.peakLag;
    }
}

// The live event stays, so that it opens to its rebalances. False: it lacks some of them.
bool completeFromStored(InvestigationEvent& live, const InvestigationEvent& stored) {
    if (live.rebalances == 0 || live.rebalances != stored.rebalances || live.fromMs > stored.fromMs + kSameEdgeMs) {
        return false;
    }
    InvestigationEvent complete = stored;
    complete.isStored = false;
    complete.fromMs = live.fromMs;
    complete.toMs = live.toMs;
    complete.rebalanceNumbers = live.rebalanceNumbers;
    complete.findings = live.findings;
    complete.memberId = live.memberId;
    complete.needsAttention = live.needsAttention;
    live = std::move(complete);
    return true;
}

}  // namespace

std::vector<InvestigationEvent> storedForm(std::span<const InvestigationEvent> events, std::int64_t lastSeenMs) {
    std::vector<InvestigationEvent> stored;
    for (InvestigationEvent event : events) {
        if (event.isTransient || event.fromMs <= 0 || isUndated(event.fromMs)) {
            continue;
        }
        if (event.toMs == kStillGoing) {
            event.toMs = lastSeenMs;
            event.isUnfinished = true;
            event.severity = std::min(event.severity, Severity::Warning);
            raiseToLowerBounds(event, event);
        }
        event.toMs = std::max(event.fromMs, event.toMs);
        event.isStored = true;
        event.needsAttention = false;
        event.findings.clear();
        event.runStartsMs.clear();
        event.rebalanceNumbers.clear();
        event.memberId.clear();
        event.previous.reset();
        event.lastHarmless.reset();
        stored.push_back(std::move(event));
    }
    sortNewestFirst(stored, kMaxStoredEvents);
    return stored;
}

std::vector<InvestigationEvent> withStoredEvents(std::vector<InvestigationEvent> live, const StoredEvents& stored) {
    std::vector<InvestigationEvent> events;
    std::vector<const InvestigationEvent*> fragments;
    for (const InvestigationEvent& event : stored.events) {
        if (isWithdrawn(event, stored, live)) {
            continue;
        }
        std::vector<InvestigationEvent*> matches;
        for (InvestigationEvent& other : live) {
            if (isSameEvent(event, other)) {
                matches.push_back(&other);
            }
        }
        InvestigationEvent* const only = matches.size() == 1 ? matches.front() : nullptr;
        if (!matches.empty() && !knowsMoreThan(event, matches)) {
            if (only != nullptr) {
                inheritFromStored(*only, event);
            }
        } else if (only == nullptr || !completeFromStored(*only, event)) {
            events.push_back(event);
            fragments.insert(fragments.end(), matches.begin(), matches.end());
        }
    }
    for (InvestigationEvent& event : live) {
        if (std::ranges::find(fragments, &event) == fragments.end()) {
            events.push_back(std::move(event));
        }
    }
    sortNewestFirst(events);
    addComparisons(events);
    return events;
}

}  // namespace brokerscope
