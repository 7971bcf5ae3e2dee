#include "core/workbench/recordings/replay_task.h"

#include "core/base/files/byte_source.h"
#include "core/workbench/files/file_task.h"
#include "core/workbench/preview/write_gate.h"

namespace brokerscope {
namespace {

// Adds the recorded topic names to `options`.
Result<RecordingSelection> selectForReplay(const ExchangeExport& what, ReplayOptions& options) {
    for (const auto& exchange : what.exchanges) {
        if (exchange->topicNames != nullptr) {
            options.topicNames.insert(exchange->topicNames);
        }
    }
    RecordingSelection::Options selecting;
    selecting.capture.messageLimits = what.limits;
    selecting.withInternal = false;
    selecting.keepsSecrets = true;  // they are sent, and not shown
    return RecordingSelection::read(*what.registry,
                                    std::make_shared<const MemoryByteSource>(recordingOf(what, options.isCancelled)),
                                    std::move(selecting));
}

void replay(QPromise<ReplayPiece>& promise, Workbench& workbench, const ExchangeExport& what, ReplayOptions options) {
    options.isCancelled = [&promise, isStopped = options.isCancelled] {
        return promise.isCanceled() || (isStopped && isStopped());
    };
    const auto selection = selectForReplay(what, options);
    if (!selection) {
        promise.addResult(ReplayPiece{{}, std::nullopt, selection.error()});
        return;
    }
    if (options.isCancelled()) {
        return;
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

std::function<std::optional<PlannedRequest>()> plannedReplay(Workbench& workbench, ExchangeExport what,
                                                             ReplayOptions options) {
    return [&workbench, what = std::move(what), options = std::move(options),
            selection = std::shared_ptr<Result<RecordingSelection>>(),
            replay = std::shared_ptr<RecordingReplay>()]() mutable -> std::optional<PlannedRequest> {
        if (selection == nullptr) {
            selection = std::make_shared<Result<RecordingSelection>>(selectForReplay(what, options));
        }
        if (replay == nullptr && selection->has_value()) {
            replay = std::make_shared<RecordingReplay>(workbench, **selection, *what.registry, options);
        }
        auto planned = replay != nullptr ? replay->nextPlanned() : std::nullopt;
        if (planned) {
            planned->origin.label = "request " + std::to_string(planned->origin.frame.value_or(0));  // of the selection
        }
        return planned;
    };
}

}  // namespace brokerscope
