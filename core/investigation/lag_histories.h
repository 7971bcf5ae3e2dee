#pragma once

#include "core/investigation/investigation_snapshot.h"

namespace brokerscope {

// Keeps the latest 20,000 of each group, and sets GroupLag::beforeGap.
void addLag(std::map<std::string, LagHistory>& histories, const GroupLag& lag);
// Adds and returns those that are older than its first.
std::vector<GroupLag> addPastLags(LagHistory& history, std::vector<GroupLag> past);

}  // namespace brokerscope
