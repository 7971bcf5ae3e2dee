#pragma once

#include "core/base/cancel_token.h"
#include "core/workbench/workbench.h"

#include <map>

namespace brokerscope {

struct ClusterSettings;

// The log start offset and the high watermark of a partition; nothing: not known.
struct LogBounds {
    std::optional<std::int64_t> start;
    std::optional<std::int64_t> end;
    std::int16_t errorCode = 0;  // of ListOffsets
};

struct TopicBounds {
    std::map<std::pair<std::string, std::int32_t>, LogBounds> partitions;  // those that a leader responded for
    std::map<std::int32_t, Error> failedLeaders;                           // by broker id
};

// Asks the leaders of the topics' partitions, all at once. Blocks; any thread but the network's.
TopicBounds readTopicBounds(Workbench& workbench, const std::vector<const TopicInfo*>& topics,
                            const CancelToken& cancel = {});

}  // namespace brokerscope
