#include "core/groups/lag/lag_analysis.h"

#include "core/base/saturated.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/partial_lag.h"
#include "core/groups/lag/past_growth.h"
#include "core/groups/timeline_set.h"

namespace brokerscope {
namespace {

constexpr std::size_t kMaxPartitionHistories = 250'000;
constexpr std::size_t kMaxSeriesPoints = 2'000'000;  // of each kind of series
constexpr std::int64_t kRebuiltMs = 3'600'000;
constexpr std::int64_t kRebuiltStepMs = 60'000;
static_assert(kRebuiltStepMs % OffsetSeries::kResolutionMs == 0);

void addPause(RecordedCommits& commits, const CommitPause& pause) {
    constexpr std::size_t kMaxPauses = 4;  // two may have ended with a reset
    std::vector<CommitPause>& pauses = commits.pauses;
    pauses.insert(std::ranges::upper_bound(pauses, pause.lengthMs(), std::greater(), &CommitPause::lengthMs), pause);
    pauses.resize(std::min(pauses.size(), kMaxPauses));
}

// Our clock falls behind the cluster's when it does not count a sleep.
void noticeLostTime(GroupHistory& history, ClockOffset clock, std::int64_t nowMs) {
    if (!clock.isKnown) {
        return;
    }
    if (history.clockAheadMs.value_or(clock.aheadMs) - clock.aheadMs >= kTimestampToleranceMs) {
        for (auto& [partition, offsets] : history.partitions) {
            offsets.dropReadingsOfProgress(nowMs);
        }
    }
    history.clockAheadMs = clock.aheadMs;
}

// Markers have the broker's time, and make a topic look fresh whose records are stamped long before they are written.
bool showsEventTimes(const PartitionLog& log) {
    if (!log.oldest || !log.oldest->isTransactional) {
        return false;
    }
    return std::ranges::any_of(log.pastEnds, [&record = *log.oldest](const auto& end) {
        return end.second <= record.offset && record.timestamp < end.first - kTimestampToleranceMs;
    });
}

// Beyond the limit, a group that stalls again and again loses an arbitrary one.
void addOddRecord(GroupHistory& history, const CommitPlace& commit, const OddRecord& record) {
    constexpr std::size_t kMaxOddRecords = 1'000;
    if (history.oddRecords != nullptr && history.oddRecords->contains(commit) &&
        (record.offset < 0 || history.oddRecords->at(commit) == record)) {
        return;
    }
    OddRecords records = history.oddRecords != nullptr ? *history.oddRecords : OddRecords();
    if (records.size() >= kMaxOddRecords) {
        records.erase(records.begin());
    }
    records[commit] = record;
    history.oddRecords = std::make_shared<const OddRecords>(std::move(records));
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
        const OffsetSeries& commits = past.recorded();
        // Timestamps from the future, or old ones on records that still arrive, say nothing about the past.
        if (past.stampedEnd(timeMs) < 0 || (partition.log->newestTimestamp < 0 && past.ends().hasChanged())) {
            return -1;
        }
        std::int64_t committed = commits.at(timeMs - history.commits.shiftMs).offset;
        const bool wasUnchanged =
            commits.isEmpty() && history.commits.sinceMs >= 0 && history.commits.sinceMs <= timeMs;
        hadCommit = hadCommit || committed >= 0 || wasUnchanged;
        if (committed < 0) {
            committed = commits.isEmpty() ? partition.committed : commits.first().offset;  // it was no higher before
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
    lag.partitions = std::move(partitions);
    sumUpLag(lag, nullptr);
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
    entry->second.trim(std::min(OffsetSeries::kMaxPoints, kMaxSeriesPoints / m_partitions));
    return &entry->second;
}

void LagAnalysis::addEvents(std::span<const GroupEvent> events, std::optional<std::int64_t> seenMs) {
    if (!seenMs) {
        m_clock.trustOurs();
    }
    for (const GroupEvent& event : events) {
        if (MemberTimeouts::isStatedBy(event) && m_timeouts.size() < TimelineSet::kMost) {
            m_timeouts[event.group].take(event);
        }
        if (const auto group = endsLostRecords(event) ? m_groups.find(event.group) : m_groups.end();
            group != m_groups.end()) {
            RecordedCommits& commits = group->second.commits;
            const bool hasCommitted = commits.followsGap || commits.firstMs >= 0;
            dropCommits(event.group);  // the gap would look like a pause
            commits.followsGap = hasCommitted;
        }
        const std::int64_t writtenMs = saturatedDifference(event.timeMs, event.clockBehindMs);
        if (event.evidence.source != EventSource::Offsets || !isPlausibleTime(writtenMs)) {
            continue;
        }
        if (isPlausibleTime(event.completeSinceMs)) {
            m_completeSinceMs[event.evidence.record.partition] = event.completeSinceMs;
        }
        const auto* commit = std::get_if<OffsetsCommitted>(&event.said);
        if (commit != nullptr && commit->offsets != nullptr &&
            (m_groups.size() < TimelineSet::kMost || m_groups.contains(event.group))) {
            m_clock.addRecord(writtenMs, seenMs.value_or(writtenMs));
            addCommit(event, *commit, writtenMs);
            std::int64_t& maxAheadMs = m_groups[event.group].commits.maxAheadMs;
            maxAheadMs = std::min(maxAheadMs, seenMs ? *seenMs - writtenMs : INT64_MAX);
        }
    }
}

void LagAnalysis::addCommit(const GroupEvent& event, const OffsetsCommitted& commit, std::int64_t writtenMs) {
    GroupHistory& group = m_groups[event.group];
    RecordedCommits& commits = group.commits;
    if (commits.firstMs < 0) {
        commits.firstMs = writtenMs;
    } else if (writtenMs > commits.lastMs && commits.lastMs >= event.completeSinceMs) {
        addPause(commits, {.fromMs = commits.lastMs, .toMs = writtenMs});
    }
    commits.lastMs = writtenMs;
    commits.shiftMs = event.clockBehindMs;
    commits.partition = event.evidence.record.partition;
    for (std::size_t at = 0; at < commit.offsets->size(); ++at) {
        const auto& [topic, partition, offset] = (*commit.offsets)[at];
        RecordPlace record = event.evidence.record;
        if (at < commit.recordOffsets.size()) {
            record.offset = commit.recordOffsets[at];
        }
        if (OffsetHistory* history = offset >= 0 ? historyOf(group, topic, partition) : nullptr) {
            history->addCommit(writtenMs, offset, record, event.completeSinceMs);
        }
    }
}

void LagAnalysis::dropCommits(const std::string& group) {
    if (const auto found = m_groups.find(group); found != m_groups.end()) {
        found->second.commits = {};
        for (auto& [partition, history] : found->second.partitions) {
            history.dropCommits();
        }
    }
}

void LagAnalysis::addReading(const TimedOffsets& reading, std::int64_t commitsSinceMs) {
    if (!isPlausibleTime(reading.timeMs)) {
        return;
    }
    if (reading.clockAheadMs) {
        m_clock.setMeasured(*reading.clockAheadMs);
    }
    std::set<std::string_view> freshTopics;
    for (const PartitionOffsets& partition : reading.offsets.partitions) {
        if (partition.log != nullptr && partition.log->hasFreshTimestamp(reading.timeMs)) {
            freshTopics.insert(partition.topic);
            m_clock.trustOurs();
        }
    }
    for (const PartitionOffsets& partition : reading.offsets.partitions) {
        if (partition.log != nullptr && showsEventTimes(*partition.log)) {
            freshTopics.erase(partition.topic);
        }
    }
    GroupHistory& group = m_groups[reading.offsets.group];
    group.commits.sinceMs = commitsSinceMs;
    if (group.firstReadingMs < 0) {
        group.firstReadingMs = reading.timeMs;
    }
    for (const PartitionOffsets& partition : reading.offsets.partitions) {
        if (OffsetHistory* history = historyOf(group, partition.topic, partition.partition)) {
            history->addReading(reading.timeMs, partition, freshTopics.contains(partition.topic));
        }
        if (partition.log != nullptr) {
            for (const auto& [offset, record] : partition.log->inspections) {
                addOddRecord(group, {partition.topic, partition.partition, offset}, record);
            }
        }
    }
}

std::int64_t LagAnalysis::completeSinceMs() const {
    std::int64_t latestMs = -1;
    for (const auto& [partition, sinceMs] : m_completeSinceMs) {
        latestMs = std::max(latestMs, sinceMs);
    }
    return latestMs;
}

std::shared_ptr<const LagStatus> LagAnalysis::judge(const TimedOffsets& reading, const TimelineSnapshot& timeline) {
    const GroupOffsets& offsets = reading.offsets;
    if (!offsets.problem.empty() || offsets.errorCode != 0 || !isPlausibleTime(reading.timeMs)) {
        return nullptr;
    }
    GroupHistory& history = m_groups[offsets.group];
    const auto complete = m_completeSinceMs.find(history.commits.partition);
    history.commits.isCompacted = complete != m_completeSinceMs.end() && complete->second >= history.commits.firstMs;
    settleDepartures(timeline, history, m_departures[offsets.group]);
    const ClockOffset clock = clockOf(history);
    noticeLostTime(history, clock, reading.timeMs);
    auto status = std::make_shared<LagStatus>(judgeLag(reading, history, timeline, clock));
    if (std::ranges::any_of(status->partitions, [](const auto& one) { return one.pendingMs >= kMinBehindMs; })) {
        history.heldUntilMs = reading.timeMs;
    }
    history.offByOneTopics = status->offByOneTopics;
    if (timeline.type != GroupType::Share) {
        for (const LagEpisode& growth : pastGrowth(reading, history, timeline, pastLagTimes(reading.timeMs))) {
            history.episodes = withPastGrowth(history.episodes, growth);
        }
    }
    for (std::size_t at = 0; at < offsets.partitions.size(); ++at) {
        const PartitionOffsets& one = offsets.partitions[at];
        if (const PartitionVerdict& verdict = status->partitions[at];
            verdict.state == LagState::Stuck && !verdict.oddity.empty()) {
            addOddRecord(history, {one.topic, one.partition, one.position()}, {verdict.unreadOffset, verdict.oddity});
        }
    }
    MemberTimeouts& timeouts = m_timeouts[offsets.group];
    timeouts.dropDeparted(timeline);
    const std::int64_t aheadMs = clock.isKnown ? clock.aheadMs - history.commits.shiftMs : 0;
    status->silentMembers = silentMembers(timeline, reading, *status, aheadMs, timeouts);
    return status;
}

ClockOffset LagAnalysis::clockOf(const GroupHistory& history) const {
    ClockOffset clock = m_clock.offset(history.commits.shiftMs);
    clock.aheadMs = std::min(clock.aheadMs, history.commits.maxAheadMs);
    return clock;
}

void LagAnalysis::addEpisodes(GroupLag& lag) {
    const auto found = m_groups.find(lag.group);
    if (found == m_groups.end()) {
        return;
    }
    GroupHistory& history = found->second;
    const auto commitEnd = [&history, aheadMs = clockOf(history).aheadMs](const LagEpisode::Part& part) {
        const OffsetSeries& commits = history.of(part.topic, part.partition).recorded();
        const OffsetPoint point = commits.at(part.toMs - aheadMs);
        const bool hasEnded = point.offset == part.committed && point.timeMs < commits.last().timeMs;
        return hasEnded ? point.untilMs + aheadMs : -1;
    };
    history.episodes = withReading(history.episodes, lag, commitEnd);
    lag.episodes = history.episodes;
    lag.oddRecords = history.oddRecords;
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
