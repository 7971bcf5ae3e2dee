#include "core/workbench/topics/metadata_topic_source.h"

#include "core/records/batch_iterator.h"
#include "core/workbench/await_result.h"
#include "core/workbench/client/cluster_client.h"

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

}  // namespace

MetadataTopicSource::MetadataTopicSource(const SchemaRegistry& registry, Send send, const ReadingStart& start,
                                         const Limits& limits)
    : m_reading(registry, {start.follow, start.from == FetchFrom::Beginning, limits})
    , m_send(std::move(send))
    , m_start(start) {}

MetadataTopicSource::MetadataTopicSource(const SchemaRegistry& registry, Workbench& workbench,
                                         const ReadingStart& start, const Limits& limits)
    : MetadataTopicSource(registry, std::bind_front(&ClusterClient::attempt, ClusterClient(workbench)), start, limits) {
}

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

WantedRows MetadataTopicSource::wantedOf(const MetadataPiece& piece) const {
    WantedRows wanted;
    if (piece.checkpoint >= 0) {
        return wanted;
    }
    wanted.end = piece.end;
    wanted.first = m_start.from == FetchFrom::Offset ? m_start.value
                   : m_start.from == FetchFrom::End  ? m_reading.end()
                                                     : 0;
    wanted.fromTimestamp = m_start.from == FetchFrom::Timestamp ? m_start.value : wanted.fromTimestamp;
    return wanted;
}

void MetadataTopicSource::add(TopicRowBuilder& builder, const MetadataPiece& piece) const {
    if (piece.checkpoint >= 0 && m_start.from != FetchFrom::Beginning) {
        return;
    }
    const WantedRows wanted = wantedOf(piece);
    const auto at = static_cast<std::uint64_t>(piece.records.data() - piece.bytes->data());
    BatchIterator entries(piece.records);
    for (BatchEntry entry; entries.next(entry);) {
        BatchPlace place{piece.bytes, nullptr, at + entry.position};
        place.checkpoint = piece.checkpoint;
        builder.add(0, entry, std::move(place), wanted);
    }
}

TopicSource::Step MetadataTopicSource::read(TopicRowBuilder& builder) {
    rest();
    const auto request = m_reading.next();
    if (!request || m_cancel.isCancelled()) {
        return Step::End;
    }
    const auto answer = ask(*request);
    if (!answer) {
        return Step::End;
    }
    const auto piece = *answer ? m_reading.take(**answer) : m_reading.takeFailure(answer->error());
    if (!piece) {
        m_problem = *answer && piece.error().id == MessageId::Other ? piece.error() : withAdvice(piece.error());
        return Step::End;
    }
    if (!*piece) {
        return Step::Nothing;
    }
    add(builder, **piece);
    return Step::Some;
}

void MetadataTopicSource::tell(TopicReadingStatus& status) const {
    status.done = static_cast<std::uint64_t>(std::max<std::int64_t>(m_reading.position(), 0));
    status.wanted = static_cast<std::uint64_t>(std::max<std::int64_t>(m_reading.end(), 0));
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
