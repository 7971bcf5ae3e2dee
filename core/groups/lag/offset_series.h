#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace brokerscope {

// One value of an offset. Times are ms since 1970; -1 is unknown.
struct OffsetPoint {
    std::int64_t timeMs = -1;  // when it was first seen
    std::int64_t offset = -1;
    std::int64_t untilMs = -1;  // it is known to have lasted until then
    std::int64_t slackMs = 0;   // it may have begun this much before `timeMs`

    std::int64_t lengthMs() const { return untilMs - timeMs; }
};

// A commit or a log end over time, by one clock. Times and offsets are never negative. A value.
class OffsetSeries {
public:
    // Of the older points within one such period since 1970, only the last is stored.
    static constexpr std::int64_t kResolutionMs = 10'000;
    static constexpr std::size_t kMaxPoints = 400;

    // The offset had this value when it was polled. A time before the latest one counts as that.
    void addSample(std::int64_t timeMs, std::int64_t offset);
    // The offset was set at this time, and no change since the previous call was missed.
    void addChange(std::int64_t timeMs, std::int64_t offset);
    void addPoint(OffsetPoint point);
    void trim(std::size_t maxPoints);  // drops the oldest

    const std::vector<OffsetPoint>& points() const { return m_points; }  // ascending by time
    bool isEmpty() const { return m_points.empty(); }
    bool hasChanged() const { return m_points.size() > 1; }
    OffsetPoint first() const { return isEmpty() ? OffsetPoint() : m_points.front(); }
    OffsetPoint last() const { return isEmpty() ? OffsetPoint() : m_points.back(); }
    OffsetPoint at(std::int64_t timeMs) const;  // the latest that began then or before
    OffsetPoint firstAbove(std::int64_t offset) const;
    OffsetPoint lastUpTo(std::int64_t offset) const;  // the one before that

private:
    std::vector<OffsetPoint> m_points;
};

// The times between the latest commits of a partition. A value.
class CommitIntervals {
public:
    void add(std::int64_t timeMs);

    std::int64_t lastCommitMs() const { return m_lastMs; }
    std::int64_t usualMs() const;  // -1: too few commits were seen
    // The latest interval if each is longer than the one before, as with a consumer whose polls grow; else -1.
    std::int64_t risingMs() const;

private:
    std::vector<std::int64_t> m_intervals;
    std::int64_t m_lastMs = -1;
};

// How the sum of several series rose in a period.
struct OffsetRise {
    std::int64_t fromMs = 0;
    double total = 0;
    // Offsets rise in steps, so a rate is also measured from the first step to the last.
    double betweenSteps = 0;
    double inLastStep = 0;
    OffsetPoint firstStep = {};
    OffsetPoint lastStep = {};
    std::int64_t stillMs = 0;  // the longest time for which each of them is known to have stood still

    std::int64_t stepsMs() const { return lastStep.timeMs - firstStep.timeMs; }
};

// From the time near `fromMs` at which all of the series are known. Nothing: one is empty.
std::optional<OffsetRise> riseSince(std::span<const OffsetSeries* const> series, std::int64_t fromMs,
                                    std::int64_t nowMs);

}  // namespace brokerscope
