#pragma once

#include "core/records/new_record.h"
#include "core/workbench/workbench.h"

#include <functional>
#include <map>

namespace brokerscope {

struct ProduceOptions {
    // Absent: by key; records without one share a partition until the next flush.
    std::optional<std::int32_t> partition;
    CompressionType compression = CompressionType::None;
    std::int16_t acks = -1;  // as in Produce: -1 all in-sync replicas, 1 the leader, 0 no response
};

// What became of the records of one partition.
struct ProducedBatch {
    std::int32_t partition = 0;
    std::size_t count = 0;
    std::int64_t baseOffset = -1;  // -1: not written, or acks=0
    std::int16_t errorCode = 0;    // the broker rejected the batch
    std::string errorMessage = {};
    std::optional<Error> failure = {};  // there is no response: the batch may have been written

    bool isWritten() const { return errorCode == 0 && !failure; }
};

// Writes records to one topic, in order within each partition. A batch that finds no leader is sent again until the
// workbench's timeout; one without a response is not, so nothing is written twice. Blocks the workbench's own thread,
// the only one that may call it.
class TopicProducer {
public:
    // Borrows the workbench. `topic` has partitions, and that of the options among them.
    TopicProducer(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                  std::function<void(const ProducedBatch&)> onBatch);

    // Both return false once a batch has failed; nothing is sent after that.
    bool add(NewRecord record);
    bool flush();

private:
    SendRequest requestFor(std::int32_t partition) const;
    void sendPending(bool mayRetry);

    Workbench& m_workbench;
    std::string m_topic;
    std::int32_t m_partitionCount;
    ProduceOptions m_options;
    std::function<void(const ProducedBatch&)> m_onBatch;
    std::map<std::int32_t, std::vector<NewRecord>> m_pending;
    std::size_t m_pendingBytes = 0;
    std::int32_t m_stickyPartition;
    bool m_hasFailed = false;
};

}  // namespace brokerscope
