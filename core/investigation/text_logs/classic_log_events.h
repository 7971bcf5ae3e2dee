#pragma once

#include "core/investigation/text_logs/log_event_writer.h"

namespace brokerscope {

// Writes the rebalances of one life of a classic group. A broker's lines drive each generation that they show, and
// clients add reasons, partitions and their own waits to it. Clients' lines drive the other generations.
void writeClassicEvents(std::span<LogEntry> entries, const ObservedGroup& observed, LogEventWriter& writer);

}  // namespace brokerscope
