#pragma once

#include "core/groups/detail/group_lag.h"

#include <set>

namespace brokerscope {

// Why a partition has lag, from the least to the most urgent. Saved workspaces store the numbers.
enum class LagState : std::uint8_t {
    Unsubscribed,  // an old offset of a topic that no member reads any more
    Ok,
    Unknown,
    Inactive,  // no members, and too little history to call that a stop
    Growing,
    Blocked,  // by an open transaction
    Stopped,  // no members, and no commits for unusually long
    Unassigned,
    Stuck,
    Expired
};
// "ok", "growing", "stuck", "unassigned", "blocked", "expired" or "unknown"
std::string_view lagVerdict(LagState state);

// What the lag of one partition means. Numbers of -1 are unknown or do not apply.
struct PartitionVerdict {
    LagState state = LagState::Unknown;
    std::string reason = {};   // "no commit beyond offset 50 for 1 min"; empty: nothing to explain
    std::string owner = {};    // its short name
    std::string ownerId = {};  // its member id
    std::int64_t logStart = -1;
    bool hasUnread = false;  // markers and aborted records do not count

    // Of the oldest unread record.
    std::int64_t unreadOffset = -1;
    std::int64_t ageMs = -1;
    std::string oddity = {};      // "is not valid JSON"
    std::string ageProblem = {};  // why it could not be read

    std::int64_t stalledMs = -1;       // for how long records have waited without progress
    std::int64_t writtenPerHour = -1;  // offsets
    std::int64_t readPerHour = -1;
    std::int64_t catchUpMs = -1;  // at those rates
    RecordPlace lastCommit = {};
};

struct LagStatus {
    std::vector<PartitionVerdict> partitions = {};  // in the order of GroupLag::partitions
    LagState worst = LagState::Unknown;
    std::int64_t ageMs = -1;  // the highest
    // Brokers of those partitions that are missing from Metadata, and leaders that gave no response.
    std::set<std::int32_t> failedBrokers = {};
};

// "orders-3"
std::string partitionOfLag(const PartitionLag& partition);
// "2.5/s"; "-" below 0.
std::string hourlyRateText(std::int64_t perHour);

}  // namespace brokerscope
