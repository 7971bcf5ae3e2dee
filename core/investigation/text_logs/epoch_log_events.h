#pragma once

#include "core/investigation/text_logs/log_event_writer.h"

namespace brokerscope {

// Writes the rebalances of one life of a consumer, share or streams group: one for each epoch. Its end is known only
// where the broker logs its members' states (3.9, later at DEBUG) or another source shows it. `topics`: names by topic
// id.
void writeEpochEvents(std::span<const LogEntry> entries, const ObservedGroup& observed,
                      const std::map<std::string, std::string>& topics, LogEventWriter& writer);

}  // namespace brokerscope
