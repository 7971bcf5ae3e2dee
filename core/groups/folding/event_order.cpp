#include "core/groups/folding/event_order.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>

namespace brokerscope {
namespace {

// How far a clock is behind is measured anew now and then.
constexpr std::int64_t kSameDistanceMs = 1'000;
// A fetch that was interrupted with the polls resumes within a request's timeout, or reports a gap of its own.
constexpr std::int64_t kMaxFetchDelayMs = 45'000;

bool opensRecoverableGap(const GroupEvent& event) {
    const auto* gap = std::get_if<SourceBlind>(&event.said);
    return gap != nullptr && gap->isRecoverable && !gap->isOver;
}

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
    const bool mayBeLate = isRequest || event.evidence.source == EventSource::Offsets;
    if (event.timeMs < (mayBeLate ? m_settledMs : m_earliestMs)) {
        put.place = Place::TooLate;
        return put;
    }
    noteDistance(event, put);
    followGaps(event, put);
    m_evidence.insert(event.evidence);
    m_batch.push_back(std::move(event));
    return put;
}

void EventOrder::followGaps(GroupEvent& event, Put& put) {
    const auto* gap = std::get_if<SourceBlind>(&event.said);
    const bool isPoll = event.evidence.source == EventSource::Describe;
    if (gap != nullptr && !gap->isOver && (isPoll || gap->isRecoverable)) {
        const std::int64_t fromMs = event.earliestMs > 0 ? event.earliestMs : event.timeMs;
        const bool overlaps = m_lacksPolls || m_lacksRecords || event.timeMs < m_awaitsRecordsUntilMs;
        m_gapFromMs = overlaps ? std::min(m_gapFromMs, fromMs) : fromMs;
        (isPoll ? m_lacksPolls : m_lacksRecords) = true;
    } else if (std::holds_alternative<GroupSessions>(event.said)) {
        // The first ones are assumed for a gap before them, as they are for a history.
        if (!std::exchange(m_hasSessions, true) && awaitsRecords() && !m_events.empty()) {
            event.timeMs = std::min(event.timeMs, m_events.front().timeMs);
            event.earliestMs = event.timeMs;
            put.timeMs = event.timeMs;
        }
    } else if (isPoll && std::exchange(m_lacksPolls, false)) {
        m_awaitsRecordsUntilMs = event.timeMs + kMaxFetchDelayMs;
    } else if (gap != nullptr && event.evidence.source == EventSource::Offsets) {
        m_lacksRecords = false;
        if (gap->isRecoverable) {
            put.timeMs = std::min(put.timeMs, withdrawRecordGap());
            m_awaitsRecordsUntilMs = std::max(m_awaitsRecordsUntilMs, event.timeMs + m_limits.reorderMs);
        }
    }
}

// Returns the time of its first event, or INT64_MAX if that is settled.
std::int64_t EventOrder::withdrawRecordGap() {
    std::int64_t firstMs = INT64_MAX;
    const auto withdraw = [&firstMs](GroupEvent& event) {
        if (opensRecoverableGap(event)) {
            event.said = Unchanged();
            firstMs = std::min(firstMs, event.timeMs);
        }
    };
    std::ranges::for_each(m_events, withdraw);
    std::ranges::for_each(m_batch, withdraw);
    return firstMs;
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

bool EventOrder::awaitsRecords() const {
    return (m_lacksPolls || m_lacksRecords || newestMs() < m_awaitsRecordsUntilMs) &&
           m_events.size() <= m_limits.lateRequestEvents;
}

bool EventOrder::isSettled(std::int64_t timeMs) const {
    const std::int64_t newest = newestMs();
    const bool awaitsRequests =
        m_hasRequests && timeMs > newest - m_limits.lateRequestMs && m_events.size() <= m_limits.lateRequestEvents;
    const bool isInGap = awaitsRecords() && timeMs >= m_gapFromMs - m_limits.reorderMs;
    return m_events.size() > m_limits.reorderEvents ||
           (timeMs <= newest - m_limits.reorderMs && !awaitsRequests && !isInGap);
}

void EventOrder::settle(std::int64_t timeMs) {
    while (!m_events.empty() && m_events.front().timeMs < timeMs) {
        m_evidence.erase(m_events.front().evidence);
        m_events.pop_front();
    }
    m_settledMs = std::max(m_settledMs, timeMs);
}

}  // namespace brokerscope
