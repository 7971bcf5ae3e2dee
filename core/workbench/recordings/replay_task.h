#pragma once

#include "core/workbench/recordings/exchange_export.h"
#include "core/workbench/recordings/recording_replay.h"

#include <QFuture>

#include <optional>
#include <vector>

namespace brokerscope {

// What comes of a replay, piece by piece: first what would change the cluster, then each request.
struct ReplayPiece {
    std::vector<ReplayChange> changes;     // of the first piece
    std::optional<ReplayOutcome> outcome;  // of the others
    std::optional<Error> failure;          // why nothing was replayed
};

// Sends exchanges that were recorded, or watched, to the workbench's cluster, as RecordingReplay does, on a thread of
// the global pool. Where some of them would change the cluster and the options do not allow it, they are told and
// nothing is sent. `what.keepsSecrets` should be set: else requests with secrets are not sent. QFuture::cancel() ends
// it; so does `options.isCancelled`, after which the outcome of the request in flight still comes. The workbench must
// outlive the work.
QFuture<ReplayPiece> replayExchanges(Workbench& workbench, ExchangeExport what, ReplayOptions options);
// What that would send, for a review: each call gives RecordingReplay::nextPlanned(), and may block. The workbench
// and the registry must outlive it.
std::function<std::optional<PlannedRequest>()> plannedReplay(Workbench& workbench, ExchangeExport what,
                                                             ReplayOptions options);

}  // namespace brokerscope
