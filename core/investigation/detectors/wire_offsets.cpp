#include "core/investigation/detectors/wire_offsets.h"

#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"
#include "core/investigation/detectors/lag_findings.h"

#include <fmt/format.h>

namespace brokerscope {

void WireOffsets::offsetFetched(SeenAt at, std::int64_t offset) {
    if (offset < 0) {
        m_commits = {};
    } else if (offset != committedOffset()) {
        m_commits.addSample(at.timeMs, offset);
        m_startOffset = offset;
        m_advanced = at;
    }
}

void WireOffsets::committed(SeenAt at, std::int64_t offset) {
    if (offset < 0) {
        return;
    }
    if (offset != committedOffset()) {
        if (m_advanced.timeMs >= 0 && at.timeMs - m_advanced.timeMs > m_pauseEnd.timeMs - m_pauseStart.timeMs) {
            m_pauseStart = m_advanced;
            m_pauseEnd = at;
        }
        m_advanced = at;
        m_hasCaughtUp = m_hasCaughtUp || (m_recordsEnd >= 0 && offset >= m_recordsEnd);
    }
    m_commits.addChange(at.timeMs, offset);
    m_intervals.add(at.timeMs);
    m_lastCommit = at;
    // Only with a new log end: without one, the lag of any consumer seems to shrink.
    if (m_lastFetch.timeMs > m_latestLag.at.timeMs) {
        m_latestLag = {at, offset, std::max(offset, m_ends.last().offset)};
        if (m_lowestLag.offset < 0 || m_latestLag.lag() <= m_lowestLag.lag() || offset < m_lowestLag.offset) {
            m_lowestLag = m_latestLag;
        }
    }
}

void WireOffsets::fetched(SeenAt at, std::int64_t end, std::int64_t recordsEnd) {
    if (end < 0) {
        return;
    }
    if (end < m_ends.last().offset) {
        m_ends = {};
    }
    m_ends.addSample(at.timeMs, end);
    m_recordsEnd = std::min(end, std::max(m_recordsEnd, recordsEnd));
    m_lastFetch = at;
}

void WireOffsets::received(std::int64_t timeMs, std::int64_t recordsEnd) {
    if (recordsEnd < m_receivedEnds.last().offset) {
        m_receivedEnds = {};
    }
    if (recordsEnd >= 0) {
        m_receivedEnds.addChange(timeMs, recordsEnd);
    }
}

CommitEvidence WireOffsets::commitEvidence() const {
    CommitEvidence evidence;
    OffsetSeries commits = m_commits;
    if (!commits.isEmpty()) {
        commits.addChange(lastSeenMs(), committedOffset());
    }
    evidence.add(commits.points(), m_receivedEnds.points(), 1, kMinExactRestMs);
    // An offset that the consumer was given at its start is not its own commit.
    std::erase_if(evidence.rests, [this](const OffsetPoint& one) { return one.offset == m_startOffset; });
    return evidence;
}

ProgressSeries WireOffsets::series(CommitHabit habit) const {
    ProgressSeries series{.commits = m_commits,
                          .ends = m_ends,
                          .hasFetchedEnds = true,
                          .intervalMs = m_intervals.usualMs(),
                          .risingIntervalMs = m_intervals.risingMs()};
    // Until a commit has covered all records, the last one may have been processed.
    const bool isExact = m_hasCaughtUp && habit != CommitHabit::OffByOne;
    if (committedOffset() >= 0 && m_recordsEnd - committedOffset() > (isExact ? 0 : 1)) {
        series.unreadOffset = committedOffset() + (habit == CommitHabit::OffByOne ? 1 : 0);
        series.isRecord = m_hasCaughtUp || habit == CommitHabit::OffByOne;
        series.isSuspect = m_lastCommit.timeMs - m_ends.firstAbove(series.unreadOffset).timeMs >= kMinBehindMs &&
                           m_lastCommit.timeMs - m_advanced.timeMs >= kMinBehindMs;
    }
    return series;
}

void WireOffsets::reportStall(const std::string& name, std::int64_t stalledMs, const Context& context,
                              FindingTallies& tallies) const {
    const std::string stall = fmt::format("at offset {} for {}", committedOffset(), roundedDuration(stalledMs));
    const bool isCommitting = context.nowMs - m_lastCommit.timeMs < stalledMs / 2;
    const bool isFetching = context.nowMs - m_ends.last().timeMs < stalledMs / 2;
    std::string_view code = "CONSUMER_STUCK/hanging";
    Occurrence occurrence = occurrenceOf(isCommitting ? m_lastCommit.timeMs : context.nowMs,
                                         {m_advanced, isCommitting ? m_lastCommit : m_lastFetch},
                                         fmt::format("{} stayed committed {}", name, stall));
    if (!isCommitting && context.heartbeat.timeMs >= 0) {
        code = "CONSUMER_STUCK/silent";
        occurrence = occurrenceOf(context.nowMs, {m_advanced, context.heartbeat},
                                  fmt::format("{} {} (owner {})", name, stall, context.memberName));
        occurrence.fields.back() = "request.memberId";
        occurrence.memberId = context.memberId;
    } else if (isFetching) {
        code = "CONSUMER_STUCK";
        occurrence.detail += fmt::format(", while its lag grew to {}", m_ends.last().offset - committedOffset());
    }
    occurrence.detail += context.marker;
    occurrence.lastedMs = stalledMs - (context.nowMs - occurrence.timeMs);
    occurrence.values.isOngoing = true;
    tallies.hit(code, context.subject, occurrence);
}

void WireOffsets::report(const ProgressVerdict& verdict, const Context& context, FindingTallies& tallies) const {
    const std::string name = fmt::format("{}-{}", context.subject.topic.value_or(""), context.partition);
    if (verdict.progress == Progress::Stuck) {
        reportStall(name, verdict.stalledMs, context, tallies);
    } else if (verdict.progress == Progress::Growing && m_latestLag.lag() > m_lowestLag.lag()) {
        const std::int64_t lengthMs = m_latestLag.at.timeMs - m_lowestLag.at.timeMs;
        Occurrence growth = occurrenceOf(
            m_latestLag.at.timeMs, {m_lowestLag.at, m_latestLag.at},
            fmt::format("The lag of {} grew from {} to {} in the {} up to {}: {} records were written and {} consumed",
                        name, m_lowestLag.lag(), m_latestLag.lag(), roundedDuration(lengthMs),
                        utcTime(m_latestLag.at.timeMs), m_latestLag.end - m_lowestLag.end,
                        m_latestLag.offset - m_lowestLag.offset));
        growth.lastedMs = lengthMs;
        growth.values.isOngoing = true;
        tallies.hit("LAG_GROWING", context.subject, growth);
    }
    if (verdict.pause && verdict.wasStalled) {
        Occurrence stall = pastStall(name, *verdict.pause);
        if (m_pauseEnd.timeMs == stall.timeMs) {
            const Occurrence commits = occurrenceOf(stall.timeMs, {m_pauseStart, m_pauseEnd}, {});
            stall.evidence = commits.evidence;
            stall.fields = commits.fields;
        }
        tallies.hit("CONSUMER_STUCK/over", context.subject, stall);
    }
}

}  // namespace brokerscope
