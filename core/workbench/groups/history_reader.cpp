#include "core/workbench/groups/history_reader.h"

#include "core/base/saturated.h"
#include "core/groups/lag/lag_status.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/workbench/workbench.h"

namespace brokerscope {
namespace {

constexpr std::uint64_t kAssumedRecordBytes = 80;  // a commit, until some are measured
constexpr std::int64_t kMinMeasuredOffsets = 100;
constexpr std::uint64_t kMinMeasuredBytes = 3'000'000;  // for fewer offsets
constexpr std::chrono::seconds kMaxListedAge{30};
constexpr std::chrono::seconds kFollowingPeriod{60};
constexpr std::int64_t kRecentRebalanceMs = 120'000;   // the group may be in trouble
constexpr std::chrono::milliseconds kMaxStepTime{50};  // the live view must not wait for longer
// On a slow link, every other response waits behind these bytes. The brokers share them.
constexpr std::int32_t kMaxBytesInFlight = 384 * 1024;
constexpr std::int32_t kMinFetchBytes = 64 * 1024;

bool wantsHistory(const LagStatus& status, bool isMetered) {
    return status.needs.history || (!isMetered && isLagProblem(status.worst));
}

std::int32_t backgroundFetchBytes(const std::vector<std::int32_t>& leaders) {
    const auto brokers = static_cast<std::int32_t>(std::set(leaders.begin(), leaders.end()).size());
    return std::max(kMinFetchBytes, kMaxBytesInFlight / std::max(1, brokers));
}

}  // namespace

void HistoryReader::step(const InvestigationSnapshot& latest, const Demand& demand, ClusterNews& news) {
    const GroupWatchStatus watch = m_watch.status();
    m_partitionCount = watch.offsetsPartitions;
    m_isWaiting = m_partitionCount == 0 && watch.recordsProblem.empty();
    m_maxBytesPerSecond = demand.isRequested ? 0 : ByteBudget::kMaxBytesPerSecond;
    if (!std::exchange(m_isThrottled, demand.isThrottled) && demand.isThrottled) {
        stop();
        for (auto& [index, partition] : m_partitions) {
            partition.readFrom = -1;
        }
        m_listed.reset();
        updateWatch(news);
    }
    if (m_isThrottled) {
        return;
    }
    if (std::exchange(m_isMetered, demand.isMetered) != demand.isMetered && !demand.isRequested) {
        stop();
        m_dropped.clear();
        m_isTooBusy = false;
    }
    for (const Clock::time_point until = Clock::now() + kMaxStepTime; m_stream != nullptr && Clock::now() < until;) {
        if (const auto chunk = m_stream->next()) {
            takeChunk(*chunk);
        } else if (m_stream->end()) {
            finishPass(news);
        } else {
            break;
        }
    }
    if (m_stream == nullptr && m_partitionCount > 0 && Clock::now() >= m_notBefore) {
        HistoryWishes wished = wishes(latest, demand);
        limitFollowing(wished, news);
        begin(wished, news);
    }
}

HistoryWishes HistoryReader::wishes(const InvestigationSnapshot& latest, const Demand& demand) const {
    HistoryWishes wished{.wantsOthers = demand.wantsOthers && !m_isTooBusy,
                         .isRequested = demand.isRequested,
                         .isMetered = demand.isMetered,
                         .budgetBytes = demand.budgetBytes};
    for (const std::string& group : demand.selected) {
        wished.selected.insert(groupPartition(group, m_partitionCount));
    }
    const bool isSettled = std::ssize(m_commitsSinceMs) == m_partitionCount &&
                           Clock::now() + kMaxStepTime < m_followingSince + kFollowingPeriod;
    if (isSettled || (m_isTooBusy && demand.isMetered)) {
        return wished;
    }
    const auto prefer = [&](const std::string& group) {
        const std::int32_t partition = groupPartition(group, m_partitionCount);
        if (!m_dropped.contains(partition) && std::ranges::count(wished.preferred, partition) == 0) {
            wished.preferred.push_back(partition);
        }
    };
    std::ranges::for_each(demand.starred, prefer);
    std::vector<std::string> inactive;
    for (const SharedTimeline& timeline : latest.timelines) {
        const std::shared_ptr<const LagStatus> status = latest.latestLag(timeline->group).status;
        const bool hasRebalanced = !timeline->rebalances.empty() &&
                                   timeline->lastMs - timeline->rebalances.back().span.fromMs < kRecentRebalanceMs;
        const bool isWanted = status != nullptr && wantsHistory(*status, demand.isMetered);
        if (isWanted && status->worst == LagState::Inactive) {
            inactive.push_back(timeline->group);
        } else if (isWanted || (hasRebalanced && !demand.isMetered)) {
            prefer(timeline->group);
        }
    }
    std::ranges::for_each(inactive, prefer);
    return wished;
}

void HistoryReader::begin(const HistoryWishes& wished, ClusterNews& news) {
    m_starts = planHistory(m_partitions, wished, bytesPerOffset());
    if (m_listed && m_starts.empty()) {
        return;
    }
    FetchOptions fetch;
    fetch.topic = kOffsetsTopic;
    fetch.isInternal = true;
    fetch.from = FetchFrom::Timestamp;
    fetch.value = m_sinceMs;
    fetch.maxBytesPerSecond = m_maxBytesPerSecond;
    fetch.listsRanges = !m_listed || Clock::now() - *m_listed > kMaxListedAge;
    if (fetch.listsRanges) {
        m_starts.clear();
        m_problem.clear();
    }
    fetch.startOffsets = m_starts;
    if (!wished.isMetered && !wished.isRequested) {
        fetch.maxBytes = backgroundFetchBytes(m_watch.status().preferredLeaders);
    }
    bool wasFollowed = false;
    for (const auto& [partition, offset] : m_starts) {
        fetch.partitions.insert(partition);
        wasFollowed = std::exchange(m_partitions[partition].readFrom, -1) >= 0 || wasFollowed;
    }
    if (wasFollowed) {
        updateWatch(news);
    }
    const std::uint64_t allowedBytes = std::max<std::uint64_t>(
        wished.budgetBytes, wished.maxPartitionBytes() * std::max<std::size_t>(1, wished.selected.size()));
    m_maxPassBytes = wished.isRequested ? UINT64_MAX : 2 * allowedBytes;
    m_stream = m_workbench.fetch(std::move(fetch));
}

void HistoryReader::takeChunk(const FetchPiece& chunk) {
    if (chunk.problem && chunk.problem->isFinal) {
        m_failed.insert(chunk.partition);
        m_problem = chunk.problem->error.text();
    } else if (m_starts.empty() && chunk.endOffset != FetchPiece::kNoEnd) {
        HistoryPartition& partition = m_partitions[chunk.partition];
        partition.firstOffset = std::min(chunk.firstOffset, chunk.endOffset);
        partition.endOffset = chunk.endOffset;
    } else if (!chunk.records.empty()) {
        const auto [events, isFirst] = m_events.try_emplace(chunk.partition);
        m_watch.takePast(chunk, isFirst, events->second);
        m_bytes += chunk.records.size();
    }
    // The records are far larger than was assumed: the next plan takes fewer.
    if (m_stream->progress().bytes > m_maxPassBytes) {
        m_measured = m_stream->progress();
        m_notBefore = Clock::now() + std::chrono::milliseconds(m_retries.nextMs());
        stop();
    }
}

void HistoryReader::finishPass(ClusterNews& news) {
    const std::optional<FetchProblem> failure = m_stream->end().value_or(FetchStream::End()).problem;
    if (m_starts.empty()) {
        m_listed = Clock::now();
    } else {
        m_measured.bytes += m_stream->progress().bytes;
        m_measured.offsetsDone = saturatedSum(m_measured.offsetsDone, m_stream->progress().offsetsDone);
    }
    for (const auto& [index, offset] : m_starts) {
        if (failure || m_failed.contains(index)) {
            continue;
        }
        std::vector<GroupEvent>& events = m_events[index];
        const bool isWhole = offset <= m_partitions[index].firstOffset;
        const std::int64_t firstMs = events.empty() ? -1 : events.front().timeMs - events.front().clockBehindMs;
        m_commitsSinceMs[index] = isWhole ? m_sinceMs : firstMs;
        m_partitions[index].readFrom = offset;
        std::ranges::move(events, std::back_inserter(news.history));
    }
    if (failure) {
        m_problem = failure->error.text();
    }
    // Where only some partitions could be listed, those are read first.
    if (!m_problem.empty() &&
        (!m_starts.empty() || planHistory(m_partitions, {.isRequested = true}, 1).empty() || failure)) {
        m_listed.reset();
        m_notBefore = Clock::now() + std::chrono::milliseconds(m_retries.nextMs());
    }
    if (!failure && m_starts.size() > m_failed.size()) {
        updateWatch(news);
    }
    stop();
}

void HistoryReader::limitFollowing(HistoryWishes& wished, ClusterNews& news) {
    const auto period = std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - m_followingSince);
    if (period < kFollowingPeriod) {
        return;
    }
    m_followingSince = Clock::now();
    std::map<std::int32_t, std::uint64_t> totals = m_watch.status().newRecordBytes;
    std::map<std::int32_t, std::uint64_t> bytes;
    for (const auto& [index, sinceMs] : m_commitsSinceMs) {
        bytes[index] = totals[index] - m_followedBytes[index];
    }
    m_followedBytes = std::move(totals);
    const std::set<std::int32_t> tooBusy = tooBusyPartitions(bytes, period.count(), wished);
    for (const std::int32_t index : tooBusy) {
        m_partitions[index].readFrom = -1;
        if (std::erase(wished.preferred, index) > 0) {
            m_dropped.insert(index);
        }
    }
    if (!tooBusy.empty()) {
        m_isTooBusy = true;
        m_listed.reset();
        updateWatch(news);
    }
}

