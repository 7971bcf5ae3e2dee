#pragma once

#include "core/net/fetch/fetch_piece.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// What a GroupWatch has read so far, and what it cannot read. A value.
struct GroupWatchStatus {
    std::uint64_t requests = 0;  // of the poll, since the start
    std::uint64_t lost = 0;      // its responses that were not read in time and dropped
    std::uint64_t records = 0;
    std::int32_t offsetsPartitions = 0;  // of __consumer_offsets; 0: not known yet
    bool isListed = false;               // a broker has listed its groups, even if it has none
    bool isObserved = false;             // a broker has listed or described groups
    std::string listProblem;             // see GroupPoller::problem()
    bool isTopicRefused = false;         // the user may not read it
    bool isCatchingUp = false;           // events are of the past: the present must not be folded yet
    std::string recordsProblem;          // why not all records are read; empty: they are, or are not wanted
    std::string pastProblem;             // why not all of the past was read; empty: it was, or is not wanted
    std::vector<std::int32_t> preferredLeaders = {};            // by partition of __consumer_offsets; -1: none
    std::uint64_t pollBytes = 0;                                // of requests and responses
    std::uint64_t recordBytes = 0;                              // without those of takePast()
    std::map<std::int32_t, std::uint64_t> newRecordBytes = {};  // by partition, without those that a gap has delayed
    FetchProgress past = {};                                    // while it catches up
};

}  // namespace brokerscope
