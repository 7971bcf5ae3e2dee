#pragma once

#include "core/workbench/fetch_stream.h"
#include "core/workbench/topics/topic_source.h"

#include <map>
#include <memory>

namespace brokerscope {

// The records that a fetch brings; batches stay in the responses that they came in. With ReadCommitted, aborted
// records get no rows; markers do.
class FetchTopicSource : public TopicSource {
public:
    // `mergesByTime`: batches of different partitions come in the order of their timestamps, for a short read.
    explicit FetchTopicSource(std::shared_ptr<FetchStream> stream, bool mergesByTime = false)
        : m_stream(std::move(stream)), m_mergesByTime(mergesByTime) {}

    Step read(TopicRowBuilder& builder) override;
    void tell(TopicReadingStatus& status) const override;
    void cancel() override { m_stream->cancel(); }

private:
    struct HeldBatch {
        std::int32_t partition;
        BatchEntry entry;
        BatchPlace place;
        WantedRows wanted;
    };

    std::optional<FetchPiece> nextChunk();
    void release(TopicRowBuilder& builder);
    void note(const FetchPiece& piece);

    std::shared_ptr<FetchStream> m_stream;
    bool m_mergesByTime;
    std::multimap<std::int64_t, HeldBatch> m_held;  // by the highest timestamp of their partition so far
    std::map<std::int32_t, std::int64_t> m_latest;
    std::uint64_t m_heldBytes = 0;
    std::map<std::int32_t, TopicPartitionStatus> m_partitions;
    std::optional<Error> m_problem;
    bool m_hasCaughtUp = false;  // the builder has all records up to the end as it was at the start
};

}  // namespace brokerscope
