#pragma once

#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/observed_group.h"

namespace brokerscope {

struct ClockShift {
    std::int64_t zoneMs = 0;  // whole quarters of an hour
    std::int64_t skewMs = 0;
    bool isLinked = false;  // it shares a step with a source that was placed before it
};

// Moves each writer's times onto one clock, by the steps that it shares with the others: member ids, and generations
// of one life of a group in which they share a member id. Other sources come first, then brokers, then clients; a zone
// that is stated outranks one that is assumed. Entries without times go beside the steps that they share, or else keep
// their order on the undated axis. Each writer's entries are oldest first. Returns the shifts by LogEntry::clock.
std::map<std::uint32_t, ClockShift> alignClocks(std::vector<LogEntry>& entries, const ObservedGroups& observed);

}  // namespace brokerscope
