#include "core/workbench/sources/latest_topic_source.h"

#include "core/base/strings/counted.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

std::optional<FetchProblem> LatestTopicSource::read(const TopicSink& sink) {
    Partitions partitions;
    std::optional<FetchProblem> problem = collect(partitions, sink);
    const bool isStopped = m_phase.exchange(Phase::Yielding) == Phase::Stopped;
    if (m_cancel.isCancelled()) {
        return problem;
    }
    for (auto& [partition, records] : partitions) {
        records.finish();
    }
    LatestCounts& counts = m_shared.counts;
    if (m_shared.isFull()) {
        const std::uint64_t keys = counts.latest + counts.tombstones;
        const std::string what =
            fmt::format("the memory for the latest records of {} ({} bytes)", counted(keys, "key"), m_shared.peakBytes);
        m_refusal = failure(MessageId::LimitExceeded, {"state", what, std::to_string(m_shared.maxBytes)}).error();
        return FetchProblem{*m_refusal};
    }
    counts.isIncomplete = isStopped || (problem && !partitions.empty()) || hasMissedRecords() || counts.isCompacted;
    for (auto& [partition, records] : partitions) {
        TopicChunk chunk;
        chunk.topic = m_topic;
        chunk.partition = partition;
        if (!records.yield(chunk, sink.take, m_cancel)) {
            break;
        }
    }
    return problem;
}

std::optional<FetchProblem> LatestTopicSource::collect(Partitions& partitions, const TopicSink& sink) {
    const auto goOn = [this](bool isWanted) {
        if (!isWanted) {
            m_cancel.cancel();
        }
        return isWanted && !m_shared.isFull();
    };
    const auto take = [&](TopicChunk chunk) {
        m_topic = chunk.topic;
        if (chunk.place.checkpoint < 0) {
            partitions.try_emplace(chunk.partition, m_shared).first->second.add(chunk);
            noteCompaction(chunk);
        }
        chunk.records = {};
        return goOn(sink.take(chunk));
    };
    return m_source->read({take, [&] { return goOn(sink.idle()); }});
}

// Compaction keeps the latest record of each key in the whole log, so its gaps matter only before an earlier end.
void LatestTopicSource::noteCompaction(const TopicChunk& chunk) {
    const std::int64_t logStart = chunk.segment != nullptr ? chunk.segment->offset : chunk.logStartOffset;
    Offsets& offsets = m_offsets.try_emplace(chunk.partition, std::max(chunk.firstOffset, logStart)).first->second;
    BatchIterator entries(chunk.records);
    for (BatchEntry entry; entries.next(entry) && offsets.next < chunk.endOffset;) {
        if (entry.kind == EntryKind::Message) {
            // The offset of a compressed message is that of its last record, and it has no count.
            RecordReader& reader = m_shared.reader;
            reader.open(entry);
            while (reader.next() && offsets.next < chunk.endOffset) {
                offsets.hasGap = offsets.hasGap || reader.record().offset > offsets.next;
                offsets.next = std::max(offsets.next, reader.record().offset + 1);
            }
            reader.takeRemarks();
        } else if (entry.kind == EntryKind::Batch) {
            const BatchHeader header = BatchHeader::read(entry.bytes);
            const bool lacksRecords = !header.isControl() && header.recordsCount <= header.lastOffsetDelta;
            offsets.hasGap = offsets.hasGap || header.baseOffset > offsets.next || lacksRecords;
            offsets.next = header.nextOffset();
        }
    }
    const bool endsBeforeTheLog =
        chunk.reachesEnd && (chunk.highWatermark < 0 || chunk.endOffset < chunk.highWatermark);
    if (offsets.hasGap && endsBeforeTheLog) {
        m_shared.counts.isCompacted = true;
    }
}

bool LatestTopicSource::hasMissedRecords() const {
    TopicReadingStatus status;
    m_source->tell(status);
    const auto hasMissed = [](const TopicPartitionStatus& partition) {
        const bool hasGap = partition.captured && partition.captured->missing > 0;
        return hasGap || (partition.problem && (partition.problem->isFinal || partition.problem->isGap));
    };
    return m_shared.counts.damagedBatches > 0 || status.faults > 0 || std::ranges::any_of(status.partitions, hasMissed);
}

void LatestTopicSource::tell(TopicReadingStatus& status) const {
    m_source->tell(status);
    status.latest = m_shared.counts;
    if (m_refusal) {
        status.problem = m_refusal;
    }
    if (m_shared.counts.isCompacted) {
        status.caveats.emplace_back(
            "The result may be incomplete: offsets before the end are missing, as after compaction. A key that was "
            "written again later may be absent, or have an older value");
    } else if (m_shared.counts.isIncomplete) {
        status.caveats.emplace_back(
            "The reading is incomplete: these are the latest records only of what was read, and a key may have a "
            "later record or a tombstone");
    }
}

bool LatestTopicSource::stopEarly() {
    Phase expected = Phase::Collecting;
    if (!m_phase.compare_exchange_strong(expected, Phase::Stopped)) {
        return false;
    }
    m_source->cancel();
    return true;
}

void LatestTopicSource::cancel() {
    m_cancel.cancel();
    m_source->cancel();
}

}  // namespace brokerscope
