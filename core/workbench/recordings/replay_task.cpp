#include "core/workbench/recordings/replay_task.h"

#include "core/base/byte_source.h"
#include "core/workbench/tasks/file_task.h"

namespace brokerscope {
namespace {

void replay(QPromise<ReplayPiece>& promise, Workbench& workbench, const ExchangeExport& what, ReplayOptions options) {
    RecordingSelection::Options selecting;
    selecting.capture.messageLimits = what.limits;
    selecting.withInternal = false;
    selecting.keepsSecrets = true;  // they are sent, and not shown
    options.isCancelled = [&promise, isStopped = options.isCancelled] {
        return promise.isCanceled() || (isStopped && isStopped());
    };
    const auto selection = RecordingSelection::read(
        *what.registry, std::make_shared<const MemoryByteSource>(recordingOf(what, options.isCancelled)),
        std::move(selecting));
    if (!selection) {
        promise.addResult(ReplayPiece{{}, std::nullopt, selection.error()});
        return;
    }
    if (options.isCancelled()) {
        return;
    }
    for (const auto& exchange : what.exchanges) {
        if (exchange->topicNames != nullptr) {
            options.topicNames.insert(exchange->topicNames);
        }
    }
    const bool mayChange = options.mayChange;
    RecordingReplay replay(workbench, *selection, *what.registry, std::move(options));
    const std::vector<ReplayChange> changes = replay.changes();
    promise.addResult(ReplayPiece{changes, std::nullopt, std::nullopt});
    if (!changes.empty() && !mayChange) {
        return;
    }
    while (auto outcome = replay.next()) {
        promise.addResult(ReplayPiece{{}, std::move(*outcome), std::nullopt});
    }
}

}  // namespace

QFuture<ReplayPiece> replayExchanges(Workbench& workbench, ExchangeExport what, ReplayOptions options) {
    return startFileTask<ReplayPiece>(
        [&workbench, what = std::move(what), options = std::move(options)](QPromise<ReplayPiece>& promise) {
            replay(promise, workbench, what, options);
        });
}

}  // namespace brokerscope
