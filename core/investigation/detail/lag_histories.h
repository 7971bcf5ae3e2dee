#pragma once

#include "core/investigation/detail/investigation_snapshot.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

GroupLag lagOf(const TimedOffsets& round, const SchemaRegistry& registry);

// Keeps the latest 20,000 of each group.
void addLag(std::map<std::string, LagHistory>& histories, const GroupLag& lag);

}  // namespace brokerscope
