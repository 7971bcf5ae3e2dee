#include "core/groups/lag/progress_verdicts.h"

#include "core/groups/lag/growth_start.h"
#include "core/groups/lag/lag_trend.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxPollGapMs = 120'000;      // a consumer that has read all of such a recent poll is current
constexpr std::int64_t kMaxRise = 5;                 // of one commit interval over the previous
constexpr std::int64_t kMaxPlannedWaitMs = 300'000;  // the default max.poll.interval.ms
constexpr int kMinFailedStarts = 2;

// The two longest pauses of the commits that are over.
struct LongestPauses {
    CommitPause longest;
    std::int64_t secondMs = 0;

    // What has happened twice is a habit.
    std::int64_t unusualMs() const { return secondMs + secondMs / 2; }
};

LongestPauses longestPauses(const OffsetSeries& commits) {
    LongestPauses pauses;
    const std::vector<OffsetPoint>& points = commits.points();
    for (std::size_t at = 1; at < points.size(); ++at) {
        const OffsetPoint& point = points[at - 1];
        pauses.secondMs = std::max(pauses.secondMs, std::min(point.lengthMs(), pauses.longest.lengthMs()));
        if (point.lengthMs() > pauses.longest.lengthMs()) {
            pauses.longest = {point.offset, points[at].offset, point.timeMs, point.untilMs};
        }
    }
    return pauses;
}

// How long a commit must have been seen standing still before an estimate of the time before counts.
std::int64_t confirmationMs(const ProgressSeries& series) {
    return std::max(kMinMeasuredMs, 2 * series.intervalMs);
}

class ProgressJudge {
public:
    ProgressJudge(std::span<const ActivePeriod> activity, std::int64_t nowMs)
        : m_activity(activity), m_activeSinceMs(activity.empty() ? 0 : activity.back().fromMs), m_nowMs(nowMs) {}

    std::vector<ProgressVerdict> run(std::span<const ProgressSeries> partitions) {
        std::vector<ProgressVerdict> verdicts;
        std::vector<const ProgressSeries*> behind;
        for (const ProgressSeries& series : partitions) {
            const ProgressVerdict& verdict = verdicts.emplace_back(measure(series));
            addToOwner(series, verdict);
            if (verdict.isBehind && !series.commits.isEmpty() && !series.isInOpenTransaction && !series.isRestoring) {
                behind.push_back(&series);
            }
        }
        m_trend = measureTrend(behind, m_activeSinceMs, m_nowMs);
        const std::int64_t growingSinceMs = m_trend.isGrowing ? growthStartMs(behind, m_trend, m_nowMs) : m_nowMs;
        for (std::size_t at = 0; at < partitions.size(); ++at) {
            verdicts[at].progress = judge(partitions[at], verdicts[at]);
            if (verdicts[at].progress == Progress::Growing) {
                verdicts[at].growingMs = elapsedMs(std::max(growingSinceMs, m_activeSinceMs));
            }
            findPause(partitions[at], verdicts[at]);
        }
        return verdicts;
    }

private:
    std::int64_t elapsedMs(std::int64_t timeMs) const {
        return timeMs < 0 ? -1 : std::max<std::int64_t>(0, m_nowMs - timeMs);
    }

    std::int64_t activeMs(std::int64_t fromMs, std::int64_t toMs) const {
        std::int64_t total = 0;
        for (const ActivePeriod& period : m_activity) {
            total += std::max<std::int64_t>(0, std::min(toMs, period.toMs) - std::max(fromMs, period.fromMs));
        }
        return total;
    }