void HistoryReader::updateWatch(ClusterNews& news) {
    std::map<std::int32_t, std::int64_t> starts;
    for (const auto& [index, partition] : m_partitions) {
        if (partition.readFrom >= 0) {
            starts[index] = partition.readFrom;
        } else {
            m_commitsSinceMs.erase(index);
        }
    }
    m_watch.follow(std::move(starts), m_maxBytesPerSecond, news.events);
}

void HistoryReader::stop() {
    if (m_stream != nullptr) {
        std::exchange(m_stream, nullptr)->cancel();
    }
    m_starts.clear();
    m_events.clear();
    m_failed.clear();
}

std::uint64_t HistoryReader::bytesPerOffset() const {
    if (m_measured.offsetsDone <= 0 ||
        (m_measured.offsetsDone < kMinMeasuredOffsets && m_measured.bytes < kMinMeasuredBytes)) {
        return kAssumedRecordBytes;
    }
    return std::max(kAssumedRecordBytes / 2, m_measured.bytes / static_cast<std::uint64_t>(m_measured.offsetsDone));
}

PastRecordsStatus HistoryReader::status() const {
    PastRecordsStatus status{.isDeferred = true,
                             .isLoading = !m_isThrottled && (m_stream != nullptr || m_isWaiting),
                             .readBytes = m_bytes,
                             .partitions = m_partitionCount,
                             .commitsSinceMs = m_commitsSinceMs,
                             .isThrottled = m_isThrottled};
    for (const auto& [index, partition] : m_partitions) {
        status.missingBytes += static_cast<std::uint64_t>(partition.missingOffsets()) * bytesPerOffset();
        if (partition.readFrom >= 0 && partition.missingOffsets() == 0) {
            status.wholePartitions.insert(index);
        }
    }
    status.isComplete =
        m_partitionCount > 0 && std::ssize(m_commitsSinceMs) >= m_partitionCount && status.missingBytes == 0;
    if (m_stream != nullptr) {
        status.missingBytes -= std::min(status.missingBytes, m_stream->progress().bytes);
    }
    return status;
}

}  // namespace brokerscope
