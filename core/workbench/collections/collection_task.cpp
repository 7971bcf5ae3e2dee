#include "core/workbench/collections/collection_task.h"

#include "core/workbench/files/file_task.h"

namespace brokerscope {

QFuture<CollectedOutcome> runCollection(Workbench& workbench, std::shared_ptr<const Collection> collection,
                                        PlanContext context, CollectionRunOptions options) {
    return startFileTask<CollectedOutcome>([&workbench, collection = std::move(collection),
                                            context = std::move(context),
                                            options = std::move(options)](QPromise<CollectedOutcome>& promise) mutable {
        options.isCancelled = [&promise, isStopped = options.isCancelled] {
            return promise.isCanceled() || (isStopped && isStopped());
        };
        options.mayCleanUp = [&promise, isAllowed = options.mayCleanUp] {
            return !promise.isCanceled() && isAllowed();
        };
        CollectionRun run(workbench, *collection, std::move(context), std::move(options));
        while (auto outcome = run.next()) {
            promise.addResult(std::move(*outcome));
        }
    });
}

}  // namespace brokerscope