    ProgressVerdict measure(const ProgressSeries& series) const {
        const LagTrend own = measureTrend(std::array{&series}, m_activeSinceMs, m_nowMs);
        ProgressVerdict verdict{.writtenPerMs = own.written, .readPerMs = own.read};
        if (series.unreadOffset < 0) {
            return verdict;
        }
        // One offset may be a marker.
        const OffsetPoint seen = series.ends.firstAbove(series.unreadOffset + (series.isRecord ? 0 : 1));
        // Log ends that come from timestamps do not date a transaction.
        const bool isStamped = series.isInOpenTransaction && seen.timeMs >= 0 && seen.timeMs < series.measuredSinceMs;
        verdict.waitedMs =
            std::max(elapsedMs(isStamped ? series.measuredSinceMs : seen.timeMs), elapsedMs(series.arrivedByMs));
        verdict.maxWaitedMs =
            elapsedMs(std::max(series.ends.lastUpTo(series.unreadOffset).untilMs, series.arrivedAfterMs));
        const bool isConfirmed = verdict.waitedMs >= confirmationMs(series);
        if (isConfirmed && series.isInOpenTransaction) {
            verdict.waitedMs = std::max(verdict.waitedMs, elapsedMs(series.likelyArrivalMs));
        } else if (isConfirmed && verdict.maxWaitedMs < 0 && !series.hasFetchedEnds) {
            verdict.waitedMs = std::max({verdict.waitedMs, elapsedMs(series.likelyArrivalMs), backlogMs(series, own)});
        }
        if (verdict.waitedMs < 0) {
            return verdict;
        }
        verdict.isBehind = verdict.waitedMs >= series.overdueMs(kMinBehindMs);
        const std::int64_t stalledSinceMs = std::max(m_nowMs - verdict.waitedMs, series.commits.last().timeMs);
        verdict.stalledMs = elapsedMs(stalledSinceMs);
        if (verdict.stalledMs >= series.overdueMs(kMinStuckRecordMs)) {
            verdict.readPerMs = 0;
        }
        for (const ActivePeriod& period : m_activity) {
            verdict.failedStarts += period.fromMs > stalledSinceMs && period.toMs <= m_nowMs ? 1 : 0;
        }
        const auto failedOwners = std::ranges::count_if(
            series.owners, [=](const OwnerChange& owner) { return owner.hasLeft && owner.timeMs > stalledSinceMs; });
        verdict.failedStarts = std::max(verdict.failedStarts, static_cast<int>(failedOwners));
        return verdict;
    }

    // How long the unread records took to arrive, at the rate that was measured.
    std::int64_t backlogMs(const ProgressSeries& series, const LagTrend& own) const {
        if (own.maxSteadyWritten <= 0) {
            return -1;
        }
        const auto backlog = static_cast<double>(series.ends.last().offset - series.unreadOffset);
        return static_cast<std::int64_t>(std::clamp(backlog / own.maxSteadyWritten, 0.0, static_cast<double>(m_nowMs)));
    }

    void addToOwner(const ProgressSeries& series, const ProgressVerdict& verdict) {
        if (!series.commits.hasChanged()) {
            return;
        }
        const std::vector<OffsetPoint>& commits = series.commits.points();
        m_advancedMs = std::max(m_advancedMs, commits.back().timeMs);
        if (verdict.isBehind) {
            m_isBusy = m_isBusy || elapsedMs(commits.back().timeMs) < series.overdueMs(kMinBehindMs);
        } else if (commits.size() > 2 && isCurrent(series, verdict)) {
            m_advancedTwiceSinceMs = std::max(m_advancedTwiceSinceMs, commits[commits.size() - 2].timeMs);
        }
    }

    bool isCurrent(const ProgressSeries& series, const ProgressVerdict& verdict) const {
        const bool isNew = elapsedMs(series.ends.firstAbove(series.unreadOffset).timeMs) == 0;
        const std::int64_t maxMs = series.overdueMs(isNew ? kMaxPollGapMs : kMinStuckRecordMs);
        return series.unreadOffset < 0 || (verdict.maxWaitedMs >= 0 && verdict.maxWaitedMs <= maxMs);
    }

    // The length of a pause that the consumer may have made on purpose, as on a retry topic; else 0.
    std::int64_t plannedWaitMs(const ProgressSeries& series, const CommitPause& pause) const {
        const bool wasIdle = series.ends.lastUpTo(pause.offset).untilMs >= pause.fromMs + pause.lengthMs() / 2;
        const bool wasAttended = activeMs(pause.fromMs, pause.toMs) == pause.lengthMs();
        return wasAttended && !wasIdle && pause.lengthMs() <= kMaxPlannedWaitMs ? pause.lengthMs() : 0;
    }

