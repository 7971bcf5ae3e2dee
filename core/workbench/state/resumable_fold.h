#pragma once

#include "core/workbench/client/cluster_client.h"
#include "core/workbench/state/answer_fold.h"

#include <mutex>

namespace brokerscope {

// An AnswerFold of a cluster's log that can be continued later, with the result of a new reading of the whole log.
//
// That holds only while a partition still has what was read, so two of its batches are fetched again. The last one is
// gone or different after a truncation, in a recreated topic and in another cluster. The one with the first superseded
// record loses it in any compaction. A partition that fails either test is dropped, and read from its start.
//
// Any thread; calls wait for each other. Borrows the registry.
class ResumableFold {
public:
    // ClusterClient::batches() for partitions of the topic. It blocks.
    using FetchBatches =
        std::function<std::vector<ReadResult<BatchAtOffset>>(const std::map<std::int32_t, std::int64_t>&)>;

    struct Resumption {
        // Where the next reading starts; a partition that is not named is read from its start.
        std::map<std::int32_t, std::int64_t> startOffsets;
        bool hasDropped = false;
        std::string problem;  // why a partition could not be checked; its start offset is then beyond any end
    };

    ResumableFold(const SchemaRegistry& registry, const std::string& decodedAs, const Limits& limits);

    void take(const TopicEntry& entry);  // as in AnswerFold

    // Before a further reading. Once `cancel` is set, this and confirm() change nothing.
    Resumption resume(const FetchBatches& fetch, const CancelToken& cancel);
    // After it, because the log may have changed in between. If it drops a partition, that needs another reading.
    Resumption confirm(const FetchBatches& fetch, const CancelToken& cancel);

    std::pair<TopicAnswers, OffsetsOverview> conclude(const AnswerOptions& options);

private:
    struct FoldedBatch {
        std::int64_t lastOffset = -1;
        std::size_t headerHash = 0;
    };
    struct FoldedPartition {
        std::int64_t firstOffset = -1;
        FoldedBatch last;
        FoldedBatch resumedAfter;  // lastOffset -1: it was read in one go
        bool hasNewGap = false;    // after that batch
    };

    Resumption check(const FetchBatches& fetch, const std::vector<std::int32_t>& partitions, const CancelToken& cancel);
    bool hasRecord(ByteView records, std::int64_t offset) const;
    void drop(const std::set<std::int32_t>& partitions);

    TopicRecordReader m_reader;
    const InternalTopicFacts& m_topic;
    Limits m_limits;
    std::mutex m_mutex;
    std::unique_ptr<AnswerFold> m_fold;
    std::map<std::int32_t, FoldedPartition> m_partitions;
    bool m_isFinished = false;  // since the last batch
};

// Borrows the workbench.
ResumableFold::FetchBatches batchFetcher(Workbench& workbench, const std::string& topic, const CancelToken& cancel);

}  // namespace brokerscope
