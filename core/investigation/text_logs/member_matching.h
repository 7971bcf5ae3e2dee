#pragma once

#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/observed_group.h"

namespace brokerscope {

// Finds the member, and so the group, of client lines that name none, such as librdkafka's MAXPOLL: by client id and
// time, among the members that brokers and other sources show. Only a single or clearly nearest candidate counts, as
// inferred. The entries are in order of time.
void matchUnnamedMembers(std::vector<LogEntry>& entries, const ObservedGroups& observed);

}  // namespace brokerscope
