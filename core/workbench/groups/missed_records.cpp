#include "core/workbench/groups/missed_records.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope {

void MissedRecords::begin(std::int32_t partition, std::int64_t sinceMs) {
    if (m_partitions.empty()) {
        m_endedBytes = 0;
    }
    m_partitions.try_emplace(partition, Partition{.sinceMs = sinceMs});
}

bool MissedRecords::add(const FetchPiece& chunk, std::int64_t nextOffset, std::vector<GroupEvent> events) {
    Partition& partition = m_partitions[chunk.partition];
    std::ranges::move(events, std::back_inserter(partition.events));
    partition.bytes += chunk.records.size();
    partition.remainingBytes = 0;
    if (nextOffset >= chunk.highWatermark) {
        return true;
    }
    const auto offsets = std::max(1.0, static_cast<double>(nextOffset) - static_cast<double>(chunk.firstOffset));
    const double remainingOffsets = static_cast<double>(chunk.highWatermark) - static_cast<double>(nextOffset);
    const double remainingBytes = remainingOffsets * static_cast<double>(chunk.records.size()) / offsets;
    partition.remainingBytes = static_cast<std::uint64_t>(std::min(remainingBytes, static_cast<double>(m_maxBytes)));
    std::uint64_t total = m_endedBytes;
    for (const auto& [index, other] : m_partitions) {
        total += other.bytes + other.remainingBytes;
    }
    if (total <= m_maxBytes) {
        return true;
    }
    m_endedBytes += partition.bytes;
    m_partitions.erase(chunk.partition);
    m_skippedTo[chunk.partition] = chunk.highWatermark;
    return false;
}

bool MissedRecords::end(std::int32_t partition, std::vector<GroupEvent>& events) {
    auto ended = m_partitions.extract(partition);
    if (!ended) {
        return false;
    }
    Partition& missed = ended.mapped();
    m_endedBytes += missed.bytes;
    const bool isCompacted =
        !missed.events.empty() &&
        missed.events.back().completeSinceMs + missed.events.back().clockBehindMs >= missed.sinceMs;
    std::ranges::move(missed.events, std::back_inserter(events));
    return !isCompacted;
}

void MissedRecords::forget(std::int32_t partition) {
    m_partitions.erase(partition);
    m_skippedTo.erase(partition);
}

std::int64_t MissedRecords::skippedTo(std::int32_t partition) const {
    const auto found = m_skippedTo.find(partition);
    return found != m_skippedTo.end() ? found->second : -1;
}

void MissedRecords::addPolls(std::vector<GroupEvent> events, Clock::time_point now) {
    if (std::exchange(m_arePollsInterrupted, false) && !m_pollsDue) {
        m_pollsDue = now + kMaxPollDelay;
    }
    std::ranges::move(events, std::back_inserter(m_polls));
}

void MissedRecords::takePolls(std::vector<GroupEvent>& events, Clock::time_point now) {
    if (!m_pollsDue || now >= *m_pollsDue || m_partitions.empty()) {
        m_pollsDue.reset();
        std::ranges::move(std::exchange(m_polls, {}), std::back_inserter(events));
    }
}

}  // namespace brokerscope
