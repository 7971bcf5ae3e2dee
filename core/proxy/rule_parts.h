#pragma once

#include "core/proxy/fault_rule.h"

#include <vector>

namespace brokerscope {

// A client may get the partitions that a rule changes in separate responses. If each action changes a part of a
// response that two keys select, such as a topic's partition, this gives one rule for each such part, with the text of
// the whole. Otherwise it gives the rule itself.
std::vector<FaultRule> ruleParts(const FaultRule& rule);

}  // namespace brokerscope
