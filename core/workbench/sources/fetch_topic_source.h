#pragma once

#include "core/net/cluster/fetch_options.h"
#include "core/workbench/fetch_stream.h"
#include "core/workbench/topics/topic_source.h"

#include <map>
#include <memory>

namespace brokerscope {

// The records that a fetch brings; batches stay in the responses that they came in.
class FetchTopicSource : public TopicSource {
public:
    explicit FetchTopicSource(std::shared_ptr<FetchStream> stream,
                              IsolationLevel isolation = IsolationLevel::ReadUncommitted)
        : m_stream(std::move(stream)), m_isolation(isolation) {}

    std::optional<FetchProblem> read(const TopicSink& sink) override;
    void tell(TopicReadingStatus& status) const override;
    void endPartition(std::int32_t partition) override { m_stream->endPartition(partition); }
    void cancel() override { m_stream->cancel(); }
    void close() override;

private:
    bool yield(FetchPiece piece, const TopicSink& sink);
    void note(const FetchPiece& piece);

    std::shared_ptr<FetchStream> m_stream;
    IsolationLevel m_isolation;
    std::map<std::int32_t, TopicPartitionStatus> m_partitions;
    std::optional<Error> m_problem;
    bool m_hasCaughtUp = false;  // the sink has all records up to the end as it was at the start
};

}  // namespace brokerscope
