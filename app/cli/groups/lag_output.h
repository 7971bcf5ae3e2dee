#pragma once

#include "core/base/diagnostic.h"
#include "core/groups/lag/lag_status.h"
#include "core/value/json_object.h"

namespace brokerscope {

// How `groups describe` and `groups watch --report` print the verdicts on partitions.

// `notes` has a last cell for each partition, or is empty. Below the table stand the reasons of the verdicts.
std::string lagTable(const std::vector<PartitionLag>& partitions, const LagStatus* status, bool isShare,
                     const std::vector<std::string>& notes = {}, bool hasColours = false);
Severity severityOfLag(LagState state);
void addVerdictJson(JsonObject& object, const PartitionVerdict& verdict);
// {"time","lag","ageMs","verdict","partitions":[…]}, or with "problem" in place of the last three.
std::string lagJson(const GroupLag& lag);
// "ageMs" and "verdict" of a whole group; `status` may be null.
void addTotalLagJson(JsonObject& object, const GroupLag& lag);
void addGroupVerdictJson(JsonObject& object, const LagStatus* status);
// "-" below 0.
std::string durationCell(std::int64_t ms);

}  // namespace brokerscope
