#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/storage/history/offset_removal.h"

#include <functional>
#include <memory>

namespace brokerscope {

class Workbench;

// For AnswerOptions::retention. At its first call it asks the brokers that hold __consumer_offsets, and blocks. It
// gives nothing if one of them does not report the settings, or if they differ. Borrows the workbench.
std::function<std::optional<OffsetsRetention>()> offsetsRetentionReader(Workbench& workbench,
                                                                        std::shared_ptr<const ClusterSnapshot> cluster,
                                                                        const CancelToken& cancel = {});

}  // namespace brokerscope
