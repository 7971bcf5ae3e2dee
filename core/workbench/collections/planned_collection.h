#pragma once

#include "core/requests/collections/chain_run.h"
#include "core/workbench/preview/write_gate.h"

namespace brokerscope {

// Errors: an invalid target or header.
Result<SendRequest> sendRequestOf(const RequestPlan& plan, const PlanContext& context);

// The requests that a run would send, with their paths as origins. Those with errors are left out. The files are
// planned at the first call, in its thread; the registry of `context` must outlive it.
PlannedRequests plannedCollection(std::shared_ptr<const Collection> collection, const VariableScope& variables,
                                  const PlanContext& context);

}  // namespace brokerscope
