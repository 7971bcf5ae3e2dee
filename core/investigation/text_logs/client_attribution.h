#pragma once

#include "core/investigation/text_logs/log_entry.h"

namespace brokerscope {

// Most lines of a client name neither its member id nor its generation, and some not even its group. This takes them
// from the same consumer's other lines in the file, oldest first. Steps towards a generation get that generation. Where
// two processes write under one name, lines stay without a member.
void attributeClientEntries(std::vector<LogEntry>& entries);

}  // namespace brokerscope
