#include "core/workbench/sources/until_topic_source.h"

#include "core/net/fetch/fetch_partition.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

bool hasWantedBatch(const TopicChunk& chunk) {
    return !forEachEntry(chunk, [&chunk](const TopicEntry& one) {
        if (one.entry.kind != EntryKind::Batch) {
            return one.entry.kind != EntryKind::Message;
        }
        return wantedRecordCount(chunk.wanted(), BatchHeader::read(one.entry.bytes)) == 0;
    });
}

}  // namespace

std::optional<FetchProblem> UntilTopicSource::read(const TopicSink& sink) {
    auto problem = m_source->read({[&](const TopicChunk& chunk) { return take(chunk, sink); }, sink.idle});
    m_isOver = true;
    return problem;
}

bool UntilTopicSource::take(TopicChunk chunk, const TopicSink& sink) {
    if (chunk.place.checkpoint >= 0) {
        return sink.take(chunk);  // a snapshot has offsets of its own
    }
    const bool hadEnded = m_endOffsets.contains(chunk.partition);
    if (m_end.kind == ReadingEnd::Kind::Timestamp) {
        findTime(chunk);
    } else {
        chunk.endOffset = std::min(chunk.endOffset, m_end.value);
        // The source reports a fault.
        const std::int64_t next = fetchedExtent(chunk.records, chunk.firstOffset).nextOffset;
        // A segment has no high watermark, so only a further batch shows that the log goes on after the end.
        if (next > m_end.value || (next == m_end.value && chunk.segment == nullptr)) {
            m_endOffsets.try_emplace(chunk.partition, m_end.value);
        }
    }
    if (hadEnded && m_open[chunk.partition].empty()) {
        return sink.idle();  // it was fetched before the end was known
    }
    if (const auto end = m_endOffsets.find(chunk.partition); end != m_endOffsets.end()) {
        chunk.endOffset = std::min(chunk.endOffset, end->second);
        chunk.reachesEnd = true;
    }
    trackTransactions(chunk);
    if (chunk.reachesEnd && m_open[chunk.partition].empty()) {
        m_source->endPartition(chunk.partition);
    }
    m_hasRecords = m_hasRecords || hasWantedBatch(chunk);
    return sink.take(chunk);
}

void UntilTopicSource::trackTransactions(const TopicChunk& chunk) {
    auto& open = m_open[chunk.partition];
    BatchIterator entries(chunk.records);
    for (BatchEntry entry; entries.next(entry);) {
        const BatchHeader header = entry.kind == EntryKind::Batch ? BatchHeader::read(entry.bytes) : BatchHeader();
        if (header.isControl()) {
            open.erase(header.producerId);
        } else if (header.isTransactional() && wantedRecordCount(chunk.wanted(), header) > 0) {
            open.try_emplace(header.producerId, header.baseOffset);
        }
    }
    // The transaction at the last stable offset is still open, so the log has no marker for it.
    if (chunk.reachesEnd) {
        std::erase_if(open, [&chunk](const auto& transaction) { return transaction.second == chunk.lastStableOffset; });
    }
}

void UntilTopicSource::findTime(const TopicChunk& chunk) {
    AbortedBatches aborted(chunk);
    BatchIterator entries(chunk.records);
    for (BatchEntry entry; entries.next(entry);) {
        const bool isBatch = entry.kind == EntryKind::Batch;
        const BatchHeader header = isBatch ? BatchHeader::read(entry.bytes) : BatchHeader();
        if (aborted.contains(entry) || header.isControl()) {
            continue;
        }
        if (isBatch && m_endOffsets.contains(chunk.partition)) {
            const bool isAppendTime = header.timestampType() == TimestampType::LogAppendTime;
            noteAfterEnd(chunk.partition, isAppendTime ? header.maxTimestamp : header.baseTimestamp);
        } else if (!isBatch || header.maxTimestamp >= m_end.value || header.maxTimestamp < 0) {
            // Some producers leave maxTimestamp for the broker to set.
            findTimeInBatch(chunk, entry);
        }
    }
}

void UntilTopicSource::findTimeInBatch(const TopicChunk& chunk, const BatchEntry& entry) {
    for (m_records.open(entry); m_records.next();) {
        const RecordView& record = m_records.record();
        if (record.isBroken || record.offset < chunk.firstOffset || record.offset >= chunk.endOffset) {
            continue;
        }
        if (record.timestamp >= m_end.value) {
            m_endOffsets.try_emplace(chunk.partition, record.offset);
        } else if (m_endOffsets.contains(chunk.partition)) {
            noteAfterEnd(chunk.partition, record.timestamp);
        }
    }
    m_records.takeRemarks();  // whoever reads the records reports them
}

void UntilTopicSource::noteAfterEnd(std::int32_t partition, std::int64_t timestamp) {
    if (!m_unordered && timestamp >= 0 && timestamp < m_end.value) {
        m_unordered = partition;
    }
}

void UntilTopicSource::tell(TopicReadingStatus& status) const {
    m_source->tell(status);
    const auto hasProblem = [](const TopicPartitionStatus& one) { return one.problem || one.isHeldBack(); };
    if (m_isOver && !m_hasRecords && status.isCaughtUp() && std::ranges::none_of(status.partitions, hasProblem)) {
        status.caveats.emplace_back("The range is empty: no partition has records between the start and the end");
    }
    if (m_unordered) {
        status.caveats.push_back(
            fmt::format("Timestamps are out of order: partition {} ended before offset {}, and earlier timestamps "
                        "follow it. To include those records, filter by time instead",
                        *m_unordered, m_endOffsets.at(*m_unordered)));
    }
}

}  // namespace brokerscope
