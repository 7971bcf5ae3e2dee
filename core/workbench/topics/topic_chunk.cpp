#include "core/workbench/topics/topic_chunk.h"

#include "core/base/saturated.h"
#include "core/records/control_record.h"

namespace brokerscope {

AbortedBatches::AbortedBatches(const TopicChunk& chunk) : m_committed(chunk.aborted) {
    if (!chunk.aborted.empty()) {
        m_markers.emplace(Limits());
    }
}

bool AbortedBatches::contains(const BatchEntry& entry) {
    if (!m_markers || entry.kind != EntryKind::Batch) {
        return false;
    }
    const BatchHeader header = BatchHeader::read(entry.bytes);
    const auto control = header.isControl() ? firstControlRecord(*m_markers, entry) : std::nullopt;
    return m_committed.visit(header, control) == CommittedState::Aborted;
}

std::uint64_t wantedRecordCount(const WantedRows& wanted, const BatchHeader& batch) {
    if (wanted.selected != nullptr) {
        return wanted.selected->size();
    }
    const std::int64_t first = std::max(batch.baseOffset, wanted.first);
    const std::int64_t end = std::min(batch.nextOffset(), wanted.end);
    return static_cast<std::uint64_t>(
        std::clamp<std::int64_t>(saturatedDifference(end, first), 0, std::max(batch.recordsCount, 0)));
}

bool forEachEntry(const TopicChunk& chunk, const std::function<bool(const TopicEntry&)>& take) {
    BatchIterator entries(chunk.records);
    for (BatchEntry entry; entries.next(entry);) {
        entry.position += chunk.place.position;
        if (!take({chunk.partition, entry, chunk.firstOffset, chunk.endOffset, chunk.place.checkpoint, chunk.isDamaged,
                   chunk.segment})) {
            return false;
        }
    }
    return true;
}

void addRows(TopicRowBuilder& builder, const TopicChunk& chunk) {
    AbortedBatches aborted(chunk);
    BatchIterator entries(chunk.records);
    for (BatchEntry entry; entries.next(entry);) {
        WantedRows wanted = chunk.wanted();
        // The builder still gets the batch, so that its offsets do not count as compacted.
        if (aborted.contains(entry)) {
            wanted.fromTimestamp = std::numeric_limits<std::int64_t>::max();
        }
        BatchPlace place = chunk.place;
        place.position += entry.position;
        builder.add(chunk.partition, entry, std::move(place), wanted);
    }
}

}  // namespace brokerscope
