#pragma once

#include "core/workbench/client/cluster_client.h"
#include "ui/models/base/pool_work.h"

namespace brokerscope {

// For the reads that fill lists and columns on their own.
inline ClusterClient backgroundClient(Workbench& workbench) {
    return ClusterClient(workbench, {.retryPeriod = kBriefRetryPeriod, .isBackground = true});
}

// When a read of one item has ended, runs `convert` with its result on the pool, and calls `take` as whenDone() does.
// GUI thread. `convert` may outlive `context`, so it must own what it uses.
template <typename Value, typename Convert, typename Take>
void whenRead(const PendingRead<Value>& read, QObject* context, Convert convert, Take take) {
    whenDone(read.future, context, [=](const Result<ReadParts>&) {
        whenDone(onPool([read, convert] { return convert(read.waitForOne()); }), context, take);
    });
}

}  // namespace brokerscope
