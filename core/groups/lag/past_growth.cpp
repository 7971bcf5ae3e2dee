#include "core/groups/lag/past_growth.h"

#include "core/groups/lag/growth_start.h"
#include "core/groups/timeline/unread_partitions.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMinGrowingSteps = 2;  // one may be a burst

struct PastPartition {
    const PartitionOffsets* offsets = nullptr;
    const OffsetHistory* history = nullptr;
};

// From one of the times to the next.
struct GrowingStep {
    std::size_t to = 0;                     // the index of that time
    std::set<std::size_t> partitions = {};  // that are behind then
    double written = 0;
    double read = 0;
};

class PastGrowthSearch {
public:
    PastGrowthSearch(const TimedOffsets& reading, const GroupHistory& history, const std::set<std::int64_t>& timesMs)
        : m_nowMs(reading.timeMs), m_shiftMs(history.commits.shiftMs) {
        std::set<std::int64_t> probedMs;
        for (const PartitionOffsets& offsets : reading.offsets.partitions) {
            const OffsetHistory& past = history.of(offsets.topic, offsets.partition);
            if (offsets.log == nullptr || !past.tracksArrival() || past.recorded().isEmpty()) {
                continue;
            }
            m_partitions.push_back({.offsets = &offsets, .history = &past});
            for (const auto& [timeMs, end] : offsets.log->pastEnds) {
                if (timesMs.contains(timeMs)) {
                    probedMs.insert(timeMs);
                }
            }
        }
        m_timesMs.assign(probedMs.begin(), probedMs.end());
    }

    std::vector<LagEpisode> run(const TimelineSnapshot& timeline) const {
        std::vector<LagEpisode> episodes;
        std::vector<GrowingStep> steps;
        for (std::size_t to = 1; to <= m_timesMs.size(); ++to) {
            auto step = to < m_timesMs.size() ? growingStep(to) : std::nullopt;
            if (step && !hasHarmfulPause(timeline, m_timesMs[to - 1], m_timesMs[to])) {
                steps.push_back(std::move(*step));
                continue;
            }
            double growth = 0;
            for (const GrowingStep& one : steps) {
                growth += one.written - one.read;
            }
            if (steps.size() >= kMinGrowingSteps && growth >= kMinGrowth) {
                episodes.push_back(episodeOf(steps));
            }
            steps.clear();
        }
        return episodes;
    }

private:
    // These two are -1 if unknown.
    std::int64_t endAt(std::size_t partition, std::int64_t timeMs) const {
        return m_partitions[partition].history->stampedEnd(timeMs);
    }
    std::int64_t commitAt(std::size_t partition, std::int64_t timeMs) const {
        return m_partitions[partition].history->recorded().at(timeMs - m_shiftMs).offset;
    }

    std::int64_t overdueMs(std::size_t partition) const {
        return ProgressSeries{.intervalMs = m_partitions[partition].history->intervals().usualMs()}.overdueMs(
            kMinBehindMs);
    }

    // The rebalances explain the lag of such a time.
    static bool hasHarmfulPause(const TimelineSnapshot& timeline, std::int64_t fromMs, std::int64_t toMs) {
        const auto unread = unreadPartitions(timeline);
        const std::vector<UnreadStep>& steps = unread->steps();
        auto first = std::ranges::upper_bound(steps, fromMs, {}, &UnreadStep::timeMs);
        if (first != steps.begin()) {
            --first;
        }
        return std::any_of(first, std::ranges::upper_bound(steps, toMs, {}, &UnreadStep::timeMs),
                           [](const UnreadStep& step) { return step.harmful > 0; });
    }

    // A slow consumer works off one partition after another, so any of them may advance.
    bool isReadSteadily(const std::set<std::size_t>& partitions, std::int64_t fromMs, std::int64_t toMs) const {
        std::set<std::int64_t> advancesMs{fromMs, toMs};
        std::int64_t maxPauseMs = 0;
        for (const std::size_t partition : partitions) {
            maxPauseMs = std::max(maxPauseMs, overdueMs(partition) + OffsetSeries::kResolutionMs);
            for (const OffsetPoint& point : m_partitions[partition].history->recorded().points()) {
                advancesMs.insert(std::clamp(point.timeMs + m_shiftMs, fromMs, toMs));
            }
        }
        return std::ranges::adjacent_find(advancesMs, [maxPauseMs](std::int64_t earlierMs, std::int64_t laterMs) {
                   return laterMs - earlierMs > maxPauseMs;
               }) == advancesMs.end();
    }

    std::optional<GrowingStep> growingStep(std::size_t to) const {
        const std::int64_t fromMs = m_timesMs[to - 1];
        const std::int64_t toMs = m_timesMs[to];
        GrowingStep step{.to = to};
        for (std::size_t at = 0; at < m_partitions.size(); ++at) {
            const std::int64_t dueMs = toMs + overdueMs(at);
            // One offset may be a marker.
            if (endAt(at, fromMs) < 0 || commitAt(at, fromMs) < 0 || dueMs > m_nowMs ||
                commitAt(at, dueMs) >= endAt(at, toMs) - 1) {
                continue;
            }
            if (commitAt(at, toMs) < commitAt(at, fromMs)) {
                return std::nullopt;  // the offsets were reset
            }
            step.partitions.insert(at);
            step.written += static_cast<double>(endAt(at, toMs) - endAt(at, fromMs));
            step.read += static_cast<double>(commitAt(at, toMs) - commitAt(at, fromMs));
        }
        if (step.read <= 0 || step.read >= kMaxReadShare * step.written ||
            !isReadSteadily(step.partitions, fromMs, toMs)) {
            return std::nullopt;
        }
        return step;
    }

