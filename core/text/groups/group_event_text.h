#pragma once

#include "core/groups/timeline/timeline_event.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

namespace brokerscope {

// How events are printed for people.
struct EventTextOptions {
    std::size_t groupWidth = 0;      // pads the group's name; 0: the name is left out (one group is watched)
    std::size_t mostPartitions = 8;  // then "and 12 more"; 0: all
    // ms to add to UTC at a moment, for the reader's own time zone. Empty: UTC.
    std::function<std::int64_t(std::int64_t timeMs)> zone;
    // What a member is called, by group and member id. Empty: by its member id.
    std::function<std::string(const std::string& group, const std::string& memberId)> memberName = {};
    // That of a Kafka Streams group with the classic protocol. Empty, or null: its partitions are named.
    std::function<SharedTopology(const std::string& group)> topology = {};
};

// `text` with `name` in place of the member id.
std::string withMemberName(std::string text, const std::string& memberId, const std::string& name);

// "10:41:07.204 payments  rebalance 3 ended after 1.9 s: c-3 joined; 4 moved, longest unassigned orders-0 for 1.9 s;
// slowest member c-1, revocation for 1.6 s". The columns of time and group keep their width. What is not observed is
// said to be "(inferred)", what changes something that was told before "(correction)". Appends, without a line feed;
// control characters of names are escaped.
void appendEventLine(std::string& out, const TimelineEvent& event, const EventTextOptions& options = {});

// How long a partition was nobody's: "at least 16 ms" where only that is known (MovedPartition::atLeastMs).
std::string unownedText(std::int64_t unownedMs, std::int64_t atLeastMs);
// "10:41:07.204", in the options' zone.
std::string clockText(std::int64_t timeMs, const EventTextOptions& options = {});
std::string secondsText(std::int64_t timeMs, const EventTextOptions& options = {});  // "10:41:07"
// "2026-11-30 10:41:07 UTC+01:00"
std::string dateTimeText(std::int64_t timeMs, const EventTextOptions& options = {});

// As utcTime(); empty for an event of a record without a timestamp.
std::string eventTime(std::int64_t timeMs);

}  // namespace brokerscope
