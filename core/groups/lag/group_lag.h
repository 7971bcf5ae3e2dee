#pragma once

#include "core/groups/events/shared_list.h"
#include "core/groups/group_rows.h"
#include "core/groups/offsets/odd_record.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace brokerscope {

struct LagEpisodes;
struct LagStatus;

// One line of a list of groups.
struct GroupListing {
    std::string group;
    GroupRow row;
    std::int64_t lag = -1;  // committed offsets against the ends of the logs, all partitions together; -1: not known
    bool isLagPartial = false;

    bool operator==(const GroupListing&) const = default;
};

// How far a group was behind in one partition. -1: not known.
struct PartitionLag {
    std::string topic;
    std::int32_t partition = -1;
    std::int64_t done = -1;    // committed; of share groups the start offset
    std::int64_t logEnd = -1;  // the high watermark
    std::int64_t lastStable = -1;
    std::optional<std::int64_t> lag;  // below zero: the group is beyond the end
    std::string problem;              // why something is not known; empty: nothing is amiss
};

// A topic, a partition, and the offset that a group had committed there.
using CommitPlace = std::tuple<std::string, std::int32_t, std::int64_t>;
// What was found at or soon after the commits at which a group stalled.
using OddRecords = std::map<CommitPlace, OddRecord>;

// How far a group was behind at one moment.
struct GroupLag {
    std::string group;
    std::int64_t timeMs = 0;
    std::int64_t lag = -1;                                        // -1: not known then, a gap
    std::shared_ptr<const std::vector<PartitionLag>> partitions;  // ascending; null: only the sum is known
    std::string problem;                                          // why not all is known; empty: it is
    std::shared_ptr<const LagStatus> status = {};                 // null: it was not judged
    bool isInferred = false;                            // rebuilt from the commits and the timestamps in the logs
    std::shared_ptr<const LagEpisodes> episodes = {};   // of the group, up to this reading or gap; null: none
    std::shared_ptr<const OddRecords> oddRecords = {};  // likewise
    // The last reading with a verdict, while a gap leaves that verdict open; else null.
    std::shared_ptr<const GroupLag> beforeGap = {};

    // The record that a stall at that commit was probably due to; its offset is -1 if none is known.
    OddRecord oddRecordAt(const CommitPlace& commit) const {
        return oddRecords != nullptr && oddRecords->contains(commit) ? oddRecords->at(commit) : OddRecord();
    }
    // `lag` leaves out partitions, and is a lower bound.
    bool isPartial() const { return lag >= 0 && !problem.empty(); }
    // For a reading of which only the total is stored.
    void setPartial(bool isLowerBound) { problem = isLowerBound ? "partial" : ""; }
};

using LagHistory = SharedList<GroupLag, 256>;  // ascending by time; only the last has its partitions

}  // namespace brokerscope