    std::int64_t firstWaitMs(const ProgressSeries& series) const {
        const OffsetPoint first = series.commits.first();
        return series.commits.hasChanged() ? plannedWaitMs(series, {0, first.offset, m_activeSinceMs, first.timeMs})
                                           : 0;
    }

    std::int64_t unusualWaitMs(const ProgressSeries& series) const {
        LongestPauses pauses = longestPauses(series.commits);
        pauses.secondMs = std::max({pauses.secondMs, plannedWaitMs(series, pauses.longest), firstWaitMs(series)});
        return pauses.unusualMs();
    }

    // The time of all owners in a period. That of the first counts only if it was long: a member that was killed keeps
    // its partitions for a session, and that says nothing about its successor.
    std::int64_t ownersMs(const ProgressSeries& series, std::int64_t fromMs, std::int64_t toMs) const {
        const auto next = std::ranges::upper_bound(series.owners, fromMs, {}, &OwnerChange::timeMs);
        if (next == series.owners.end() || next->timeMs >= toMs ||
            activeMs(fromMs, next->timeMs) >= series.overdueMs(kMinSilentOwnerMs)) {
            return activeMs(fromMs, toMs);
        }
        return activeMs(next->timeMs, toMs);
    }

    bool isStuck(const ProgressSeries& series, const ProgressVerdict& verdict) const {
        if (verdict.waitedMs < series.overdueMs(kMinStuckRecordMs)) {
            return false;
        }
        const std::int64_t sinceMs = m_nowMs - verdict.stalledMs;
        if (verdict.failedStarts >= kMinFailedStarts && (series.isSuspect || m_advancedMs <= sinceMs)) {
            return verdict.stalledMs >= kMinStuckRecordMs;
        }
        if (series.wasStuck && (series.ownedSinceMs() > sinceMs || !series.hasOwner)) {
            return true;
        }
        const std::int64_t attendedMs = ownersMs(series, sinceMs, m_nowMs);
        if (m_isBusy || (!series.isSuspect && attendedMs < unusualWaitMs(series))) {
            return false;
        }
        const bool isOvertaken = m_advancedTwiceSinceMs > sinceMs;
        // The stall is older than what is known of the commits.
        if (isOvertaken && !series.commits.hasChanged() && std::max(m_activeSinceMs, series.ownedSinceMs()) < sinceMs) {
            return attendedMs >= confirmationMs(series);
        }
        if (series.intervalMs < 0 && !isOvertaken) {
            return false;
        }
        const bool suspectsRecord = series.isSuspect || m_advancedMs - sinceMs >= kMinBehindMs;
        return attendedMs >= series.overdueMs(suspectsRecord ? kMinStuckRecordMs : kMinSilentOwnerMs) &&
               attendedMs >= kMaxRise * series.risingIntervalMs;
    }

    Progress judgeTransaction(const ProgressSeries& series, const ProgressVerdict& verdict) const {
        const std::int64_t usualMs =
            std::max(series.overdueMs(series.intervalMs < 0 ? kMaxUsualTransactionMs : kMinOpenTransactionMs),
                     unusualWaitMs(series));
        if (verdict.waitedMs >= usualMs) {
            return Progress::Blocked;
        }
        return isCurrent(series, verdict) ? Progress::Current : Progress::Silent;
    }

    Progress judge(const ProgressSeries& series, const ProgressVerdict& verdict) const {
        if (series.isInOpenTransaction) {
            return judgeTransaction(series, verdict);
        }
        if (isStuck(series, verdict)) {
            return Progress::Stuck;
        }
        const bool isSlowingDown = verdict.stalledMs < kMaxRise * series.risingIntervalMs;
        if (verdict.isBehind && (m_isBusy || isSlowingDown) && m_trend.isGrowing) {
            return Progress::Growing;
        }
        if (isCurrent(series, verdict)) {
            return Progress::Current;
        }
        if (verdict.waitedMs <= 0) {
            return Progress::Undated;
        }
        if (!series.commits.hasChanged() || elapsedMs(series.commits.last().timeMs) >= series.overdueMs(kMinBehindMs)) {
            return Progress::Silent;
        }
        return verdict.isBehind && m_trend.keepsUp ? Progress::KeepingUp : Progress::Undecided;
    }

