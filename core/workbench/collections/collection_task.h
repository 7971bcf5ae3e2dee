#pragma once

#include "core/workbench/collections/collection_run.h"

#include <QFuture>

#include <memory>

namespace brokerscope {

// Runs a collection on a thread of the global pool; the outcomes come one by one, as CollectionRun gives them, and
// refer to the collection. QFuture::cancel() stops the run: what was not sent yet is told no more. The workbench must
// outlive the work: until the pool has been waited for. `options.isCancelled` stops it too, and the outcomes of
// the request in flight and of the skipped ones still come.
QFuture<CollectedOutcome> runCollection(Workbench& workbench, std::shared_ptr<const Collection> collection,
                                        PlanContext context, CollectionRunOptions options);

}  // namespace brokerscope
