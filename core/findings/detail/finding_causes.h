#pragma once

#include "core/findings/finding.h"

namespace brokerscope {

// Links each finding with the one of its group that explains it, by "explains" in the catalog, and orders them: errors
// first, and effects after the others of their severity. An effect gets no advice of its own. What a log states is
// left out where the exchanges show all of it.
void linkCauses(std::vector<Finding>& findings);

}  // namespace brokerscope
