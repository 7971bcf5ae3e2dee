#pragma once

#include "core/investigation/topic_files/topic_state_fold.h"

namespace brokerscope {

// Whether a reading that begins with this entry begins at the start of its partition. Compaction removes the first
// records, but leaves the log start offset and the name of the first segment at 0.
inline bool isAtLogStart(const TopicEntry& first) {
    const bool isInLaterSegment = first.segment != nullptr && first.segment->offset != 0 && first.entry.offset != 0;
    return first.first <= 0 && !isInLaterSegment;
}

}  // namespace brokerscope
