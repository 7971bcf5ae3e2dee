#pragma once

#include "core/workbench/workbench.h"
#include "ui/models/base/field_texts.h"

#include <functional>

namespace brokerscope {

// Asks the cluster what a request would change, and calls `report` with a sentence: the old and new offsets of a
// commit, or the members that a join takes partitions from. It is not called for other requests, or after `context` is
// gone. The look-up changes nothing. GUI thread.
void findChangeEffect(Workbench& workbench, const std::shared_ptr<const ValueTree>& request, const EntityNames& names,
                      QObject* context, const std::function<void(const QString&)>& report);

}  // namespace brokerscope
