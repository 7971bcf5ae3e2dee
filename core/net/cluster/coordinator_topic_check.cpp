#include "core/net/cluster/coordinator_topic_check.h"

#include <utility>

namespace brokerscope {
namespace {

// Reports the first outcome that has a value, or else the last.
struct BrokerOutcomes {
    std::size_t waiting = 0;
    std::function<void(const Result<void>&)> done;  // empty: it has been called

    void add(const Result<void>& outcome) {
        --waiting;
        if (done && (outcome || waiting == 0)) {
            std::exchange(done, nullptr)(outcome);
        }
    }
};

}  // namespace

void checkCoordinatorTopic(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
                           const std::shared_ptr<CoordinatorTopicFlow>& flow,
                           std::function<void(const Result<void>&)> done) {
    flow->leaveBrokersUnasked();
    runFlow(pool, registry, settings, flow, [&pool, &registry, settings, flow, done = std::move(done)] {
        const auto flows = flow->brokerFlows();
        if (flows.empty()) {
            done(flow->outcome());
            return;
        }
        const auto outcomes = std::make_shared<BrokerOutcomes>(BrokerOutcomes{flows.size(), done});
        for (const auto& ofBroker : flows) {
            runFlow(pool, registry, settings, ofBroker, [outcomes, ofBroker] { outcomes->add(ofBroker->outcome()); });
        }
    });
}

}  // namespace brokerscope
