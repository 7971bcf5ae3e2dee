#pragma once

#include "core/base/cancel_token.h"
#include "core/workbench/groups/reset_plan.h"
#include "core/workbench/workbench.h"

namespace brokerscope {

// Commits the plan's offsets, and then deletes those that it removes, without checking the group. A coordinator that is
// loading or has moved is retried for `retryTimeout`. After `cancel` nothing more is sent, and a request in
// flight gets kWriteGracePeriod. Blocks the calling thread, which must not be the network thread.
ResetOutcome writeReset(Workbench& workbench, const SchemaRegistry& registry, const ResetPlan& plan,
                        std::chrono::milliseconds retryTimeout, const CancelToken& cancel);

}  // namespace brokerscope
