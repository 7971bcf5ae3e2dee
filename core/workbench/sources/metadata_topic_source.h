#pragma once

#include "core/base/cancel_token.h"
#include "core/net/cluster/fetch_options.h"
#include "core/workbench/topics/metadata_log_reading.h"
#include "core/workbench/topics/topic_source.h"

#include <QFuture>

#include <functional>
#include <optional>

namespace brokerscope {

// The records of __cluster_metadata as the leader of the quorum hands them out (MetadataLogReading), a batch a chunk.
// Where its log does not begin at offset 0, those of its snapshot come first, if the reading is from the beginning or
// of the whole log.
class MetadataTopicSource : public TopicSource {
public:
    // Sends one request; called in the reading's thread.
    using Send = std::function<QFuture<Result<SendResult>>(const ComposedRead&)>;

    // Borrows the registry. `wholeLog`: see MetadataLogReading::Options.
    MetadataTopicSource(const SchemaRegistry& registry, Send send, FetchOptions options, bool wholeLog,
                        const Limits& limits = {});

    std::optional<FetchProblem> read(const TopicSink& sink) override;
    void tell(TopicReadingStatus& status) const override;
    void endPartition(std::int32_t /*partition*/) override { m_hasEnded = true; }
    void cancel() override { m_cancel.cancel(); }

private:
    std::optional<Result<SendResult>> ask(const ComposedRead& request) const;
    // Before the next request, where one is to wait.
    void rest() const;
    std::int64_t firstWanted() const;
    TopicChunk emptyChunk() const;
    bool yield(const MetadataPiece& piece, const TopicSink& sink) const;

    MetadataLogReading m_reading;
    Send m_send;
    FetchOptions m_options;
    bool m_yieldsSnapshot;
    bool m_hasEnded = false;
    CancelToken m_cancel;
    std::optional<Error> m_problem;
};

}  // namespace brokerscope
