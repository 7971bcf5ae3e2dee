#pragma once

#include "core/workbench/client/cluster_client.h"
#include "core/workbench/comparison/state_questions.h"

namespace brokerscope {

// Reads the responses to the questions into `state`, one question after the other. Whatever fails is recorded in
// `state` as unanswered. Blocks; any thread but the network's.
void readStateQuestions(const ClusterClient& client, const SchemaRegistry& registry,
                        const std::vector<StateQuestion>& questions, ToldState& state);

}  // namespace brokerscope
