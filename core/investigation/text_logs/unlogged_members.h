#pragma once

#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/observed_group.h"

namespace brokerscope {

// Older clients log their generations without a member id: Java up to 2.6, and kafka-python up to 2.1.

// Gives each membership in the entries of one consumer an id: the one in its leave line, or else a stand-in.
void nameUnloggedMembers(std::span<LogEntry* const> entries);

// Replaces each stand-in with the id that a coordinator or a leader logged for it, where only one fits. If none does
// although those list the group's members, the stand-in is removed, so that no member appears twice. The entries are
// in order of time.
void resolveUnloggedMembers(std::vector<LogEntry>& entries, const ObservedGroups& observed);

}  // namespace brokerscope
