#include "core/workbench/sources/captured_topic_source.h"

#include "core/investigation/topic_files/offset_distance.h"

#include <algorithm>
#include <limits>

namespace brokerscope {

CapturedTopicSource::CapturedTopicSource(SharedCapturedTopic topic, std::optional<std::int32_t> partition,
                                         WantedRows wanted)
    : m_topic(std::move(topic)), m_wanted(wanted) {
    for (const CapturedPartition& one : m_topic->partitions) {
        if (!partition || one.partition == *partition) {
            m_partitions.push_back(&one);
            m_ranges.push_back({-1, -1, 0, one.unplaced});
        }
    }
}

std::optional<FetchProblem> CapturedTopicSource::read(const TopicSink& sink) {
    TopicChunk chunk;
    chunk.endOffset = m_wanted.end;
    chunk.fromTimestamp = m_wanted.fromTimestamp;
    for (; m_at < m_partitions.size(); ++m_at) {
        const CapturedPartition& partition = *m_partitions[m_at];
        chunk.partition = partition.partition;
        for (m_batch = 0; m_batch < partition.batches.size();) {
            const CapturedBatch& batch = partition.batches[m_batch++];
            // A batch may begin within the one before: the log was compacted between two answers.
            chunk.firstOffset = std::max(m_wanted.first, offsetAfter(m_ranges[m_at].lastOffset));
            chunk.place = batch.placeInLog();
            chunk.records = ByteView(*chunk.place.bytes).subspan(chunk.place.position, batch.size);
            note(batch, m_ranges[m_at]);
            m_done += batch.size;
            if (m_cancel.isCancelled() || !sink.take(chunk)) {
                return std::nullopt;
            }
        }
    }
    return std::nullopt;
}

void CapturedTopicSource::endPartition(std::int32_t partition) {
    if (m_at < m_partitions.size() && m_partitions[m_at]->partition == partition) {
        m_batch = m_partitions[m_at]->batches.size();
    }
}

void CapturedTopicSource::note(const CapturedBatch& batch, CapturedRange& range) {
    if (range.firstOffset < 0) {
        range.firstOffset = batch.baseOffset;
    } else {
        range.missing += std::min(offsetsBetween(range.lastOffset, batch.baseOffset),
                                  std::numeric_limits<std::int64_t>::max() - range.missing);
    }
    range.lastOffset = std::max(range.lastOffset, batch.lastOffset);
}

void CapturedTopicSource::tell(TopicReadingStatus& status) const {
    status.done = m_done;
    status.partitionsWanted = static_cast<std::int32_t>(m_partitions.size());
    for (std::size_t i = 0; i < m_partitions.size(); ++i) {
        const CapturedPartition& partition = *m_partitions[i];
        status.wanted += partition.bytes;
        TopicPartitionStatus told;
        told.partition = partition.partition;
        told.logStartOffset = partition.logStartOffset;
        told.highWatermark = partition.highWatermark;
        told.lastStableOffset = partition.lastStableOffset;
        told.captured = m_ranges[i];
        status.partitions.push_back(std::move(told));
    }
    // A capture may have produced batches alone, none with a place.
    status.wanted = std::max<std::uint64_t>(status.wanted, 1);
    status.done = m_at == m_partitions.size() ? status.wanted : status.done;
}

}  // namespace brokerscope
