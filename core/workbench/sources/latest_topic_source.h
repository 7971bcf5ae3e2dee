#pragma once

#include "core/workbench/sources/latest_records.h"

#include <atomic>
#include <map>
#include <memory>

namespace brokerscope {

// Reads another source to its end, and then yields the last committed record of each key, partition by partition. Keys
// count per partition. It leaves out a key whose last record is a tombstone, records without a key, and those of
// transactions that were aborted or whose marker was not read. Until then its chunks have no records.
//
// Beyond the limit "state" it yields no records, and read() returns LimitExceeded.
class LatestTopicSource : public TopicSource {
public:
    LatestTopicSource(std::unique_ptr<TopicSource> source, const Limits& limits)
        : m_source(std::move(source)), m_shared(limits) {}

    std::optional<FetchProblem> read(const TopicSink& sink) override;
    void tell(TopicReadingStatus& status) const override;
    void endPartition(std::int32_t partition) override { m_source->endPartition(partition); }
    bool stopEarly() override;
    void cancel() override;
    void close() override { m_source->close(); }

private:
    enum class Phase : std::uint8_t { Collecting, Stopped, Yielding };
    using Partitions = std::map<std::int32_t, LatestRecords>;

    std::optional<FetchProblem> collect(Partitions& partitions, const TopicSink& sink);
    void noteCompaction(const TopicChunk& chunk);
    bool hasMissedRecords() const;

    struct Offsets {
        std::int64_t next = 0;
        bool hasGap = false;
    };

    std::unique_ptr<TopicSource> m_source;
    LatestRecords::Shared m_shared;
    std::string m_topic;
    std::map<std::int32_t, Offsets> m_offsets;  // by partition
    std::atomic<Phase> m_phase = Phase::Collecting;
    CancelToken m_cancel;
    std::optional<Error> m_refusal;
};

}  // namespace brokerscope
