#pragma once

#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/observed_group.h"

namespace brokerscope {

// Leaves one Join and one Departure entry for each membership, and turns the other lines about it into Context. The
// coordinator gives the time, and the member's own line the reason, unless the coordinator had removed it before. A
// PollTimeout entry remains only if it led to no departure. The entries are of one group, and stay in order of time.
void mergeDepartures(std::span<LogEntry> entries, const ObservedGroup& observed);

}  // namespace brokerscope
