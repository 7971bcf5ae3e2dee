#pragma once

#include "core/base/diagnostic.h"
#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/value/draft/value_draft.h"

namespace brokerscope {

// Where the version sends a topic's id and the body gives only its name, sets the id. Returns a warning for each name
// that the cluster does not have; `cluster` may be null.
std::vector<Diagnostic> fillTopicIds(DraftStruct& body, int version, const ClusterSnapshot* cluster);

}  // namespace brokerscope
