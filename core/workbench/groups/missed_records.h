#pragma once

#include "core/groups/events/group_event.h"
#include "core/net/fetch/fetch_piece.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace brokerscope {

// What a watch reads of __consumer_offsets after an interruption. The events of a partition wait here until it is read
// to its end, so that its timelines change once. The first polls wait a moment too: they would show the result of what
// the records explain. Not thread safe.
class MissedRecords {
public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kMaxPollDelay{2};

    explicit MissedRecords(std::uint64_t maxBytes) : m_maxBytes(maxBytes) {}
    void setMaxBytes(std::uint64_t bytes) { m_maxBytes = bytes; }

    void begin(std::int32_t partition, std::int64_t sinceMs);  // does nothing while it has that partition
    bool has(std::int32_t partition) const { return m_partitions.contains(partition); }
    // `nextOffset` follows the chunk's records. False: the rest of the partition exceeds the budget. What it has is
    // dropped, and it is to be read from the chunk's high watermark on.
    bool add(const FetchPiece& chunk, std::int64_t nextOffset, std::vector<GroupEvent> events);
    // Adds the partition's events. False: it is not known that they are all that were missed.
    bool end(std::int32_t partition, std::vector<GroupEvent>& events);
    void forget(std::int32_t partition);  // it is read anew, or no more

    // Where reading went on after what exceeded the budget; -1: nothing was skipped.
    std::int64_t skippedTo(std::int32_t partition) const;

    void expectPolls() { m_arePollsInterrupted = true; }
    void addPolls(std::vector<GroupEvent> events, Clock::time_point now);
    void takePolls(std::vector<GroupEvent>& events, Clock::time_point now);  // those that need not wait any more
    bool delaysPolls() const { return m_pollsDue.has_value(); }

private:
    struct Partition {
        std::int64_t sinceMs = 0;
        std::vector<GroupEvent> events = {};
        std::uint64_t bytes = 0;
        std::uint64_t remainingBytes = 0;  // an estimate
    };

    std::uint64_t m_maxBytes;
    std::uint64_t m_endedBytes = 0;  // since it last had no partition
    std::map<std::int32_t, Partition> m_partitions;
    std::map<std::int32_t, std::int64_t> m_skippedTo;
    std::vector<GroupEvent> m_polls;
    std::optional<Clock::time_point> m_pollsDue;
    bool m_arePollsInterrupted = false;
};

}  // namespace brokerscope
