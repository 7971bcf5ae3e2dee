#pragma once

#include "ui/workspace/page_controller.h"

namespace brokerscope {

// One for each Page, in their order.
std::vector<std::unique_ptr<PageController>> makePageControllers(PageContext& context);

}  // namespace brokerscope
