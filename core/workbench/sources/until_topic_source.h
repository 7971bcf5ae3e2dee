#pragma once

#include "core/workbench/topics/reading_start.h"
#include "core/workbench/topics/topic_source.h"

#include <map>
#include <memory>

namespace brokerscope {

// Ends each partition of another source before an offset, or before the first record that it reads at or after a time.
// A time is thus a position, as it is for a start. Markers, and records that are known to be aborted, end nothing.
// The markers of transactions that span the end are still read, in chunks without wanted records.
class UntilTopicSource : public TopicSource {
public:
    UntilTopicSource(std::unique_ptr<TopicSource> source, ReadingEnd end, const Limits& limits)
        : m_source(std::move(source)), m_end(end), m_records(limits) {}

    std::optional<FetchProblem> read(const TopicSink& sink) override;
    void tell(TopicReadingStatus& status) const override;
    void endPartition(std::int32_t partition) override { m_source->endPartition(partition); }
    void cancel() override { m_source->cancel(); }
    void close() override { m_source->close(); }

private:
    bool take(TopicChunk chunk, const TopicSink& sink);
    void trackTransactions(const TopicChunk& chunk);
    void findTime(const TopicChunk& chunk);
    void findTimeInBatch(const TopicChunk& chunk, const BatchEntry& entry);
    void noteAfterEnd(std::int32_t partition, std::int64_t timestamp);

    std::unique_ptr<TopicSource> m_source;
    ReadingEnd m_end;
    RecordReader m_records;
    std::map<std::int32_t, std::int64_t> m_endOffsets;                    // of the partitions that have ended
    std::map<std::int32_t, std::map<std::int64_t, std::int64_t>> m_open;  // first offsets, by partition and producer
    std::optional<std::int32_t> m_unordered;  // the first with an earlier timestamp after its end
    bool m_hasRecords = false;                // a batch within the range was yielded
    bool m_isOver = false;
};

}  // namespace brokerscope
