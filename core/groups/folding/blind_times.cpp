#include "core/groups/folding/source_views.h"

#include "core/groups/events/undated_time.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// Twice the default rebalance timeout, which is how long a rebalance can wait without a line or a record.
constexpr std::int64_t kMaxRebalanceSilenceMs = 600'000;
// A recording's last reading of lag follows its last event by up to one poll, and is not in the gap.
constexpr std::int64_t kLastPollMs = 5'000;

}  // namespace

void SourceViews::takeSaid(const GroupEvent& event, const SourceBlind& blind) {
    GroupCell& group = m_state.group;
    const auto source = static_cast<std::size_t>(event.evidence.source);
    const std::int64_t fromMs = std::min(event.earliestMs > 0 ? event.earliestMs : event.timeMs, event.timeMs);
    if (blind.isOver && blind.isRecoverable) {
        m_state.conclude(BlindPeriod{event.timeMs, event.timeMs, blind.why, true}, event.evidence, Certainty::Blind);
    }
    if (blind.isOver && group.blindSince[source] < 0 && fromMs == event.timeMs) {
        return;  // something was told meanwhile, which ended it
    }
    if (blind.isOver) {
        endBlind(event, group.blindSince[source] >= 0 ? group.blindSince[source] : fromMs, blind.why);
        return;
    }
    if (group.blindSince[source] >= 0) {
        return;
    }
    group.blindSince[source] = fromMs;
    BlindInterval interval;
    interval.span = {fromMs, kStillGoing, 0, Certainty::Blind};
    interval.source = event.evidence.source;
    interval.isTotal = isOnlyEye(source);
    interval.why = blind.why;
    m_state.journal.push(m_state.lanes.blind, std::move(interval));
    m_state.conclude(BlindPeriod{fromMs, event.timeMs, blind.why, false}, event.evidence, Certainty::Blind);
}

// Another source that has ever said something, and is not blind itself, goes on looking.
bool SourceViews::isOnlyEye(std::size_t source) const {
    const GroupCell& group = m_state.group;
    for (std::size_t other = 0; other < group.lastSaid.size(); ++other) {
        const bool isLooking =
            !isTextLog(static_cast<EventSource>(other)) && group.lastSaid[other] >= 0 && group.blindSince[other] < 0;
        if (other != source && isLooking && other != static_cast<std::size_t>(EventSource::Metadata)) {
            return false;
        }
    }
    return true;
}

// The gap of one source hides nothing once another source reports.
void SourceViews::updateOpenGaps() {
    auto& gaps = m_state.lanes.blind;
    for (std::size_t source = 0; source < kEventSourceCount; ++source) {
        if (m_state.group.blindSince[source] < 0 || isOnlyEye(source)) {
            continue;
        }
        const std::size_t behind = behindOpenBlind(static_cast<EventSource>(source));
        if (behind > 0 && gaps[behind - 1].isTotal) {
            m_state.journal.add([&gaps, behind] { gaps.change(behind - 1).isTotal = true; });
            gaps.change(behind - 1).isTotal = false;
        }
    }
}

// The position behind that source's interval that is open; 0: none is.
std::size_t SourceViews::behindOpenBlind(EventSource source) const {
    const auto& blind = m_state.lanes.blind;
    std::size_t behind = blind.size();
    while (behind > 0 && (blind[behind - 1].source != source || blind[behind - 1].span.toMs != kStillGoing)) {
        --behind;
    }
    return behind;
}

void SourceViews::endBlind(const GroupEvent& event, std::int64_t fromMs, const std::string& why) {
    GroupCell& group = m_state.group;
    const auto source = static_cast<std::size_t>(event.evidence.source);
    const bool isTotal = isOnlyEye(source);
    auto& blind = m_state.lanes.blind;
    const std::size_t behind = behindOpenBlind(event.evidence.source);
    const bool wasBlind = std::exchange(group.blindSince[source], -1) >= 0;
    if (!wasBlind || behind == 0) {
        addGap(event, fromMs, isTotal, why);
        return;
    }
    BlindInterval& open = blind.change(behind - 1);
    m_state.journal.add([&blind, position = behind - 1, before = open] { blind.change(position) = before; });
    open.span.toMs = event.timeMs;
    open.isTotal = isTotal;
    m_state.conclude(BlindPeriod{fromMs, event.timeMs, why.empty() ? open.why : why, true}, event.evidence,
                     Certainty::Blind);
}

// The gap ends with `event`.
void SourceViews::addGap(const GroupEvent& event, std::int64_t fromMs, bool isTotal, const std::string& why) {
    BlindInterval interval;
    interval.span = {fromMs, event.timeMs, 0, Certainty::Blind};
    interval.source = event.evidence.source;
    interval.isTotal = isTotal;
    interval.why = why;
    m_state.journal.push(m_state.lanes.blind, std::move(interval));
    m_state.conclude(BlindPeriod{fromMs, event.timeMs, why, true}, event.evidence, Certainty::Blind);
}

// A file that ends in a rebalance does not show that the rebalance lasted until a later source begins.
void SourceViews::noteGapBeforeSource(const GroupEvent& event) {
    const GroupCell& group = m_state.group;
    if (!group.open.isOpen || group.lastSaid[static_cast<std::size_t>(event.evidence.source)] >= 0) {
        return;
    }
    const std::int64_t lastMs = std::ranges::max(group.lastSaid);
    if (lastMs >= 0 && !isUndated(lastMs) && event.timeMs - lastMs > kMaxRebalanceSilenceMs) {
        addGap(event, lastMs + kLastPollMs, true, "one source ends in a rebalance, and the next one begins later");
    }
}

}  // namespace brokerscope
