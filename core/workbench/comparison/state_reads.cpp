#include "core/workbench/comparison/state_reads.h"

#include <set>

namespace brokerscope {
namespace {

// After a change of leader, several responses make up the result.
void readProducersQuestion(const ClusterClient& client, const StateQuestion& question, ToldState& state) {
    std::vector<PartitionKey> partitions;
    for (const auto& [topic, partition] : question.partitions) {
        partitions.push_back({topic, partition});
    }
    std::set<const ValueTree*> taken;
    bool hasFailed = false;
    for (const ReadResult<NodeRef>& response : client.producers(partitions).wait()) {
        if (response && taken.insert(&response->tree()).second) {
            question.take(*response, state);
        } else if (!response && !std::exchange(hasFailed, true)) {
            state.unanswered(question.about + ": " + response.error().error.text());
        }
    }
}

}  // namespace

void readStateQuestions(const ClusterClient& client, const SchemaRegistry& registry,
                        const std::vector<StateQuestion>& questions, ToldState& state) {
    for (const StateQuestion& question : questions) {
        if (!question.partitions.empty()) {
            readProducersQuestion(client, question, state);
        } else if (const auto sent = client.composed(question.request).waitForOne()) {
            takeAnswer(registry, question, *sent, state);
        } else if (sent.error().sent != nullptr) {
            takeAnswer(registry, question, *sent.error().sent, state);
        } else {
            takeAnswer(registry, question, std::unexpected(sent.error().error), state);
        }
    }
}

}  // namespace brokerscope
