#include "core/workbench/topics/topic_chunk.h"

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