    // Between two of the times, the records are taken to have arrived evenly. Nothing: it is not known.
    std::optional<double> lagAt(std::size_t partition, std::int64_t timeMs) const {
        const auto later = std::ranges::upper_bound(m_timesMs, timeMs);
        if (later == m_timesMs.begin()) {
            return std::nullopt;
        }
        const std::int64_t fromMs = *std::prev(later);
        const bool isLast = later == m_timesMs.end();
        const std::int64_t toMs = isLast ? m_nowMs : *later;
        const std::int64_t first = endAt(partition, fromMs);
        const std::int64_t last = isLast ? m_partitions[partition].offsets->logEnd : endAt(partition, toMs);
        const std::int64_t committed = commitAt(partition, timeMs);
        if (first < 0 || last < 0 || committed < 0) {
            return std::nullopt;
        }
        const double share =
            static_cast<double>(timeMs - fromMs) / static_cast<double>(std::max<std::int64_t>(1, toMs - fromMs));
        return std::max(0.0, static_cast<double>(first - committed) + (share * static_cast<double>(last - first)));
    }

    // Of those times at which all of the partitions are known.
    std::vector<LagSample> samplesAt(const std::set<std::size_t>& partitions,
                                     std::span<const std::int64_t> timesMs) const {
        std::vector<LagSample> samples;
        for (const std::int64_t timeMs : timesMs) {
            LagSample& sample = samples.emplace_back(LagSample{.timeMs = timeMs});
            for (const std::size_t partition : partitions) {
                const std::optional<double> lag = lagAt(partition, timeMs);
                if (!lag) {
                    samples.pop_back();
                    break;
                }
                sample.lag += *lag;
            }
        }
        return samples;
    }

    // The first and the last step may lie partly outside the growth, so the steepest has its rates.
    LagTrend steepestRates(const std::vector<GrowingStep>& steps) const {
        LagTrend trend{.written = 0, .read = 0};
        for (const GrowingStep& step : steps) {
            const auto periodMs = static_cast<double>(m_timesMs[step.to] - m_timesMs[step.to - 1]);
            if ((step.written - step.read) / periodMs > trend.written - trend.read) {
                trend = {.written = step.written / periodMs, .read = step.read / periodMs};
            }
        }
        return trend;
    }

    // It lies in the last step or in the one after it.
    std::int64_t peakMs(const std::set<std::size_t>& partitions, std::size_t lastTo) const {
        const std::int64_t untilMs = lastTo + 1 < m_timesMs.size() ? m_timesMs[lastTo + 1] : m_nowMs;
        std::vector<std::int64_t> timesMs;
        for (std::int64_t timeMs = m_timesMs[lastTo - 1]; timeMs <= untilMs; timeMs += OffsetSeries::kResolutionMs) {
            timesMs.push_back(timeMs);
        }
        const std::vector<LagSample> samples = samplesAt(partitions, timesMs);
        return samples.empty() ? m_timesMs[lastTo] : std::ranges::max(samples, {}, &LagSample::lag).timeMs;
    }

    LagEpisode episodeOf(const std::vector<GrowingStep>& steps) const {
        std::set<std::size_t> partitions;
        for (const GrowingStep& step : steps) {
            partitions.insert(step.partitions.begin(), step.partitions.end());
        }
        const std::span<const std::int64_t> timesMs = m_timesMs;
        const std::size_t firstTo = steps.front().to;
        const std::vector<LagSample> earlier = samplesAt(partitions, timesMs.first(firstTo + 1));
        const std::int64_t startMs = earlier.empty() ? timesMs[firstTo] : growthStartMs(earlier, steepestRates(steps));
        const std::int64_t fromMs = std::min(startMs, timesMs[firstTo]);
        const std::int64_t toMs = std::max(fromMs, peakMs(partitions, steps.back().to));

        LagEpisode episode{.state = LagState::Growing};
        const auto maxLagOf = [&](const std::set<std::size_t>& some) {
            const std::vector<LagSample> samples = samplesAt(some, timesMs.subspan(firstTo, steps.size()));
            return samples.empty() ? -1 : static_cast<std::int64_t>(std::ranges::max(samples, {}, &LagSample::lag).lag);
        };
        episode.maxLag = maxLagOf(partitions);
        for (const std::size_t partition : partitions) {
            episode.parts.push_back({.topic = m_partitions[partition].offsets->topic,
                                     .partition = m_partitions[partition].offsets->partition,
                                     .committed = commitAt(partition, fromMs),
                                     .fromMs = fromMs,
                                     .toMs = toMs,
                                     .maxLag = maxLagOf({partition}),
                                     .isLowerBound = earlier.empty() || fromMs <= earlier.front().timeMs});
        }
        return episode;
    }

    std::int64_t m_nowMs;
    std::int64_t m_shiftMs;  // see RecordedCommits
    std::vector<PastPartition> m_partitions;
    std::vector<std::int64_t> m_timesMs;  // ascending
};

}  // namespace

std::vector<LagEpisode> pastGrowth(const TimedOffsets& reading, const GroupHistory& history,
                                   const TimelineSnapshot& timeline, const std::set<std::int64_t>& timesMs) {
    return PastGrowthSearch(reading, history, timesMs).run(timeline);
}

}  // namespace brokerscope
