#include "core/groups/lag/lag_trend.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kBriefWindowMs = 15'000;  // until there are commits for the next one
constexpr std::int64_t kShortWindowMs = 30'000;
constexpr std::int64_t kMediumWindowMs = 90'000;
constexpr std::int64_t kLongWindowMs = 300'000;
constexpr std::int64_t kRareCommitsWindowMs = 1'800'000;  // if no other has two commits
constexpr std::int64_t kMaxBurstPerStillTime = 3;         // each look-up is three times as old as the next

// Offsets per ms, with the bounds that the steps and the polling leave.
struct MeasuredRate {
    double low = 0;
    double likely = 0;
    double high = 0;
    std::int64_t periodMs = 0;
};

double perMs(double offsets, std::int64_t periodMs) {
    return offsets / static_cast<double>(std::max<std::int64_t>(periodMs, 1));
}

// Steps close together are one burst.
bool isSteady(const OffsetRise& rise, std::int64_t nowMs) {
    constexpr std::int64_t kMaxPeriodPerSteps = 4;
    return rise.stepsMs() * kMaxPeriodPerSteps >= nowMs - rise.fromMs;
}

MeasuredRate writeRate(const OffsetRise& rise, std::int64_t measuredSinceMs, std::int64_t nowMs) {
    const std::int64_t periodMs = nowMs - rise.fromMs;
    const std::int64_t errorMs = rise.fromMs < measuredSinceMs ? kTimestampToleranceMs : 0;
    const double betweenSteps = isSteady(rise, nowMs) ? perMs(rise.betweenSteps, rise.stepsMs()) : 0;
    // The few look-ups by timestamp do not show the single steps, so the period may have caught one burst too many.
    const std::int64_t burstMs = errorMs > 0 ? kMaxBurstPerStillTime * rise.stillMs : 0;
    return {std::min(perMs(rise.total, periodMs + errorMs + burstMs), betweenSteps), perMs(rise.total, periodMs),
            perMs(rise.total, periodMs - errorMs), periodMs};
}

// Reading is measured from commit to commit: in between, the lag of a healthy consumer grows too.
MeasuredRate readRate(const OffsetRise& rise, std::int64_t nowMs) {
    const double overall = perMs(rise.total, nowMs - rise.fromMs);
    return {std::min(overall, perMs(rise.betweenSteps, rise.stepsMs() + rise.firstStep.slackMs)),
            perMs(rise.betweenSteps, rise.stepsMs()),
            std::max(overall, perMs(rise.betweenSteps, rise.stepsMs() - rise.lastStep.slackMs)), nowMs - rise.fromMs};
}

struct RateWindow {
    MeasuredRate written;
    MeasuredRate read;
    double burst = 0;  // offsets that may have arrived at once

    std::int64_t periodMs() const { return std::min(written.periodMs, read.periodMs); }
    bool seemsToGrow() const { return read.likely < written.likely; }
    bool grows() const {
        const double growth = (written.likely - read.likely) * static_cast<double>(periodMs());
        return read.high < kMaxReadShare * written.low && growth >= std::max(kMinGrowth, burst);
    }
    bool shrinks() const { return read.low > written.high; }
    bool holds() const {
        return periodMs() >= kMediumWindowMs ? read.likely >= kMaxReadShare * written.likely
                                             : read.low >= kMaxReadShare * written.high;
    }
};

void concludeTrend(const std::vector<RateWindow>& windows, LagTrend& trend) {
    if (windows.empty()) {
        return;
    }
    trend.written = windows.front().written.likely;
    trend.read = windows.front().read.likely;
    const bool grows = std::ranges::any_of(windows, &RateWindow::grows);
    trend.isGrowing = grows && std::ranges::all_of(windows, &RateWindow::seemsToGrow) &&
                      windows.back().read.likely < kMaxReadShare * windows.back().written.likely;
    trend.keepsUp = windows.front().shrinks() || (!grows && windows.back().holds());
}

bool standsStill(std::span<const OffsetSeries* const> series, std::int64_t nowMs) {
    const auto rise = riseSince(series, nowMs - kMediumWindowMs, nowMs);
    return rise && rise->total == 0 && nowMs - rise->fromMs >= kMediumWindowMs;
}

