#pragma once

#include <compare>
#include <cstdint>
#include <string>

namespace brokerscope {

// A transaction that the leader of a partition holds open: an element of DescribeProducers' activeProducers with a
// currentTxnStartOffset.
struct ProducerTransaction {
    std::string topic;
    std::int32_t partition = -1;
    std::int64_t producerId = -1;
    std::int64_t startOffset = -1;
    std::int32_t producerEpoch = -1;
    std::int64_t lastMs = -1;  // of its last batch, ms since 1970
    std::int32_t coordinatorEpoch = -1;

    std::string partitionName() const { return topic + '-' + std::to_string(partition); }
    auto operator<=>(const ProducerTransaction&) const = default;
};

}  // namespace brokerscope
