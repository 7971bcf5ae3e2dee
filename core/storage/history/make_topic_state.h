#pragma once

#include "core/storage/state/topic_state.h"

namespace brokerscope {

// An empty state for a partition of `topic`, which is one of the reader's. Null for topics whose records make no state
// here (__remote_log_metadata). Borrows the reader.
std::unique_ptr<TopicState> makeTopicState(const TopicRecordReader& reader, const InternalTopicFacts& topic,
                                           std::int32_t partition, const Limits& limits = {});

}  // namespace brokerscope
