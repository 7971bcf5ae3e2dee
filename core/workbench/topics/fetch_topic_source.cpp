#include "core/workbench/topics/fetch_topic_source.h"

#include "core/records/control_record.h"

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kFetchPatience{200};

bool isAbortedEntry(const BatchEntry& entry, CommittedView& committed, RecordReader& markers) {
    if (entry.kind != EntryKind::Batch) {
        return false;
    }
    const BatchHeader header = BatchHeader::read(entry.bytes);
    return committed.visit(header, header.isControl() ? firstControlRecord(markers, entry) : std::nullopt) ==
           CommittedState::Aborted;
}

}  // namespace

std::optional<FetchPiece> FetchTopicSource::nextChunk() {
    const FetchProgress fetched = m_stream->progress();
    if (auto chunk = m_stream->next()) {
        return chunk;
    }
    m_hasCaughtUp = m_hasCaughtUp || (fetched.answers > 0 && fetched.offsetsDone >= fetched.offsetsWanted);
    return m_stream->next(kFetchPatience);
}

TopicSource::Step FetchTopicSource::read(TopicRowBuilder& builder) {
    const auto piece = nextChunk();
    if (!piece) {
        release(builder);
        const auto end = m_stream->end();
        if (end && end->problem) {
            m_problem = end->problem->error;
        }
        m_hasCaughtUp = m_hasCaughtUp || (end && !end->problem);
        return end ? Step::End : Step::Nothing;
    }
    note(*piece);
    if (piece->records.empty()) {
        return Step::Some;
    }
    const auto at = static_cast<std::uint64_t>(piece->records.data() - piece->answer->data());
    BatchIterator entries(piece->records);
    CommittedView committed(piece->aborted);
    RecordReader markers{Limits()};
    for (BatchEntry entry; entries.next(entry);) {
        WantedRows wanted{.first = piece->firstOffset, .end = piece->endOffset};
        // The builder still gets the batch, so that its offsets do not count as compacted.
        if (!piece->aborted.empty() && isAbortedEntry(entry, committed, markers)) {
            wanted.fromTimestamp = INT64_MAX;
        }
        std::int64_t& latest = m_latest[piece->partition];
        latest =
            entry.kind == EntryKind::Batch ? std::max(latest, BatchHeader::read(entry.bytes).maxTimestamp) : latest;
        m_held.insert({latest, {piece->partition, entry, {piece->answer, nullptr, at + entry.position}, wanted}});
    }
    m_heldBytes += piece->records.size();
    if (!m_mergesByTime || m_heldBytes > FetchStream::kMostUnread) {
        release(builder);
    }
    return Step::Some;
}

void FetchTopicSource::release(TopicRowBuilder& builder) {
    for (auto& [time, batch] : std::exchange(m_held, {})) {
        builder.add(batch.partition, batch.entry, std::move(batch.place), batch.wanted);
    }
    m_heldBytes = 0;
}

void FetchTopicSource::note(const FetchPiece& piece) {
    TopicPartitionStatus& known = m_partitions[piece.partition];
    known.partition = piece.partition;
    const auto update = [](std::int64_t& offset, std::int64_t told) { offset = told >= 0 ? told : offset; };
    update(known.logStartOffset, piece.logStartOffset);
    update(known.highWatermark, piece.highWatermark);
    update(known.lastStableOffset, piece.lastStableOffset);
    if (piece.problem || !known.problem || !known.problem->isGap) {
        known.problem = piece.problem;
    }
}

void FetchTopicSource::tell(TopicReadingStatus& status) const {
    const FetchProgress progress = m_stream->progress();
    status.done = static_cast<std::uint64_t>(std::max<std::int64_t>(progress.offsetsDone, 0));
    status.wanted = static_cast<std::uint64_t>(std::max<std::int64_t>(progress.offsetsWanted, 0));
    if (m_hasCaughtUp && status.wanted == 0) {
        status.done = status.wanted = 1;  // an empty log is read whole too
    } else if (!m_hasCaughtUp && status.isCaughtUp()) {
        status.done = status.wanted - 1;  // the fetch runs ahead of the builder
    }
    status.partitionsWanted = progress.partitions;
    status.problem = m_problem;
    status.deleted = deletedRecordsText(progress);
    for (const auto& [partition, known] : m_partitions) {
        if (known.highWatermark > known.logStartOffset) {
            status.deleted.clear();
        }
        status.partitions.push_back(known);
    }
}

}  // namespace brokerscope
