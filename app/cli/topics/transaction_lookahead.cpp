#include "app/cli/topics/transaction_lookahead.h"

#include "core/records/control_record.h"

#include <algorithm>

namespace brokerscope {

std::vector<TransactionLookahead::Chunk> TransactionLookahead::add(FetchPiece chunk) {
    Partition& partition = m_partitions[chunk.partition];
    m_heldBytes += chunk.records.size();
    partition.held.push_back({std::move(chunk)});
    readMarkers(partition);

    const Held& newest = partition.held.back();
    const bool mayWait = !newest.fetched.problem && newest.nextOffset < newest.fetched.highWatermark;
    // The source reads past the end for the markers of earlier transactions, except for the one at the last stable
    // offset, which has none yet.
    const bool isPastEnd = newest.nextOffset >= newest.fetched.endOffset;
    const std::int64_t withoutMarker = isPastEnd ? newest.fetched.lastStableOffset : -1;
    const auto hasOpenTransaction = [&](const Held& held) {
        return std::ranges::any_of(partition.open, [&](const auto& open) {
            return open.second < std::min(held.nextOffset, held.fetched.endOffset) && open.second != withoutMarker;
        });
    };
    std::vector<Chunk> released;
    while (!partition.held.empty() &&
           (!mayWait || m_heldBytes > kMaxHeldBytes || !hasOpenTransaction(partition.held.front()))) {
        releaseFirst(partition, released);
    }
    // The response has the records of other partitions too, which must not stay in memory with it.
    if (!partition.held.empty()) {
        FetchPiece& last = partition.held.back().fetched;
        last.answer = std::make_shared<const ByteBuffer>(last.records.begin(), last.records.end());
        last.records = *last.answer;
    }
    return released;
}

// Of the last chunk.
void TransactionLookahead::readMarkers(Partition& partition) {
    Held& last = partition.held.back();
    BatchIterator entries(last.fetched.records);
    for (BatchEntry entry; entries.next(entry);) {
        if (entry.kind != EntryKind::Batch) {
            continue;
        }
        const BatchHeader header = BatchHeader::read(entry.bytes);
        last.nextOffset = header.nextOffset();
        if (!header.isControl()) {
            if (header.isTransactional()) {
                partition.open.try_emplace(header.producerId, header.baseOffset);
            }
            continue;
        }
        const auto control = firstControlRecord(m_markers, entry);
        const auto open = partition.open.find(header.producerId);
        if (!control || !control->isMarker() || open == partition.open.end()) {
            continue;
        }
        for (Held& held : partition.held) {
            if (control->type == ControlRecord::kAbort && open->second < held.nextOffset) {
                held.fetched.aborted.push_back({open->first, open->second});
            }
        }
        partition.open.erase(open);
    }
}

void TransactionLookahead::releaseFirst(Partition& partition, std::vector<Chunk>& released) {
    m_heldBytes -= partition.held.front().fetched.records.size();
    released.push_back({std::move(partition.held.front().fetched), partition.open});
    partition.held.pop_front();
}

std::vector<TransactionLookahead::Chunk> TransactionLookahead::takeAll() {
    std::vector<Chunk> released;
    for (auto& [index, partition] : m_partitions) {
        while (!partition.held.empty()) {
            releaseFirst(partition, released);
        }
    }
    return released;
}

}  // namespace brokerscope
