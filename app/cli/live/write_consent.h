#pragma once

#include "app/cli/live/live_cluster.h"
#include "core/workbench/preview/write_gate.h"

namespace brokerscope {

struct WriteConsent {
    int status = kDone;                // 2: invalid or refused, which has been reported
    std::vector<WritePreview> writes;  // that may be sent
};

PreviewSource previewSourceOf(LiveCluster& cluster);  // which is connected, and is borrowed

// Passes requests through the gate. A command calls it twice. With a null `cluster`, before it connects, it refuses
// what is invalid, and writes in read-only mode or without a way to consent. Then it asks on a terminal, with the
// previews, or with --yes warns of a destination in another cluster.
WriteConsent consentToWrites(const CommandContext& context, LiveCluster* cluster, const PlannedRequests& requests);

// The same for --dry-run: validates, and once connected prints the previews. Returns the exit status.
int printDryRun(const CommandContext& context, LiveCluster* cluster, const PlannedRequests& requests, bool isJson);

}  // namespace brokerscope
