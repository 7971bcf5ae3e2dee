#pragma once

#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/tabs/request_tab.h"

namespace brokerscope {

// Gives the tab of a request file the responses of a run, or else a placeholder with the reason. `second` may be null.
void addRunOutcome(RequestTab& tab, const CollectedOutcome& outcome, const SecondOutcome* second,
                   bool hasUnsavedChanges);

}  // namespace brokerscope
