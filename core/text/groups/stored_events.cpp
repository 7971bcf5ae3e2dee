#include "core/text/groups/stored_events.h"

#include "core/groups/events/undated_time.h"
#include "core/text/groups/event_sentences.h"

#include <algorithm>
#include <numeric>

namespace brokerscope {
namespace {

// Two watches may shift the times of the same records by different amounts.
constexpr std::int64_t kSameMomentMs = 2'000;
// Polls, records and readings of lag each date the ends of an event somewhat differently.
constexpr std::int64_t kSameEdgeMs = 15'000;

bool isInstant(const EventSentence& event) {
    return event.rebalances == 0 && event.fromMs == event.toMs && event.condition.empty();
}

// The kind of a run changes while it grows, and a stop is first known from the lag and then from the members.
bool isOfSameSubject(const EventSentence& one, const EventSentence& other) {
    if (one.kind == EventKind::Other || other.kind == EventKind::Other) {
        return one.kind == other.kind && one.condition == other.condition && one.isRoutine == other.isRoutine;
    }
    return one.kind == other.kind || isInstant(one) == isInstant(other);
}

bool hasMiddleWithin(const EventSentence& event, const EventSentence& other) {
    const std::int64_t middleMs = event.toMs == kStillGoing ? event.fromMs : std::midpoint(event.fromMs, event.toMs);
    return middleMs + kSameMomentMs >= other.fromMs && middleMs - kSameMomentMs <= other.toMs;
}

bool overlapsMostly(const EventSentence& one, const EventSentence& other) {
    return hasMiddleWithin(one, other) || hasMiddleWithin(other, one);
}

// The departure of a group's last member is an event of its own, and not the outage that follows.
bool isSameEvent(const EventSentence& stored, const EventSentence& live) {
    const bool isLagAndRun = !stored.condition.empty() && live.rebalances > 0;
    return !live.isTransient && isOfSameSubject(stored, live) &&
           (isLagAndRun ? hasMiddleWithin(stored, live) : overlapsMostly(stored, live));
}

bool isSameRow(const EventSentence& one, const EventSentence& other) {
    return one.fromMs == other.fromMs && one.toMs == other.toMs && one.kind == other.kind &&
           one.condition == other.condition;
}

// A recorded event that is merely gone has been evicted from the timeline, and stays stored.
bool isWithdrawn(const EventSentence& event, const StoredEvents& stored, std::span<const EventSentence> live) {
    const auto isSame = [&event](const EventSentence& other) { return isSameRow(event, other); };
    if (std::ranges::none_of(stored.recorded, isSame) || std::ranges::any_of(live, isSame)) {
        return false;
    }
    return event.isUnfinished || std::ranges::any_of(live, [&event](const EventSentence& other) {
               const bool mayAbsorb = other.kind != EventKind::Other || isOfSameSubject(event, other);
               return mayAbsorb && overlapsMostly(event, other);
           });
}

// Whether the live events are what compaction, a shorter history or the lack of lag has left of the stored one.
bool knowsMoreThan(const EventSentence& stored, std::span<EventSentence* const> parts) {
    const auto allParts = [parts](const auto& test) { return std::ranges::all_of(parts, test); };
    if (stored.isUnfinished ||
        !allParts([&](const EventSentence* part) { return part->toMs <= stored.toMs + kSameEdgeMs; }) ||
        !allParts([&](const EventSentence* part) { return part->fromMs >= stored.fromMs - kSameEdgeMs; })) {
        return false;
    }
    std::size_t rebalances = 0;
    for (const EventSentence* part : parts) {
        rebalances += part->rebalances;
    }
    const auto hasCost = [](const EventSentence& event) {
        return event.cost.partitionMs.bound == Figure::Bound::About;
    };
    return rebalances < stored.rebalances ||
           allParts([&](const EventSentence* part) { return part->fromMs > stored.fromMs + kSameEdgeMs; }) ||
           allParts([&](const EventSentence* part) { return part->severity < stored.severity; }) ||
           (hasCost(stored) && allParts([&](const EventSentence* part) { return !hasCost(*part); }));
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

void raiseToLowerBounds(EventSentence& event, const EventSentence& other) {
    event.cost.partitions = lowerBoundOf(event.cost.partitions, other.cost.partitions);
    event.cost.longestMs = lowerBoundOf(event.cost.longestMs, other.cost.longestMs);
    event.cost.partitionMs = lowerBoundOf(event.cost.partitionMs, other.cost.partitionMs);
    event.peakLag = lowerBoundOf(event.peakLag, other.peakLag);
}

// Only the watch that saw an event knows its peak lag, and a start before the history.
void inheritFromStored(EventSentence& live, const EventSentence& stored) {
    if (live.fromMs > stored.fromMs + kSameEdgeMs) {
        live.fromMs = stored.fromMs;
        raiseToLowerBounds(live, stored);
    } else if (!live.peakLag.isKnown() || (stored.peakLag.isKnown() && stored.peakLag.value > live.peakLag.value)) {
        const bool isLonger = live.toMs > stored.toMs + kSameEdgeMs;
        live.peakLag = isLonger ? lowerBoundOf(stored.peakLag) : stored.peakLag;
    }
}

// The live event stays, so that it opens to its rebalances. False: it lacks some of them.
bool completeFromStored(EventSentence& live, const EventSentence& stored) {
    if (live.rebalances == 0 || live.rebalances != stored.rebalances || live.fromMs > stored.fromMs + kSameEdgeMs) {
        return false;
    }
    EventSentence complete = stored;
    complete.isStored = false;
    complete.fromMs = live.fromMs;
    complete.toMs = live.toMs;
    complete.firstRebalance = live.firstRebalance;
    complete.memberId = live.memberId;
    complete.previous = live.previous;
    complete.lastHarmless = live.lastHarmless;
    live = std::move(complete);
    return true;
}

bool isComparable(const EventSentence& event) {
    return event.kind != EventKind::Other && (event.rebalances > 0 || event.cost.partitionMs.isKnown());
}

// As RunEvents compares the runs of one timeline. A comparison that needs no stored event stays as it is.
void compareWithEarlier(EventSentence& event, std::span<const EventSentence> earlier) {
    std::optional<ComparedEvent> previous;
    std::optional<ComparedEvent> lastHarmless;
    bool involvesStored = event.isStored;
    for (const EventSentence& other : earlier) {
        if (other.kind != event.kind || !isComparable(other)) {
            continue;
        }
        const ComparedEvent compared{.fromMs = other.fromMs, .partitionMs = other.cost.partitionMs};
        involvesStored = involvesStored || other.isStored;
        if (other.severity == Severity::Note && previous) {
            lastHarmless = compared;
        }
        previous = previous.value_or(compared);
        if (other.severity == Severity::Note) {
            break;
        }
    }
    if (involvesStored) {
        event.previous = previous;
        event.lastHarmless = lastHarmless;
    }
}

}  // namespace

std::vector<EventSentence> storedForm(std::span<const EventSentence> events, std::int64_t lastSeenMs) {
    std::vector<EventSentence> stored;
    for (EventSentence event : events) {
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
        event.firstRebalance = 0;
        event.memberId.clear();
        event.previous.reset();
        event.lastHarmless.reset();
        stored.push_back(std::move(event));
    }
    sortNewestFirst(stored, kMaxStoredEvents);
    return stored;
}

std::vector<EventSentence> withStoredEvents(std::vector<EventSentence> live, const StoredEvents& stored) {
    std::vector<EventSentence> events;
    std::vector<const EventSentence*> fragments;
    for (const EventSentence& event : stored.events) {
        if (isWithdrawn(event, stored, live)) {
            continue;
        }
        std::vector<EventSentence*> matches;
        for (EventSentence& other : live) {
            if (isSameEvent(event, other)) {
                matches.push_back(&other);
            }
        }
        EventSentence* const only = matches.size() == 1 ? matches.front() : nullptr;
        if (!matches.empty() && !knowsMoreThan(event, matches)) {
            if (only != nullptr) {
                inheritFromStored(*only, event);
            }
        } else if (only == nullptr || !completeFromStored(*only, event)) {
            events.push_back(event);
            fragments.insert(fragments.end(), matches.begin(), matches.end());
        }
    }
    for (EventSentence& event : live) {
        if (std::ranges::find(fragments, &event) == fragments.end()) {
            events.push_back(std::move(event));
        }
    }
    sortNewestFirst(events);
    for (std::size_t at = 0; at < events.size() && !stored.events.empty(); ++at) {
        if (isComparable(events[at])) {
            compareWithEarlier(events[at], std::span(events).subspan(at + 1));
        }
    }
    return events;
}

}  // namespace brokerscope
