#include "core/lag/detail/lag_analysis.h"

#include "core/base/saturated.h"
#include "core/groups/timeline_set.h"

namespace brokerscope {
namespace {

constexpr std::size_t kMaxPartitionHistories = 250'000;
constexpr std::size_t kMaxPoints = 4'000'000;  // of commits, and as many of log ends
constexpr std::size_t kMaxPointsPerPartition = 400;
constexpr std::int64_t kRebuiltMs = 3'600'000;
constexpr std::int64_t kRebuiltStepMs = 60'000;
static_assert(kRebuiltStepMs % OffsetHistory::kResolutionMs == 0);

// Differences of foreign times must not overflow.
bool isPlausibleTime(std::int64_t timeMs) {
    constexpr std::int64_t kMaxPlausibleMs = std::int64_t{1} << 52;
    return timeMs > 0 && timeMs < kMaxPlausibleMs;
}

// -1: unknown.
std::int64_t pastLag(const GroupOffsets& offsets, const GroupHistory& history, std::int64_t timeMs) {
    std::int64_t total = 0;
    bool hadCommit = false;
    for (const PartitionOffsets& partition : offsets.partitions) {
        if (partition.committed < 0 || partition.logEnd == 0) {
            continue;
        }
        if (partition.log == nullptr || !partition.log->pastEnds.contains(timeMs)) {
            return -1;
        }
        const OffsetHistory& past = history.of(partition.topic, partition.partition);
        std::int64_t committed = past.committedAt(timeMs).offset;
        hadCommit = hadCommit || committed >= 0;
        if (committed < 0) {
            committed = past.firstCommit().offset;  // it was no higher before
        }
        total = saturatedSum(
            total, std::max<std::int64_t>(0, saturatedDifference(partition.log->pastEnds.at(timeMs), committed)));
    }
    return hadCommit ? total : -1;
}

}  // namespace

GroupLag lagOf(const TimedOffsets& round, const SchemaRegistry& registry) {
    const GroupOffsets& offsets = round.offsets;
    GroupLag lag;
    lag.group = offsets.group;
    lag.timeMs = round.timeMs;
    if (!offsets.problem.empty() || offsets.errorCode != 0) {
        lag.problem = offsets.errorCode != 0 ? registry.errorName(offsets.errorCode) : offsets.problem;
        return lag;
    }
    auto partitions = std::make_shared<std::vector<PartitionLag>>();
    for (const PartitionOffsets& one : offsets.partitions) {
        const std::string refused = one.errorCode != 0 ? registry.errorName(one.errorCode) : std::string();
        partitions->push_back({one.topic, one.partition, one.position(), one.logEnd, one.lastStable, one.lag(),
                               refused.empty() ? one.endProblem : refused});
    }
    lag.lag = offsets.totalLag().value_or(-1);
    lag.partitions = std::move(partitions);
    return lag;
}

std::set<std::int64_t> pastLagTimes(std::int64_t nowMs) {
    std::set<std::int64_t> times;
    for (std::int64_t timeMs = nowMs / kRebuiltStepMs * kRebuiltStepMs; timeMs > nowMs - kRebuiltMs;
         timeMs -= kRebuiltStepMs) {
        times.insert(timeMs);
    }
    return times;
}

OffsetHistory* LagAnalysis::historyOf(GroupHistory& group, const std::string& topic, std::int32_t partition) {
    TopicAndPartition key(topic, partition);
    if (m_partitions == kMaxPartitionHistories && !group.partitions.contains(key)) {
        return nullptr;
    }
    const auto [entry, isNew] = group.partitions.try_emplace(std::move(key));
    m_partitions += isNew ? 1 : 0;
    entry->second.trim(std::min(kMaxPointsPerPartition, kMaxPoints / m_partitions));
    return &entry->second;
}

void LagAnalysis::addEvents(std::span<const GroupEvent> events) {
    for (const GroupEvent& event : events) {
        const auto* commit = std::get_if<OffsetsCommitted>(&event.said);
        if (commit == nullptr || commit->offsets == nullptr || event.evidence.source != EventSource::Offsets ||
            !isPlausibleTime(event.timeMs) ||
            (m_groups.size() >= TimelineSet::kMost && !m_groups.contains(event.group))) {
            continue;
        }
        GroupHistory& group = m_groups[event.group];
        if (group.firstCommitMs < 0) {
            group.firstCommitMs = event.timeMs;
        } else if (event.timeMs - group.lastCommitMs > group.longestPauseMs) {
            group.longestPauseMs = event.timeMs - group.lastCommitMs;
            group.resumedMs = event.timeMs;
        }
        group.lastCommitMs = event.timeMs;
        for (std::size_t at = 0; at < commit->offsets->size(); ++at) {
            const auto& [topic, partition, offset] = (*commit->offsets)[at];
            RecordPlace record = event.evidence.record;
            if (at < commit->recordOffsets.size()) {
                record.offset = commit->recordOffsets[at];
            }
            if (OffsetHistory* history = offset >= 0 ? historyOf(group, topic, partition) : nullptr) {
                history->addCommit({event.timeMs, offset}, record);
            }
        }
    }
}

void LagAnalysis::addReading(const TimedOffsets& reading, std::int64_t commitsSinceMs) {
    if (!isPlausibleTime(reading.timeMs)) {
        return;
    }
    GroupHistory& group = m_groups[reading.offsets.group];
    group.commitsSinceMs = commitsSinceMs;
    for (const PartitionOffsets& partition : reading.offsets.partitions) {
        if (OffsetHistory* history = historyOf(group, partition.topic, partition.partition)) {
            history->addReading(reading.timeMs, partition, commitsSinceMs);
            if (group.lastCommitMs >= 0) {
                group.lastCommitMs = std::max(group.lastCommitMs, history->advancedMs());
            }
        }
    }
}

std::shared_ptr<const LagStatus> LagAnalysis::judge(const TimedOffsets& reading, const TimelineSnapshot& timeline) {
    const GroupOffsets& offsets = reading.offsets;
    if (!offsets.problem.empty() || offsets.errorCode != 0 || !isPlausibleTime(reading.timeMs)) {
        return nullptr;
    }
    const GroupHistory& history = m_groups[offsets.group];
    settleDepartures(timeline, history, m_departures[offsets.group]);
    return std::make_shared<const LagStatus>(judgeLag(reading, history, timeline));
}

std::vector<GroupLag> LagAnalysis::pastLags(const TimedOffsets& reading) const {
    std::vector<GroupLag> lags;
    const auto history = m_groups.find(reading.offsets.group);
    if (history == m_groups.end() || !isPlausibleTime(reading.timeMs)) {
        return lags;
    }
    for (const std::int64_t timeMs : pastLagTimes(reading.timeMs)) {
        if (const std::int64_t lag = pastLag(reading.offsets, history->second, timeMs); lag >= 0) {
            lags.push_back({.group = history->first,
                            .timeMs = timeMs,
                            .lag = lag,
                            .partitions = {},
                            .problem = {},
                            .isInferred = true});
        }
    }
    return lags;
}

SharedTimeline LagAnalysis::corrected(const SharedTimeline& timeline) const {
    const auto settled = m_departures.find(timeline->group);
    return settled != m_departures.end() ? withSettledDepartures(timeline, settled->second) : timeline;
}

}  // namespace brokerscope
