#pragma once

#include "core/storage/layouts/record_place.h"

#include <cstdint>

namespace brokerscope {

// A reset (ResetRule) in the records of __consumer_offsets. Its first record identifies it, and a later value with the
// same one replaces it.
struct RecordedReset {
    RecordPlace first;
    std::int64_t timestampMs = -1;  // of that record
    std::uint64_t partitionsBack = 0;
    std::uint64_t partitionsForward = 0;
    std::uint64_t offsetsBack = 0;  // summed over those partitions, up to INT64_MAX
    std::uint64_t offsetsForward = 0;
    bool isWithdrawn = false;  // later commits have shown that it is none
};

}  // namespace brokerscope
