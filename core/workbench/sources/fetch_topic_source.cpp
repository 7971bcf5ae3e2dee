#include "core/workbench/sources/fetch_topic_source.h"

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kChunkWait{100};
constexpr std::chrono::milliseconds kCloseTimeout{1000};

}  // namespace

std::optional<FetchProblem> FetchTopicSource::read(const TopicSink& sink) {
    for (bool isWanted = true; isWanted && !m_stream->isCancelled();) {
        if (const auto end = m_stream->end()) {
            m_problem = end->problem ? std::optional(end->problem->error) : std::nullopt;
            m_hasCaughtUp = m_hasCaughtUp || (!end->problem && !m_stream->isCancelled());
            return end->problem;
        }
        const FetchProgress fetched = m_stream->progress();
        auto piece = m_stream->next();
        if (!piece) {
            m_hasCaughtUp = m_hasCaughtUp || (fetched.answers > 0 && fetched.offsetsDone >= fetched.offsetsWanted);
            isWanted = sink.idle();
            piece = isWanted ? m_stream->next(kChunkWait) : std::nullopt;
        }
        if (piece) {
            isWanted = yield(std::move(*piece), sink);
        }
    }
    m_stream->cancel();
    return std::nullopt;
}

bool FetchTopicSource::yield(FetchPiece piece, const TopicSink& sink) {
    note(piece);
    TopicChunk chunk{std::move(piece)};
    chunk.isCommitted = m_isolation == IsolationLevel::ReadCommitted;
    if (!chunk.records.empty()) {
        chunk.place = {chunk.answer, nullptr, static_cast<std::uint64_t>(chunk.records.data() - chunk.answer->data())};
    }
    return sink.take(chunk);
}

void FetchTopicSource::close() {
    const auto deadline = std::chrono::steady_clock::now() + kCloseTimeout;
    while (!m_stream->end() && std::chrono::steady_clock::now() < deadline) {
        m_stream->next(kChunkWait);
    }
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
        status.done = status.wanted - 1;  // the fetch runs ahead of the sink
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
