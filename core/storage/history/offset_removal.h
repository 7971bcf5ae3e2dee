#pragma once

#include "core/storage/consumer_offsets/group_operation.h"

#include <optional>

namespace brokerscope {

// The brokers' offsets.retention.minutes and offsets.retention.check.interval.ms.
struct OffsetsRetention {
    std::int64_t retentionMs = 0;
    std::int64_t checkIntervalMs = 0;

    bool operator==(const OffsetsRetention&) const = default;
};

enum class RemovalCause : std::uint8_t { Unknown, Expired, Deleted };

// Tombstones of a group's offsets that were written together. Expiry and deletion write the same records, so only the
// age of the offsets can tell them apart. As for the coordinator (KIP-211), it counts from when a classic group became
// empty, and otherwise from the commit.
struct OffsetRemoval {
    std::string group;
    RecordPlace record;  // the first tombstone
    std::int64_t timestampMs = -1;
    std::uint64_t partitions = 0;
    std::int64_t minAgeMs = -1;  // -1: no age is known
    std::int64_t maxAgeMs = -1;
    bool hasUnknownAge = false;     // a commit was compacted away, or had a retention time of its own
    bool hadMembers = false;        // the offsets of subscribed topics do not expire then
    std::int64_t retentionMs = -1;  // by which it was judged; -1: unknown
    RemovalCause cause = RemovalCause::Unknown;
};

// Extends or replaces the latest removal of the operation's group, if the operation has tombstones of offsets.
void trackOffsetRemoval(std::optional<OffsetRemoval>& latest, const GroupOperation& operation);

// Deleted if an offset was too young to expire, and Expired if all were removed by the first check after their
// retention, from a group without members. Anything later may be a deletion, the removal of a topic, or expiry under
// another setting.
OffsetRemoval judgedRemoval(OffsetRemoval removal, const std::optional<OffsetsRetention>& retention);

}  // namespace brokerscope
