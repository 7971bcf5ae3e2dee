#pragma once

#include "core/groups/events/member_details.h"
#include "core/groups/lag/offset_history.h"
#include "core/groups/lag/partition_owners.h"

namespace brokerscope {

// What is known of one partition while judgeLag() writes its verdict, and the reasons that follow from it.
struct JudgedPartition {
    const PartitionOffsets& offsets;
    const OffsetHistory& history;
    const ProgressSeries& series;
    const ProgressVerdict& measured;
    PartitionVerdict& status;
    RestoreProgress restore;

    void conclude(LagState state, std::string reason = {}) const;
    void concludeUnowned(const PartitionOwners& group, const GroupLanes& lanes) const;
    // Whether its owner does not subscribe to its topic, and does not read it anyway.
    bool isIgnoredBy(MemberIndex owner, const PartitionOwners& group) const;
    // Adds what explains the verdict Stuck better than its record does, if anything.
    void explainStall(MemberIndex owner, const PartitionOwners& group, std::int64_t nowMs) const;
    // Adds its commits, present or past, at which several owners departed, unless `known` has them.
    void addInspections(const OddRecords* known, std::set<CommitPlace>& inspections) const;

    std::string caughtUpText() const;  // why a lag remains; empty: none does
    std::string transactionText() const;
    std::string stallText() const;
};

}  // namespace brokerscope
