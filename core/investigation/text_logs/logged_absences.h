#pragma once

#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/text_logs.h"

namespace brokerscope {

// The shutdowns, restarts and fencings of brokers, with their messages. The entries are in order of time.
std::vector<LoggedProblem> loggedAbsences(const std::vector<LogEntry>& entries);

}  // namespace brokerscope
