#include "core/storage/consumer_offsets/commit_activity.h"

#include <algorithm>
#include <cmath>

namespace brokerscope {
namespace {

constexpr std::int64_t kSecondMs = 1000;

}  // namespace

BackwardCommit backwardCommitOf(const GroupOperation& operation, const GroupStateChange& change) {
    return {operation.group->id,
            std::string(change.key.topic),
            change.key.partition,
            {operation.partition, change.commitBefore->record, -1},
            {operation.partition, change.commitAfter->record, -1},
            change.commitBefore->offset,
            change.commitAfter->offset,
            operation.timestampMs};
}

double CommitRate::perSecond() const {
    const std::int64_t ms = std::max(watchedMs, kSecondMs);
    return static_cast<double>(commits - earlierCommits) * kSecondMs / static_cast<double>(ms);
}

double CommitRate::roundedPerSecond() const {
    constexpr double kHundredths = 100;
    return std::round(perSecond() * kHundredths) / kHundredths;
}

void CommitActivity::takeRecord(std::int32_t partition, std::int64_t offset, std::int64_t timestampMs) {
    Tail& tail = m_tails[partition];
    if (offset <= tail.lastOffset) {
        return;
    }
    if (tail.firstOffset < 0 || offset - 1 != tail.lastOffset) {
        tail = {.firstOffset = offset};
    }
    if (tail.firstMs < 0 && timestampMs >= 0) {
        tail.firstMs = timestampMs;
    }
    tail.lastOffset = offset;
}

void CommitActivity::take(const GroupOperation& operation) {
    auto found = m_groups.find(operation.group->id);
    const auto tail = m_tails.find(operation.partition);
    for (const GroupStateChange& change : operation.changes) {
        if (!change.isCommitInForce()) {
            continue;
        }
        if (found == m_groups.end()) {
            found = m_groups.emplace(operation.group->id, Watched()).first;
            found->second.rate.group = operation.group->id;
            found->second.rate.firstMs = operation.timestampMs;
        }
        const std::int32_t earlierPartition = found->second.tail.partition;
        m_hasSplitGroup = m_hasSplitGroup || (earlierPartition >= 0 && earlierPartition != operation.partition);
        m_firstMs = m_firstMs < 0 ? operation.timestampMs : std::min(m_firstMs, operation.timestampMs);
        m_lastMs = std::max(m_lastMs, operation.timestampMs);
        count(found->second, operation.timestampMs);
        if (tail != m_tails.end()) {
            countInTail(found->second, tail->second, change, operation.timestampMs);
        }
        compare(found->second, operation, change);
    }
}

void CommitActivity::countInTail(Watched& watched, Tail& tail, const GroupStateChange& change,
                                 std::int64_t timestampMs) {
    if (const RecordPlace first{change.record.partition, tail.firstOffset, -1}; watched.tail != first) {
        watched.tail = first;
        watched.tailCommits = 0;
    }
    if (change.record.offset < tail.firstOffset) {
        return;
    }
    ++watched.tailCommits;
    if (timestampMs >= 0) {
        tail.firstMs = tail.lastCommitMs < 0 ? timestampMs : std::min(tail.firstMs, timestampMs);
        tail.lastCommitMs = std::max(tail.lastCommitMs, timestampMs);
    }
    tail.repeatsCommit |= change.commitBefore != nullptr && change.commitBefore->record >= tail.firstOffset;
}

void CommitActivity::count(Watched& watched, std::int64_t timestampMs) {
    CommitRate& rate = watched.rate;
    ++rate.commits;
    rate.firstMs = std::min(rate.firstMs, timestampMs);
    rate.lastMs = std::max(rate.lastMs, timestampMs);
    const std::int64_t second = timestampMs / kSecondMs;
    watched.inSecond = second == watched.second ? watched.inSecond + 1 : 1;
    watched.second = second;
    rate.mostInASecond = std::max(rate.mostInASecond, watched.inSecond);
}

void CommitActivity::compare(Watched& watched, const GroupOperation& operation, const GroupStateChange& change) {
    if (!change.isBackwardCommit()) {
        return;
    }
    ++m_backwardCount;
    ++watched.backward;
    if (m_backward.size() == kBackwardKept) {
        Watched& oldest = m_groups.at(m_backward.front().group);
        ++oldest.droppedBackward;
        oldest.lastDropped = std::move(m_backward.front());
        m_backward.pop_front();
    }
    m_backward.push_back(backwardCommitOf(operation, change));
}

std::vector<BackwardCommit> CommitActivity::displacedBackward() const {
    std::vector<BackwardCommit> all;
    for (const auto& [group, watched] : m_groups) {
        if (watched.lastDropped && watched.droppedBackward == watched.backward) {
            all.push_back(*watched.lastDropped);
        }
    }
    return all;
}

std::uint64_t CommitActivity::backwardCount(std::string_view group) const {
    const auto found = m_groups.find(group);
    return found == m_groups.end() ? 0 : found->second.backward;
}

RatePeriod CommitActivity::ratePeriod(std::int32_t partition, std::int64_t nowMs) const {
    const auto found = m_tails.find(partition);
    if (found == m_tails.end()) {
        return {m_firstMs, m_lastMs - m_firstMs};
    }
    const Tail& tail = found->second;
    if (tail.firstMs < 0) {
        return {};
    }
    const std::int64_t untilMs = tail.repeatsCommit && nowMs < 0 ? tail.lastCommitMs : std::max(m_lastMs, nowMs);
    return {tail.firstMs, std::max(untilMs - tail.firstMs, kSecondMs)};
}

std::vector<CommitRate> CommitActivity::rates(std::int64_t nowMs) const {
    std::vector<CommitRate> all;
    for (const auto& [group, watched] : m_groups) {
        CommitRate& rate = all.emplace_back(watched.rate);
        const RatePeriod period = ratePeriod(watched.tail.partition, nowMs);
        rate.sinceMs = period.sinceMs;
        rate.watchedMs = period.lengthMs;
        if (const auto tail = m_tails.find(watched.tail.partition); tail != m_tails.end()) {
            const bool isCurrent = watched.tail.offset == tail->second.firstOffset;
            rate.earlierCommits = rate.commits - (isCurrent ? watched.tailCommits : 0);
        }
    }
    std::ranges::stable_sort(all, std::ranges::greater(), &CommitRate::perSecond);
    return all;
}

bool CommitActivity::forget(std::int32_t partition) {
    if (m_hasSplitGroup) {
        return false;
    }
    std::erase_if(m_groups, [partition](const auto& entry) { return entry.second.tail.partition == partition; });
    std::erase_if(m_backward, [partition](const BackwardCommit& one) { return one.after.partition == partition; });
    m_tails.erase(partition);
    m_backwardCount = 0;
    for (const auto& [group, watched] : m_groups) {
        m_backwardCount += watched.backward;
    }
    return true;
}

}  // namespace brokerscope