// A client without a prefetch thread sees the log end only when it has worked off its previous fetch.
bool fetchesRarely(const ProgressSeries* series) {
    return series->hasFetchedEnds && series->ends.last().slackMs >= kMinMeasuredMs;
}

LagTrend trendBetweenFetches(std::span<const ProgressSeries* const> partitions,
                             std::span<const OffsetSeries* const> commits, std::int64_t activeSinceMs,
                             std::int64_t nowMs) {
    double written = 0;
    std::int64_t fromMs = nowMs;
    for (const ProgressSeries* one : partitions) {
        const OffsetPoint latest = one->ends.last();
        const OffsetPoint previous = one->ends.at(latest.timeMs - 1);
        written += perMs(static_cast<double>(latest.offset - previous.offset), latest.untilMs - previous.untilMs);
        fromMs = std::min(fromMs, previous.untilMs);
    }
    LagTrend trend;
    const auto reading = riseSince(commits, std::max(fromMs, activeSinceMs), nowMs);
    if (reading && nowMs - reading->fromMs >= kMinMeasuredMs && isSteady(*reading, nowMs)) {
        concludeTrend({{{written, written, written, nowMs - fromMs}, readRate(*reading, nowMs)}}, trend);
    }
    return trend;
}

}  // namespace

LagTrend measureTrend(std::span<const ProgressSeries* const> partitions, std::int64_t activeSinceMs,
                      std::int64_t nowMs) {
    std::vector<const OffsetSeries*> commits;
    std::vector<const OffsetSeries*> ends;
    std::int64_t readSinceMs = activeSinceMs;
    std::int64_t measuredSinceMs = -1;
    for (const ProgressSeries* one : partitions) {
        commits.push_back(&one->commits);
        ends.push_back(&one->ends);
        readSinceMs = std::max(readSinceMs, one->commits.first().timeMs);
        measuredSinceMs = std::max(measuredSinceMs, one->measuredSinceMs);
    }
    if (std::ranges::all_of(partitions, fetchesRarely)) {
        return trendBetweenFetches(partitions, commits, activeSinceMs, nowMs);
    }
    // Where only our polls show the commits, the group is probably older than they are.
    const bool isPolled = readSinceMs == measuredSinceMs;
    const std::int64_t writtenSinceMs = std::min(readSinceMs, nowMs - (isPolled ? kLongWindowMs : kMediumWindowMs));
    LagTrend trend;
    std::vector<RateWindow> windows;
    for (const std::int64_t windowMs :
         {kBriefWindowMs, kShortWindowMs, kMediumWindowMs, kLongWindowMs, kRareCommitsWindowMs}) {
        const bool isBrief = nowMs - readSinceMs < kShortWindowMs && nowMs - measuredSinceMs >= kMinMeasuredMs;
        if ((windowMs == kBriefWindowMs && !isBrief) || (windowMs == kRareCommitsWindowMs && !windows.empty())) {
            continue;
        }
        const std::int64_t fromMs = std::max(nowMs - windowMs, writtenSinceMs);
        const auto writing = riseSince(ends, fromMs, nowMs);
        if (!writing || nowMs - writing->fromMs < kMinMeasuredMs) {
            continue;
        }
        const MeasuredRate written = writeRate(*writing, measuredSinceMs, nowMs);
        if (trend.written < 0) {
            trend.written = written.likely;
            trend.maxSteadyWritten = isSteady(*writing, nowMs) ? written.high : -1;
        }
        const auto reading = riseSince(commits, std::max(fromMs, readSinceMs), nowMs);
        if (!reading || nowMs - reading->fromMs < kMinMeasuredMs) {
            continue;
        }
        const MeasuredRate read = readRate(*reading, nowMs);
        if (trend.read < 0 && (isSteady(*reading, nowMs) || reading->total == 0)) {
            trend.read = read.likely;
        }
        // A short period may fall between two bursts of records.
        if (isSteady(*reading, nowMs) && (isSteady(*writing, nowMs) || written.periodMs >= kMediumWindowMs)) {
            windows.push_back({written, read, writing->inLastStep});
        }
    }
    concludeTrend(windows, trend);
    // A long window still has the rates of a topic that has fallen quiet.
    if (standsStill(ends, nowMs)) {
        trend.written = 0;
        trend.read = standsStill(commits, nowMs) ? 0 : trend.read;
    }
    return trend;
}

}  // namespace brokerscope