    // The longest time without consumers in a pause, between two with them.
    ActivePeriod longestAbsence(const CommitPause& pause) const {
        ActivePeriod longest{.toMs = 0};
        for (std::size_t at = 1; at < m_activity.size(); ++at) {
            const ActivePeriod absence{.fromMs = std::max(m_activity[at - 1].toMs, pause.fromMs),
                                       .toMs = std::min(m_activity[at].fromMs, pause.toMs)};
            if (absence.toMs - absence.fromMs > longest.toMs - longest.fromMs) {
                longest = absence;
            }
        }
        return longest;
    }

    void findPause(const ProgressSeries& series, ProgressVerdict& verdict) const {
        LongestPauses pauses = longestPauses(series.commits);
        pauses.secondMs = std::max(pauses.secondMs, firstWaitMs(series));
        const CommitPause& pause = pauses.longest;
        const std::int64_t minMs = std::max(series.overdueMs(kMinSilentOwnerMs), pauses.unusualMs());
        if (series.intervalMs < 0 || series.risingIntervalMs >= minMs || pause.lengthMs() < minMs ||
            pause.nextOffset <= pause.offset) {
            return;
        }
        verdict.pause = pause;
        const std::int64_t waitingSinceMs = series.ends.firstAbove(pause.offset + 1).timeMs;
        const bool takesTurns = m_trend.isGrowing;
        const auto nextOwner = std::ranges::upper_bound(series.owners, pause.fromMs, {}, &OwnerChange::timeMs);
        const std::int64_t attendedMs = activeMs(pause.fromMs, pause.toMs);
        verdict.wasStallOfNewOwner = nextOwner != series.owners.end() && nextOwner->timeMs < pause.toMs &&
                                     2 * activeMs(nextOwner->timeMs, pause.toMs) > attendedMs;
        const bool hadRecords =
            waitingSinceMs >= 0 &&
            pause.toMs - waitingSinceMs >= series.overdueMs(std::max(kMinStuckRecordMs, pause.lengthMs() / 2));
        const ActivePeriod absence = longestAbsence(pause);
        const std::int64_t absentMs = absence.toMs - absence.fromMs;
        verdict.wasStopped = hadRecords && absentMs >= std::max(kMinSilentOwnerMs, attendedMs) &&
                             absence.toMs - waitingSinceMs >= kMinStuckRecordMs;
        // The owner that ended the pause may have left too.
        const bool keptFailing = series.departuresIn(pause) > kMinFailedStarts;
        verdict.wasStalled = !takesTurns && hadRecords && !verdict.wasStopped &&
                             (keptFailing || ownersMs(series, pause.fromMs, pause.toMs) >= minMs);
        if (verdict.wasStopped) {
            verdict.pause = {pause.offset, pause.nextOffset, absence.fromMs, absence.toMs};
        }
    }

    std::span<const ActivePeriod> m_activity;
    std::int64_t m_activeSinceMs;
    std::int64_t m_nowMs;
    // Of the consumer.
    std::int64_t m_advancedMs = -1;
    std::int64_t m_advancedTwiceSinceMs = -1;  // in one partition that is current
    bool m_isBusy = false;                     // it advances in a partition that is behind
    LagTrend m_trend;                          // of the partitions that are behind
};

}  // namespace

std::int64_t ProgressSeries::overdueMs(std::int64_t minMs) const {
    return std::max(minMs, 2 * intervalMs + intervalMs / 2);
}

std::int64_t ProgressSeries::departuresIn(const CommitPause& pause) const {
    return std::ranges::count_if(owners, [&pause](const OwnerChange& owner) {
        return owner.hasLeft && owner.timeMs > pause.fromMs && owner.timeMs < pause.toMs;
    });
}

std::vector<ProgressVerdict> judgeProgress(std::span<const ProgressSeries> partitions,
                                           std::span<const ActivePeriod> activity, std::int64_t nowMs) {
    return ProgressJudge(activity, nowMs).run(partitions);
}

}  // namespace brokerscope
