#pragma once

#include "core/base/cancel_token.h"
#include "core/storage/consumer_offsets/group_state.h"
#include "core/workbench/workbench.h"

namespace brokerscope {

// What a group had committed at a moment, by the records that __consumer_offsets still has.
struct PastOffsets {
    std::map<std::pair<std::string, std::int32_t>, CommittedOffset> committed;
    // Records up to that moment are gone, so an absent partition may have had an offset. A present one is right:
    // compaction never removes a commit and keeps an older one.
    bool isIncomplete = false;
};

// `partitions`: of __consumer_offsets. Blocks the calling thread, which must not be the network thread.
Result<PastOffsets> readPastOffsets(Workbench& workbench, const SchemaRegistry& registry, const std::string& group,
                                    std::int32_t partitions, std::int64_t timeMs, const CancelToken& cancel);

}  // namespace brokerscope
