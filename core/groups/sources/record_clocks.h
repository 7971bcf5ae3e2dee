#pragma once

#include "core/base/bytes.h"
#include "core/groups/events/group_event.h"

#include <cstdint>
#include <map>
#include <span>

namespace brokerscope {

// Records bear the time of their coordinator, answers that of whoever asked: told together by clocks that differ, a
// rebalance would happen twice. Fetch answers bound when a record was written: before it arrived, and after a moment at
// which the log still ended before it. Where its timestamp lies outside, the records of that partition are moved to the
// asker's clock. Replication that stalls looks like a clock that is behind, until the next record. Times are ms since
// 1970. Not thread safe.
class RecordClocks {
public:
    // A record may take so long from its timestamp to the high watermark: a clock that is behind by less is not
    // noticed.
    static constexpr std::int64_t kReplicatedWithinMs = 1'500;

    // Of each Fetch answer: first the record sets that it brought, then where it says that the logs end.
    void arrived(std::int32_t partition, ByteView set, std::int64_t answeredMs);
    void endsAt(std::int32_t partition, std::int64_t highWatermark, std::int64_t askedMs, std::int64_t answeredMs);
    // Events of the partition's next records. A shift that is lowered puts none before those that were placed until
    // then.
    void place(std::int32_t partition, std::span<GroupEvent> events);

private:
    struct Partition {
        std::int64_t end = -1;  // as the last answer told it, and the times of that
        std::int64_t askedMs = 0;
        std::int64_t answeredMs = 0;
        std::int64_t shiftMs = 0;
        std::int64_t placedMs = 0;  // the latest event
        std::int64_t floorMs = 0;   // that, when the shift was last lowered
    };

    std::map<std::int32_t, Partition> m_partitions;
};

}  // namespace brokerscope
