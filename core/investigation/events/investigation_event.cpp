#include "core/investigation/events/investigation_event.h"

#include "core/groups/events/undated_time.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace brokerscope {
namespace {

// The first commit after a pause comes within this time.
constexpr std::int64_t kMaxLagDelayMs = 5'000;
// Readings that are further apart may have missed the peak.
constexpr std::int64_t kMaxLagGapMs = 20'000;

bool isComparable(const InvestigationEvent& event) {
    return event.kind != EventKind::Other && event.kind != EventKind::Start && event.kind != EventKind::Scaling &&
           (event.rebalances > 0 || event.cost.partitionMs.isKnown()) && !isUndated(event.fromMs);
}

}  // namespace

std::string InvestigationEvent::title() const {
    if (caption.empty() && summary.empty()) {
        return message;
    }
    if (caption.empty() || summary.empty()) {
        return caption + summary;
    }
    return caption + ": " + summary;
}

const ConcludedEvents& InvestigationEvents::of(const std::string& group) const {
    static const ConcludedEvents kNone;
    const auto found = ofGroups.find(group);
    if (found == ofGroups.end()) {
        return kNone;
    }
    return *found->second;
}

ConcludedEvents InvestigationEvents::reaching(const std::string& group) const {
    ConcludedEvents events;
    std::ranges::copy_if(ofCluster, std::back_inserter(events), [&group](const InvestigationEvent& event) {
        return std::ranges::binary_search(event.groups, group);
    });
    return events;
}

ConcludedEvents InvestigationEvents::concerning(const std::string& group) const {
    ConcludedEvents events = of(group);
    std::ranges::copy_if(ofCluster, std::back_inserter(events), [&group](const InvestigationEvent& event) {
        return std::ranges::binary_search(event.stoppedGroups, group);
    });
    sortNewestFirst(events);
    return events;
}

ConcludedEvents asOutages(ConcludedEvents events) {
    for (InvestigationEvent& event : events) {
        event.fromMs = event.outage.fromMs;
        event.toMs = event.outage.toMs;
    }
    return events;
}

void sortNewestFirst(ConcludedEvents& events, std::size_t max) {
    std::ranges::stable_sort(events, std::greater(), &InvestigationEvent::fromMs);
    events.resize(std::min(events.size(), max));
}

void addComparisons(ConcludedEvents& events) {
    struct Earlier {
        std::optional<ComparedEvent> previous;
        std::optional<ComparedEvent> harmless;
    };
    std::map<EventKind, Earlier> byKind;
    for (InvestigationEvent& event : events | std::views::reverse | std::views::filter(isComparable)) {
        Earlier& earlier = byKind[event.kind];
        event.previous = earlier.previous;
        event.lastHarmless.reset();
        if (earlier.harmless != earlier.previous) {
            event.lastHarmless = earlier.harmless;
        }
        earlier.previous = {.fromMs = event.fromMs, .partitionMs = event.cost.partitionMs};
        if (event.severity == Severity::Note && !event.cost.isHarmful) {
            earlier.harmless = earlier.previous;
        }
    }
}

Figure peakLag(const LagHistory& lags, std::int64_t fromMs, std::int64_t toMs) {
    const auto first = std::ranges::lower_bound(lags, fromMs, {}, &GroupLag::timeMs);
    auto end = std::ranges::upper_bound(first, lags.end(), toMs, {}, &GroupLag::timeMs);
    if (end != lags.end() && end->timeMs - toMs <= kMaxLagDelayMs) {
        ++end;
    }
    Figure peak;
    bool isPartial = false;
    std::int64_t previousMs = fromMs;
    for (const GroupLag& lag : std::ranges::subrange(first, end)) {
        isPartial = isPartial || lag.lag < 0 || lag.isPartial() ||
                    lag.timeMs - std::exchange(previousMs, lag.timeMs) > kMaxLagGapMs;
        if (lag.lag >= peak.value) {
            peak = {lag.lag, Figure::Bound::About};
        }
    }
    if (peak.isKnown() && (isPartial || (toMs != kStillGoing && toMs - previousMs > kMaxLagGapMs))) {
        peak.bound = Figure::Bound::AtLeast;
    }
    return peak;
}

}  // namespace brokerscope
