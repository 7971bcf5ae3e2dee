#include "core/groups/lag/offset_history.h"

#include <algorithm>

namespace brokerscope {

void OffsetHistory::addCommit(std::int64_t timeMs, std::int64_t offset, const RecordPlace& record,
                              std::int64_t completeSinceMs) {
    if (m_recordedIntervals.lastCommitMs() < completeSinceMs) {
        dropCommits();
    }
    m_recordedIntervals.add(timeMs);
    m_recorded.addChange(timeMs, offset);
    m_lastCommit = record;
}

void OffsetHistory::dropCommits() {
    m_recorded = {};
    m_recordedIntervals = {};
    m_lastCommit = {};
}

void OffsetHistory::addReading(std::int64_t timeMs, const PartitionOffsets& reading, bool isTopicFresh) {
    if (reading.position() >= 0) {
        if (!m_polled.isEmpty() && m_polled.last().offset != reading.position()) {
            m_polledIntervals.add(timeMs);
        }
        m_polled.addSample(timeMs, reading.position());
    }
    if (reading.logEnd < 0) {
        return;
    }
    // The log was truncated, or the topic created again.
    if (reading.logEnd < m_ends.last().offset) {
        m_ends = {};
        m_starts = {};
        m_stampedEnds.clear();
        m_log = {};
    }
    m_ends.addSample(timeMs, reading.logEnd);
    const bool isUnblocked = m_log.heldOffset >= 0 && reading.lastStable != m_log.heldOffset;
    if (reading.log != nullptr) {
        addProbe(timeMs, reading, isTopicFresh);
    } else if (reading.position() != m_probedPosition || isUnblocked ||
               (m_log.isCaughtUp && reading.logEnd != m_probedEnd)) {
        m_log = {.logStart = m_log.logStart, .problem = m_log.problem};
    }
}

void OffsetHistory::addProbe(std::int64_t timeMs, const PartitionOffsets& reading, bool isTopicFresh) {
    m_log = *reading.log;
    m_probedPosition = reading.position();
    m_probedEnd = reading.logEnd;
    if (m_log.logStart >= 0) {
        m_starts.addSample(timeMs, m_log.logStart);
    }
    m_stampedEnds.insert(m_log.pastEnds.begin(), m_log.pastEnds.upper_bound(timeMs));
    m_tracksArrival = m_tracksArrival || isTopicFresh;
    if (m_log.hasFutureTimestamp(timeMs)) {
        m_stampedEnds.clear();
        m_tracksArrival = false;
    }
    m_log.pastEnds.clear();
}

void OffsetHistory::dropReadingsOfProgress(std::int64_t nowMs) {
    if (!m_polled.hasChanged() || nowMs - m_polled.last().timeMs >= kMinBehindMs) {
        return;
    }
    for (OffsetSeries* series : {&m_polled, &m_ends}) {
        const OffsetPoint last = series->last();
        *series = {};
        if (last.offset >= 0) {
            series->addSample(last.untilMs, last.offset);
        }
    }
    m_polledIntervals = {};
    m_stampedEnds.clear();
}

void OffsetHistory::trim(std::size_t maxPoints) {
    for (OffsetSeries* series : {&m_recorded, &m_polled, &m_ends, &m_starts}) {
        series->trim(maxPoints);
    }
    while (m_stampedEnds.size() > maxPoints) {
        m_stampedEnds.erase(m_stampedEnds.begin());
    }
}

// The records have the exact times. The polls add what they lack at the end.
OffsetSeries OffsetHistory::mergedCommits(ClockOffset clock, std::int64_t recordsSinceMs) const {
    const OffsetPoint present = m_polled.last();
    OffsetSeries commits;
    if (present.offset < 0) {
        return commits;
    }
    const auto byOurClock = [&](std::int64_t timeMs) {
        return std::clamp<std::int64_t>(timeMs + clock.aheadMs, 0, present.untilMs);
    };
    const std::vector<OffsetPoint>& records = m_recorded.points();
    const auto polledOne = std::ranges::find(records.rbegin(), records.rend(), present.offset, &OffsetPoint::offset);
    const auto end = polledOne != records.rend() ? polledOne.base() : records.end();
    for (const OffsetPoint& point : std::span(records.begin(), end)) {
        commits.addPoint({byOurClock(point.timeMs), point.offset, byOurClock(point.untilMs)});
    }
    if (records.empty() && recordsSinceMs >= 0 && clock.isKnown && !m_polled.hasChanged()) {
        commits.addSample(std::min(byOurClock(recordsSinceMs), present.timeMs), present.offset);
    }
    const OffsetPoint lastRecorded = commits.last();
    for (const OffsetPoint& point : m_polled.points()) {
        if (lastRecorded.offset != present.offset && point.offset >= lastRecorded.offset &&
            point.untilMs > lastRecorded.timeMs) {
            commits.addPoint(point);
        }
    }
    commits.addPoint(present);
    return commits;
}

void OffsetHistory::dateUnreadRecord(const UnreadRecord& record, ClockOffset clock, ProgressSeries& series) const {
    series.unreadOffset = record.offset;
    series.isRecord = true;
    series.isSuspect = !record.oddity.empty();
    // A batch arrives as a whole, and before any of it is committed.
    if (record.batchOffset >= 0) {
        series.arrivedByMs = series.commits.firstAbove(record.batchOffset).timeMs;
    }
    if (!isPlausibleTime(record.timestamp) || m_ends.first().offset <= record.offset) {
        return;
    }
    if (m_tracksArrival) {
        const std::int64_t arrivedMs = std::max(record.timestamp, series.ends.lastUpTo(record.offset).untilMs);
        series.arrivedAfterMs = std::min(arrivedMs, series.ends.firstAbove(record.offset).timeMs);
        series.arrivedByMs = series.arrivedAfterMs;
    } else if (series.isSuspect || std::abs(record.timestamp - m_recorded.last().timeMs) <= kTimestampToleranceMs) {
        series.likelyArrivalMs = m_recorded.isEmpty() ? -1 : m_recorded.last().timeMs + clock.aheadMs;
    }
}

ProgressSeries OffsetHistory::series(const PartitionOffsets& reading, ClockOffset clock,
                                     std::int64_t recordsSinceMs) const {
    ProgressSeries series{.measuredSinceMs = m_ends.first().timeMs,
                          .intervalMs = intervals().usualMs(),
                          .risingIntervalMs = m_recordedIntervals.risingMs()};
    if (reading.logEnd < 0) {
        return series;
    }
    if (reading.position() >= 0) {
        series.commits = mergedCommits(clock, reading.shareStart < 0 ? recordsSinceMs : -1);
    }
    for (const auto& [timeMs, offset] : m_stampedEnds) {
        if (m_tracksArrival && timeMs < series.measuredSinceMs) {
            series.ends.addSample(timeMs, std::min(offset, m_ends.first().offset));
        }
    }
    for (const OffsetPoint& point : m_ends.points()) {
        series.ends.addPoint(point);
    }
    const auto position = std::max<std::int64_t>({reading.position(), m_log.logStart, 0});
    if (position >= reading.logEnd || m_log.isCaughtUp || reading.shareLag == 0) {
        return series;
    }
    series.unreadOffset = position;
    if (m_log.oldest) {
        dateUnreadRecord(*m_log.oldest, clock, series);
    }
    // Some clients commit the offset of the previous transaction's marker.
    const bool mayBeAtMarker =
        !m_log.oldest && position + 1 == reading.lastStable && reading.lastStable < reading.logEnd;
    if (m_log.heldOffset >= 0 || reading.position() == reading.lastStable || mayBeAtMarker) {
        series.unreadOffset = std::max(series.unreadOffset, reading.lastStable);
        series.isInOpenTransaction = true;
        series.isRecord = true;
        dateTransaction(clock, series);
    }
    return series;
}

// A record's timestamp may be an event time, and markers make a topic look fresh. So it only counts where the group's
// last commit agrees with it, and once the transaction has been seen open.
void OffsetHistory::dateTransaction(ClockOffset clock, ProgressSeries& series) const {
    series.arrivedByMs = -1;
    series.likelyArrivalMs = -1;
    if (m_log.transaction && isPlausibleTime(m_log.transaction->startMs) && clock.isKnown) {
        series.arrivedByMs = m_log.transaction->startMs + clock.aheadMs;
        // Without the record, it may be another producer's transaction that hangs.
        series.arrivedAfterMs = m_log.oldest ? series.arrivedByMs : -1;
        return;
    }
    if (!m_log.oldest) {
        return;
    }
    if (isPlausibleTime(m_log.oldest->appendedByMs) && clock.isKnown) {
        series.arrivedByMs = m_log.oldest->appendedByMs + clock.aheadMs;
    }
    const std::int64_t stampedMs = m_log.oldest->timestamp;
    const std::int64_t commitMs = m_recorded.last().timeMs;
    if (isPlausibleTime(stampedMs) && commitMs >= 0 && std::abs(stampedMs - commitMs) <= kTimestampToleranceMs) {
        series.likelyArrivalMs = std::max(stampedMs, commitMs) + clock.aheadMs;
    }
}

std::int64_t OffsetHistory::lastRecordTail(const PartitionOffsets& reading) const {
    if (!m_log.oldest || m_log.oldest->offset != reading.committed || m_log.heldOffset >= 0) {
        return 0;
    }
    const std::int64_t tail = m_log.oldest->isTransactional ? 2 : 1;
    return reading.logEnd - reading.committed == tail ? tail : 0;
}

// The polls and the records are compared separately, each with the log ends of its own clock.
CommitEvidence OffsetHistory::commitEvidence(const PartitionOffsets& reading, std::int64_t tail) const {
    constexpr std::int64_t kMinPolledRestMs = 6'000;  // a little more than the default commit interval
    CommitEvidence evidence{.isAtLastRecord = lastRecordTail(reading) > 0};
    if (reading.committed <= 0 && !evidence.isAtLastRecord) {
        return evidence;  // an empty partition has no record to commit
    }
    evidence.add(m_polled.points(), m_ends.points(), tail, kMinPolledRestMs);
    // The first reading does not show whether the commit or the record came first.
    std::erase_if(evidence.rests, [this](const OffsetPoint& one) { return one.timeMs == m_polled.first().timeMs; });
    std::vector<OffsetPoint> stamped;
    for (const auto& [timeMs, offset] : m_stampedEnds) {
        if (stamped.empty() || stamped.back().offset < offset) {
            stamped.push_back({timeMs, offset, timeMs});
        }
        stamped.back().untilMs = timeMs;
    }
    evidence.add(m_recorded.points(), stamped, tail, kMinExactRestMs);
    const OffsetPoint commit = m_recorded.last();
    if (!evidence.isAtLastRecord || commit.offset != reading.committed || !isPlausibleTime(m_log.oldest->timestamp)) {
        return evidence;
    }
    if (isWrittenAfter(m_log.oldest->timestamp, commit.timeMs)) {
        evidence.reachedEndMs = std::max(evidence.reachedEndMs, commit.timeMs);
    } else if (m_log.oldest->oddity.empty()) {
        evidence.rests.push_back(commit);
    }
    return evidence;
}

std::int64_t OffsetHistory::stampedEnd(std::int64_t timeMs) const {
    const auto found = m_stampedEnds.find(timeMs);
    return found != m_stampedEnds.end() ? found->second : -1;
}

std::int64_t OffsetHistory::lastCommitMs(ClockOffset clock) const {
    const std::int64_t recordedMs = m_recorded.isEmpty() ? -1 : m_recordedIntervals.lastCommitMs() + clock.aheadMs;
    return m_recorded.last().offset == m_polled.last().offset ? recordedMs
                                                              : std::max(recordedMs, m_polledIntervals.lastCommitMs());
}

const CommitIntervals& OffsetHistory::intervals() const {
    return m_recordedIntervals.usualMs() >= 0 ? m_recordedIntervals : m_polledIntervals;
}

const OffsetHistory& GroupHistory::of(const std::string& topic, std::int32_t partition) const {
    static const OffsetHistory kEmpty;
    const auto found = partitions.find({topic, partition});
    return found != partitions.end() ? found->second : kEmpty;
}

}  // namespace brokerscope
