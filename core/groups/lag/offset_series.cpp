#include "core/groups/lag/offset_series.h"

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

constexpr std::ptrdiff_t kExactPoints = 16;  // the latest ones are not thinned
constexpr std::size_t kMaxIntervals = 9;
constexpr std::size_t kMinIntervals = 2;
constexpr double kRisingFactor = 1.3;

// A time at which the series is known: `fromMs`, up to half of the period before it, or else the next.
std::int64_t knownTimeNear(const OffsetSeries& series, std::int64_t fromMs, std::int64_t nowMs) {
    const OffsetPoint before = series.at(fromMs);
    if (before.offset >= 0 && fromMs - before.untilMs <= (nowMs - fromMs) / 2) {
        return std::min(fromMs, before.untilMs);
    }
    const auto later = std::ranges::upper_bound(series.points(), fromMs, {}, &OffsetPoint::timeMs);
    return later != series.points().end() ? later->timeMs : nowMs;
}

}  // namespace

void OffsetSeries::addSample(std::int64_t timeMs, std::int64_t offset) {
    addPoint({timeMs, offset, timeMs, isEmpty() ? 0 : std::max<std::int64_t>(0, timeMs - last().untilMs)});
}

void OffsetSeries::addChange(std::int64_t timeMs, std::int64_t offset) {
    if (!isEmpty()) {
        m_points.back().untilMs = std::max(last().untilMs, timeMs);
    }
    addPoint({timeMs, offset, timeMs, 0});
}

void OffsetSeries::addPoint(OffsetPoint point) {
    point.timeMs = std::max(point.timeMs, last().untilMs);
    point.untilMs = std::max(point.untilMs, point.timeMs);
    if (!isEmpty() && point.offset == last().offset) {
        m_points.back().untilMs = point.untilMs;
        return;
    }
    m_points.push_back(point);
    if (std::ssize(m_points) > kExactPoints + 1) {
        const auto older = m_points.end() - kExactPoints - 1;
        if (older->timeMs / kResolutionMs == std::next(older)->timeMs / kResolutionMs) {
            m_points.erase(older);
        }
    }
    trim(kMaxPoints);
}

void OffsetSeries::trim(std::size_t maxPoints) {
    if (m_points.size() > maxPoints) {
        m_points.erase(m_points.begin(), m_points.end() - static_cast<std::ptrdiff_t>(maxPoints));
    }
}

OffsetPoint OffsetSeries::at(std::int64_t timeMs) const {
    const auto later = std::ranges::upper_bound(m_points, timeMs, {}, &OffsetPoint::timeMs);
    return later == m_points.begin() ? OffsetPoint() : *std::prev(later);
}

OffsetPoint OffsetSeries::firstAbove(std::int64_t offset) const {
    const auto found = std::ranges::find_if(m_points, [offset](const OffsetPoint& one) { return one.offset > offset; });
    return found != m_points.end() ? *found : OffsetPoint();
}

OffsetPoint OffsetSeries::lastUpTo(std::int64_t offset) const {
    const auto found = std::ranges::find_if(m_points, [offset](const OffsetPoint& one) { return one.offset > offset; });
    return found != m_points.begin() ? *std::prev(found) : OffsetPoint();
}

void CommitIntervals::add(std::int64_t timeMs) {
    if (m_lastMs >= 0 && timeMs > m_lastMs) {
        if (m_intervals.size() == kMaxIntervals) {
            m_intervals.erase(m_intervals.begin());
        }
        m_intervals.push_back(timeMs - m_lastMs);
    }
    m_lastMs = timeMs;
}

std::int64_t CommitIntervals::usualMs() const {
    if (m_intervals.size() < kMinIntervals) {
        return -1;
    }
    std::vector<std::int64_t> sorted = m_intervals;
    std::ranges::sort(sorted);
    return risingMs() >= 0 ? sorted.front() : sorted[sorted.size() / 2];
}

std::int64_t CommitIntervals::risingMs() const {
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

std::optional<OffsetRise> riseSince(std::span<const OffsetSeries* const> series, std::int64_t fromMs,
                                    std::int64_t nowMs) {
    if (series.empty() || std::ranges::any_of(series, &OffsetSeries::isEmpty)) {
        return std::nullopt;
    }
    OffsetRise rise{.stillMs = INT64_MAX};
    for (const OffsetSeries* one : series) {
        rise.fromMs = std::max(rise.fromMs, knownTimeNear(*one, fromMs, nowMs));
    }
    std::map<std::int64_t, std::pair<OffsetPoint, double>> steps;  // by time, with their heights
    for (const OffsetSeries* one : series) {
        const std::vector<OffsetPoint>& points = one->points();
        std::int64_t stillMs = 0;
        for (std::size_t at = points.size() - 1; at > 0 && points[at].timeMs > rise.fromMs; --at) {
            const auto height = static_cast<double>(points[at].offset - points[at - 1].offset);
            steps.try_emplace(points[at].timeMs, points[at], 0).first->second.second += std::max(0.0, height);
            rise.total += std::max(0.0, height);
            stillMs = std::max(stillMs, points[at].lengthMs());
        }
        rise.stillMs = std::min(rise.stillMs, stillMs);
    }
    if (!steps.empty()) {
        rise.betweenSteps = rise.total - steps.begin()->second.second;
        rise.inLastStep = steps.rbegin()->second.second;
        rise.firstStep = steps.begin()->second.first;
        rise.lastStep = steps.rbegin()->second.first;
    }
    return rise;
}

}  // namespace brokerscope
