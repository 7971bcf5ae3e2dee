#pragma once

#include "core/investigation/events/investigation_event.h"

namespace brokerscope {

// The events of one group. `findings` are those that have it as their subject, and each is in at least one event. The
// last of `lags` is its latest reading, or a gap. Any thread.
ConcludedEvents concludeGroupEvents(const TimelineSnapshot& timeline, const LagHistory& lags,
                                    std::span<const SharedFinding> findings);

}  // namespace brokerscope
