#pragma once

#include "core/investigation/findings/finding.h"

#include <set>

namespace brokerscope {

// Keeps the findings about those groups, their causes, and what the source could not show.
void keepFindingsOfGroups(std::vector<Finding>& findings, const std::set<std::string>& groups);

// The exchanges of a cluster are in no file, so their numbers lead nowhere without its store.
void dropClusterExchanges(Finding& finding);

}  // namespace brokerscope
