#include "core/groups/event_order.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>

namespace brokerscope {
namespace {

// How far a clock is behind is measured anew now and then.
constexpr std::int64_t kSameDistanceMs = 1'000;

}  // namespace

void EventOrder::beginBatch() {
    m_earliestMs = m_events.empty() ? m_settledMs : std::max(m_settledMs, newestMs() - m_limits.reorderMs);
}

EventOrder::Put EventOrder::put(GroupEvent event) {
    Put put;
    if (m_evidence.contains(event.evidence)) {
        put.place = Place::Duplicate;
        return put;
    }
    const std::int64_t saidMs = event.timeMs;
    event.timeMs = counted(event, put);
    if (event.earliestMs > 0) {
        event.earliestMs += event.timeMs - saidMs;
    }
    put.timeMs = event.timeMs;
    const bool isRequest = event.evidence.source == EventSource::Exchange;
    m_hasRequests = m_hasRequests || isRequest;
    if (event.timeMs < (isRequest ? m_settledMs : m_earliestMs)) {
        put.place = Place::TooLate;
        return put;
    }
    noteDistance(event, put);
    m_evidence.insert(event.evidence);
    m_batch.push_back(std::move(event));
    return put;
}

void EventOrder::endBatch() {
    std::ranges::sort(m_batch, isBefore);
    const auto before = static_cast<std::ptrdiff_t>(m_events.size());
    const bool isInOrder = m_events.empty() || m_batch.empty() || isBefore(m_events.back(), m_batch.front());
    m_events.insert(m_events.end(), std::make_move_iterator(m_batch.begin()), std::make_move_iterator(m_batch.end()));
    if (!isInOrder) {
        const auto middle = m_events.begin() + before;
        const auto first = std::upper_bound(m_events.begin(), middle, *middle, isBefore);
        std::inplace_merge(first, middle, m_events.end(), isBefore);
    }
    m_batch = std::vector<GroupEvent>();
}

EventOrder::Clock& EventOrder::clockOf(const EventEvidence& evidence) {
    return m_clocks[{evidence.source, {evidence.feed, evidence.record.partition}}];
}

// Of records alone: that they could not be read is said by the watch's own clock.
void EventOrder::noteDistance(const GroupEvent& event, Put& put) {
    if (event.evidence.source != EventSource::Offsets || std::holds_alternative<SourceBlind>(event.said)) {
        return;
    }
    std::int64_t& toldMs = clockOf(event.evidence).behindMs;
    if ((event.clockBehindMs == 0) != (toldMs == 0) || std::abs(event.clockBehindMs - toldMs) > kSameDistanceMs) {
        put.clockBehindMs = toldMs = event.clockBehindMs;
    }
}

// Records of one partition have one clock, and so has everything that one feed saw. Exchanges come when they are
// answered, with steps of long before, and their clock is steady. A late response is evidence of before the responses
// that overtook it, and says nothing of their clock.
std::int64_t EventOrder::counted(const GroupEvent& event, Put& put) {
    const EventEvidence& evidence = event.evidence;
    if (evidence.source == EventSource::Exchange || isTextLog(evidence.source)) {
        return event.timeMs;
    }
    Clock& clock = clockOf(evidence);
    // That nobody could be asked, or nothing read, has no place among answers and records, and so says nothing of their
    // clock: what was written meanwhile comes later, with its own times.
    const bool isOfReading = evidence.source == EventSource::Offsets && std::holds_alternative<SourceBlind>(event.said);
    if (isOfReading || (evidence.source == EventSource::Describe && evidence.exchange == ExchangeId::None)) {
        return event.timeMs + clock.shiftMs;
    }
    if (event.isLateResponse) {
        return event.timeMs + clock.shiftMs;
    }
    std::int64_t timeMs = event.timeMs;
    if (clock.isRunning && clock.last < evidence) {
        if (timeMs >= clock.lastMs) {
            clock.shiftMs = 0;
        } else if (timeMs + clock.shiftMs < clock.lastMs - m_limits.reorderMs) {
            clock.shiftMs = clock.lastMs - timeMs;
            put.clockSetByMs = -clock.shiftMs;
        }
        timeMs += clock.shiftMs;
    }
    if (!clock.isRunning || clock.last < evidence) {
        clock.last = evidence;
        clock.lastMs = std::max(clock.lastMs, timeMs);
        clock.isRunning = true;
    }
    return timeMs;
}

bool EventOrder::isSettled(std::int64_t timeMs) const {
    const std::int64_t newest = newestMs();
    const bool awaitsRequests =
        m_hasRequests && timeMs > newest - m_limits.lateRequestMs && m_events.size() <= m_limits.lateRequestEvents;
    return m_events.size() > m_limits.reorderEvents || (timeMs <= newest - m_limits.reorderMs && !awaitsRequests);
}

void EventOrder::settle(std::int64_t timeMs) {
    while (!m_events.empty() && m_events.front().timeMs < timeMs) {
        m_evidence.erase(m_events.front().evidence);
        m_events.pop_front();
    }
    m_settledMs = std::max(m_settledMs, timeMs);
}

}  // namespace brokerscope
