#include "core/groups/folding/blind_times.h"

#include "core/groups/events/undated_time.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// Twice the default rebalance timeout, which is how long a rebalance can wait without a line or a record.
constexpr std::int64_t kMaxRebalanceSilenceMs = 600'000;
// A recording's last reading of lag follows its last event by up to one poll, and is not in the gap.
constexpr std::int64_t kLastPollMs = 5'000;

// The position behind that source's interval that is open; 0: none is.
std::size_t behindOpenBlind(const TimelineState& state, EventSource source) {
    const auto& blind = state.lanes.blind;
    std::size_t behind = blind.size();
    while (behind > 0 && (blind[behind - 1].source != source || blind[behind - 1].span.toMs != kStillGoing)) {
        --behind;
    }
    return behind;
}

}  // namespace

void takeBlind(TimelineState& state, const GroupEvent& event, const SourceBlind& blind) {
    GroupCell& group = state.group;
    const auto source = static_cast<std::size_t>(event.evidence.source);
    const std::int64_t fromMs = std::min(event.earliestMs > 0 ? event.earliestMs : event.timeMs, event.timeMs);
    if (blind.isOver && blind.isRecoverable) {
        state.conclude(BlindPeriod{event.timeMs, event.timeMs, blind.why, true}, event.evidence, Certainty::Blind);
    }
    if (blind.isOver && group.blindSince[source] < 0 && fromMs == event.timeMs) {
        return;  // something was told meanwhile, which ended it
    }
    if (blind.isOver) {
        endBlind(state, event, group.blindSince[source] >= 0 ? group.blindSince[source] : fromMs, blind.why);
        return;
    }
    if (group.blindSince[source] >= 0) {
        return;
    }
    group.blindSince[source] = fromMs;
    BlindInterval interval;
    interval.span = {fromMs, kStillGoing, 0, Certainty::Blind};
    interval.source = event.evidence.source;
    interval.isTotal = isOnlyEye(state, source);
    interval.why = blind.why;
    state.journal.push(state.lanes.blind, std::move(interval));
    state.conclude(BlindPeriod{fromMs, event.timeMs, blind.why, false}, event.evidence, Certainty::Blind);
}

bool isOnlyEye(const TimelineState& state, std::size_t source) {
    const GroupCell& group = state.group;
    for (std::size_t other = 0; other < group.lastSaid.size(); ++other) {
        const bool isLooking =
            !isTextLog(static_cast<EventSource>(other)) && group.lastSaid[other] >= 0 && group.blindSince[other] < 0;
        if (other != source && isLooking && other != static_cast<std::size_t>(EventSource::Metadata)) {
            return false;
        }
    }
    return true;
}

void updateOpenGaps(TimelineState& state) {
    auto& gaps = state.lanes.blind;
    for (std::size_t source = 0; source < kEventSourceCount; ++source) {
        if (state.group.blindSince[source] < 0 || isOnlyEye(state, source)) {
            continue;
        }
        const std::size_t behind = behindOpenBlind(state, static_cast<EventSource>(source));
        if (behind > 0 && gaps[behind - 1].isTotal) {
            state.journal.add([&gaps, behind] { gaps.change(behind - 1).isTotal = true; });
            gaps.change(behind - 1).isTotal = false;
        }
    }
}

void endBlind(TimelineState& state, const GroupEvent& event, std::int64_t fromMs, const std::string& why) {
    GroupCell& group = state.group;
    const auto source = static_cast<std::size_t>(event.evidence.source);
    const bool isTotal = isOnlyEye(state, source);
    auto& blind = state.lanes.blind;
    const std::size_t behind = behindOpenBlind(state, event.evidence.source);
    const bool wasBlind = std::exchange(group.blindSince[source], -1) >= 0;
    if (!wasBlind || behind == 0) {
        addGap(state, event, fromMs, isTotal, why);
        return;
    }
    BlindInterval& open = blind.change(behind - 1);
    state.journal.add([&blind, position = behind - 1, before = open] { blind.change(position) = before; });
    open.span.toMs = event.timeMs;
    open.isTotal = isTotal;
    state.conclude(BlindPeriod{fromMs, event.timeMs, why.empty() ? open.why : why, true}, event.evidence,
                   Certainty::Blind);
}

void addGap(TimelineState& state, const GroupEvent& event, std::int64_t fromMs, bool isTotal, const std::string& why) {
    BlindInterval interval;
    interval.span = {fromMs, event.timeMs, 0, Certainty::Blind};
    interval.source = event.evidence.source;
    interval.isTotal = isTotal;
    interval.why = why;
    state.journal.push(state.lanes.blind, std::move(interval));
    state.conclude(BlindPeriod{fromMs, event.timeMs, why, true}, event.evidence, Certainty::Blind);
}

void noteGapBeforeSource(TimelineState& state, const GroupEvent& event) {
    const GroupCell& group = state.group;
    if (!group.open.isOpen || group.lastSaid[static_cast<std::size_t>(event.evidence.source)] >= 0) {
        return;
    }
    const std::int64_t lastMs = std::ranges::max(group.lastSaid);
    if (lastMs >= 0 && !isUndated(lastMs) && event.timeMs - lastMs > kMaxRebalanceSilenceMs) {
        addGap(state, event, lastMs + kLastPollMs, true,
               "one source ends in a rebalance, and the next one begins later");
    }
}

}  // namespace brokerscope
