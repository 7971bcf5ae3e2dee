#pragma once

#include "core/investigation/events/investigation_event.h"

namespace brokerscope {

// Whether its episodes are events of the cluster.
bool isClusterFinding(const Finding& finding);

// One event for each episode of the findings about brokers, and one for each other time at which several coordinators
// moved, which is all that the records of __consumer_offsets show of an orderly restart. Each spans the events of
// groups that it caused. Any thread.
ConcludedEvents concludeClusterEvents(std::span<const SharedFinding> findings,
                                      const std::map<std::string, std::shared_ptr<const ConcludedEvents>>& ofGroups);

}  // namespace brokerscope
