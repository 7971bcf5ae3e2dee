#pragma once

#include "core/investigation/saved_view.h"

namespace brokerscope {

// Those of a view of any version, with what the earlier versions did not store or did not conclude.
std::vector<Finding> savedFindings(const SavedView& view);

}  // namespace brokerscope
