#include "core/workbench/sources/metadata_topic_source.h"

#include "core/records/batch_iterator.h"
#include "core/workbench/await_result.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <thread>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kLookAtAnswer{10};

Error withAdvice(const Error& error) {
    return {MessageId::Other,
            {fmt::format("{} ({} is read from the active controller, which must be reachable)", error.text(),
                         kMetadataTopic)},
            std::nullopt,
            {}};
}

// The log is always fetched from its beginning.
bool isBeforeStart(const BatchEntry& entry, const TopicChunk& chunk) {
    if (entry.kind != EntryKind::Batch) {
        return false;
    }
    const BatchHeader header = BatchHeader::read(entry.bytes);
    return header.lastOffset() < chunk.firstOffset || header.maxTimestamp < chunk.fromTimestamp;
}

}  // namespace

MetadataTopicSource::MetadataTopicSource(const SchemaRegistry& registry, Send send, FetchOptions options, bool wholeLog,
                                         const Limits& limits)
    : m_reading(registry, {options.follow, wholeLog, limits})
    , m_send(std::move(send))
    , m_options(std::move(options))
    , m_yieldsSnapshot(wholeLog || m_options.from == FetchFrom::Beginning) {}

// Nothing: it was cancelled, or nobody answers any more.
std::optional<Result<SendResult>> MetadataTopicSource::ask(const ComposedRead& request) const {
    const QFuture<Result<SendResult>> asking = m_send(request);
    auto result = awaitResult(asking, m_cancel);
    return asking.isCanceled() ? std::nullopt : std::optional(std::move(result));
}

void MetadataTopicSource::rest() const {
    const auto until = std::chrono::steady_clock::now() + m_reading.pause();
    while (std::chrono::steady_clock::now() < until && !m_cancel.isCancelled()) {
        std::this_thread::sleep_for(kLookAtAnswer);
    }
}

std::int64_t MetadataTopicSource::firstWanted() const {
    switch (m_options.from) {
        case FetchFrom::Offset:
            return m_options.value;
        case FetchFrom::End:
            return m_reading.end();
        case FetchFrom::BeforeEnd:
            return std::max(m_reading.begin(), m_reading.end() - m_options.value);
        default:
            return m_reading.begin();
    }
}

TopicChunk MetadataTopicSource::emptyChunk() const {
    TopicChunk chunk;
    chunk.topic = kMetadataTopic;
    chunk.partition = 0;
    return chunk;
}

bool MetadataTopicSource::yield(const MetadataPiece& piece, const TopicSink& sink) const {
    if (piece.checkpoint >= 0 && !m_yieldsSnapshot) {
        return true;
    }
    TopicChunk chunk = emptyChunk();
    chunk.answer = chunk.place.bytes = piece.bytes;
    chunk.place.checkpoint = piece.checkpoint;
    if (piece.checkpoint < 0) {
        chunk.firstOffset = firstWanted();
        chunk.endOffset = piece.end;
        chunk.highWatermark = std::max(piece.end, m_reading.end());
        chunk.fromTimestamp = m_options.from == FetchFrom::Timestamp ? m_options.value : chunk.fromTimestamp;
    }
    BatchIterator entries(piece.records);
    for (BatchEntry entry; entries.next(entry);) {
        chunk.records = isBeforeStart(entry, chunk) ? ByteView() : entry.bytes;
        chunk.place.position = static_cast<std::uint64_t>(entry.bytes.data() - piece.bytes->data());
        if (!sink.take(chunk)) {
            return false;
        }
    }
    return true;
}

std::optional<FetchProblem> MetadataTopicSource::read(const TopicSink& sink) {
    for (bool isWanted = true; isWanted && !m_hasEnded && sink.idle();) {
        rest();
        const auto request = m_reading.next();
        const auto answer = request && !m_cancel.isCancelled() ? ask(*request) : std::nullopt;
        if (!answer) {
            break;
        }
        const bool hadOutage = m_reading.outage().has_value();
        const auto piece = *answer ? m_reading.take(**answer) : m_reading.takeFailure(answer->error());
        if (!piece) {
            m_problem = *answer && piece.error().id == MessageId::Other ? piece.error() : withAdvice(piece.error());
            return FetchProblem{piece.error()};
        }
        if (*piece) {
            isWanted = yield(**piece, sink);
        } else if (m_reading.outage() && !hadOutage) {
            TopicChunk chunk = emptyChunk();
            chunk.problem = FetchProblem{*m_reading.outage(), 0, false};
            isWanted = sink.take(chunk);
        }
    }
    return std::nullopt;
}

void MetadataTopicSource::tell(TopicReadingStatus& status) const {
    status.done = static_cast<std::uint64_t>(std::max<std::int64_t>(m_reading.position(), 0));
    status.wanted = static_cast<std::uint64_t>(std::max<std::int64_t>(m_reading.end(), 0));
    status.done = m_hasEnded ? std::max(status.done, status.wanted) : status.done;
    status.partitionsWanted = 1;
    status.problem = m_problem;
    TopicPartitionStatus partition;
    partition.highWatermark = m_reading.end();
    if (m_reading.outage() && !m_problem) {
        partition.problem = FetchProblem{*m_reading.outage(), 0, false};
    }
    status.partitions.push_back(partition);
}

}  // namespace brokerscope
