#include "core/groups/offsets/fetched_batches.h"

#include "core/base/saturated.h"

#include <algorithm>

namespace brokerscope {

void FetchedBatches::add(std::int64_t offset, ByteView records, const std::vector<AbortedTransaction>& aborted,
                         std::int64_t nowMs) {
    std::int64_t firstOffset = offset;
    std::int64_t nextOffset = offset;
    std::size_t size = 0;
    BatchIterator batches(records);
    for (BatchEntry entry; batches.next(entry);) {
        const bool isBatch = entry.kind == EntryKind::Batch && entry.bytes.size() >= BatchHeader::kSize;
        if (isBatch || entry.kind == EntryKind::Message) {
            firstOffset = std::min(firstOffset, entry.offset);
            nextOffset = isBatch ? BatchHeader::read(entry.bytes).nextOffset() : saturatedSum(entry.offset, 1);
            size = entry.position + entry.bytes.size();
        }
    }
    if (nextOffset <= offset) {
        return;
    }
    // A short run is continued, so that its records get neighbours.
    auto run = m_runs.lower_bound(firstOffset);
    if (run != m_runs.begin() && std::prev(run)->second.nextOffset == firstOffset &&
        std::prev(run)->second.bytes.size() < kProbeBytes) {
        --run;
    } else {
        run = m_runs.insert_or_assign(firstOffset, Run()).first;
    }
    std::ranges::copy(records.first(size), std::back_inserter(run->second.bytes));
    std::ranges::copy(aborted, std::back_inserter(run->second.aborted));
    run->second.nextOffset = nextOffset;
    run->second.usedMs = nowMs;
}

const FetchedBatches::Run* FetchedBatches::use(std::int64_t offset, std::int64_t nowMs) {
    const auto later = m_runs.upper_bound(offset);
    if (later == m_runs.begin() || std::prev(later)->second.nextOffset <= offset) {
        return nullptr;
    }
    std::prev(later)->second.usedMs = nowMs;
    return &std::prev(later)->second;
}

std::uint64_t FetchedBatches::dropUnused(std::int64_t sinceMs) {
    std::erase_if(m_runs, [sinceMs](const auto& entry) { return entry.second.usedMs < sinceMs; });
    std::uint64_t bytes = 0;
    for (const auto& [offset, run] : m_runs) {
        bytes += run.bytes.size();
    }
    return bytes;
}

}  // namespace brokerscope
