#pragma once

#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/observed_group.h"

#include <deque>

namespace brokerscope {

// The events of entries that are in order of time, in that order too. `groups`: those that are wanted; empty: all.
// Entries without a group are of kUnnamedGroup, or of the only wanted group if nothing else shows that one.
std::deque<GroupEvent> groupLogEvents(std::vector<LogEntry> entries, const ObservedGroups& observed,
                                      const std::set<std::string>& groups);

}  // namespace brokerscope
