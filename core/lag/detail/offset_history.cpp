#include "core/lag/detail/offset_history.h"

#include <algorithm>

namespace brokerscope {
namespace {

using OffsetPoint = OffsetHistory::Point;

constexpr std::size_t kMaxIntervals = 9;
constexpr std::size_t kMinIntervals = 2;
constexpr double kRisingFactor = 1.3;

OffsetPoint pointAt(const std::vector<OffsetPoint>& points, std::int64_t timeMs) {
    const auto later = std::ranges::upper_bound(points, timeMs, {}, &OffsetPoint::timeMs);
    return later == points.begin() ? OffsetPoint() : *std::prev(later);
}

void insertPoint(std::vector<OffsetPoint>& points, OffsetPoint point) {
    const auto at = std::ranges::lower_bound(points, point.timeMs, {}, &OffsetPoint::timeMs);
    if (at == points.end() || at->timeMs != point.timeMs) {
        points.insert(at, point);
    }
}

}  // namespace

void OffsetHistory::advance(Point commit) {
    if (!m_commits.empty() && (commit.offset == m_commits.back().offset || commit.timeMs < advancedMs())) {
        return;
    }
    if (m_commits.size() > 1 && commit.timeMs / kResolutionMs == advancedMs() / kResolutionMs) {
        m_commits.pop_back();
    }
    m_commits.push_back(commit);
}

void OffsetHistory::addCommit(Point commit, const RecordPlace& record) {
    if (m_lastCommitMs >= 0 && commit.timeMs > m_lastCommitMs) {
        if (m_intervals.size() == kMaxIntervals) {
            m_intervals.erase(m_intervals.begin());
        }
        m_intervals.push_back(commit.timeMs - m_lastCommitMs);
    }
    m_lastCommitMs = commit.timeMs;
    m_lastCommit = record;
    advance(commit);
}

void OffsetHistory::addReading(std::int64_t timeMs, const PartitionOffsets& reading, std::int64_t commitsSinceMs) {
    if (reading.position() >= 0) {
        const bool isOlder = m_commits.empty() && m_ends.empty() && commitsSinceMs >= 0 && reading.shareStart < 0;
        advance({isOlder ? commitsSinceMs : timeMs, reading.position()});
    }
    if (reading.logEnd < 0) {
        return;
    }
    if (reading.logEnd < endAt(timeMs).offset) {
        m_ends.clear();  // the log was truncated, or the topic created again
        m_log = {};
    }
    if (timeMs - endAt(timeMs).timeMs >= kResolutionMs) {
        insertPoint(m_ends, {timeMs, reading.logEnd});
    }
    if (reading.log != nullptr) {
        m_log = *reading.log;
        m_probedPosition = reading.position();
        m_probedEnd = reading.logEnd;
        for (const auto& [pastMs, offset] : std::exchange(m_log.pastEnds, {})) {
            insertPoint(m_ends, {pastMs, offset});
        }
        return;
    }
    const bool isUnblocked = m_log.isBlocked && m_log.oldest && reading.lastStable != m_log.oldest->offset;
    if (reading.position() != m_probedPosition || isUnblocked || (m_log.isCaughtUp && reading.logEnd != m_probedEnd)) {
        m_log = {.logStart = m_log.logStart, .problem = m_log.problem};
    }
}

void OffsetHistory::trim(std::size_t maxPoints) {
    for (std::vector<Point>* points : {&m_commits, &m_ends}) {
        if (points->size() > maxPoints) {
            points->erase(points->begin(), points->end() - static_cast<std::ptrdiff_t>(maxPoints));
        }
    }
}

OffsetPoint OffsetHistory::committedAt(std::int64_t timeMs) const {
    return pointAt(m_commits, timeMs);
}

OffsetPoint OffsetHistory::endAt(std::int64_t timeMs) const {
    return pointAt(m_ends, timeMs);
}

std::int64_t OffsetHistory::timeOfEndAbove(std::int64_t offset) const {
    const auto found = std::ranges::find_if(m_ends, [offset](const Point& end) { return end.offset > offset; });
    return found != m_ends.end() ? found->timeMs : -1;
}

std::int64_t OffsetHistory::usualIntervalMs() const {
    if (m_intervals.size() < kMinIntervals) {
        return -1;
    }
    std::vector<std::int64_t> sorted = m_intervals;
    std::ranges::sort(sorted);
    return risingIntervalMs() >= 0 ? sorted.front() : sorted[sorted.size() / 2];
}

std::int64_t OffsetHistory::risingIntervalMs() const {
    constexpr std::ptrdiff_t kCompared = 3;
    if (m_intervals.size() < kMinIntervals) {
        return -1;
    }
    const auto first = m_intervals.end() - std::min(kCompared, std::ssize(m_intervals));
    const auto isNoRise = [](std::int64_t before, std::int64_t after) {
        return static_cast<double>(after) < kRisingFactor * static_cast<double>(before);
    };
    return std::adjacent_find(first, m_intervals.end(), isNoRise) == m_intervals.end() ? m_intervals.back() : -1;
}

const OffsetHistory& GroupHistory::of(const std::string& topic, std::int32_t partition) const {
    static const OffsetHistory kEmpty;
    const auto found = partitions.find({topic, partition});
    return found != partitions.end() ? found->second : kEmpty;
}

}  // namespace brokerscope
