#include "core/cluster/detail/coordinator_topic_check.h"

#include <utility>

namespace brokerscope {

void checkCoordinatorTopic(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
                           const std::shared_ptr<CoordinatorTopicFlow>& flow,
                           std::function<void(const Result<void>&)> done) {
    struct Tally {
        std::size_t waiting = 0;
        std::function<void(const Result<void>&)> done;  // empty: it has been called
    };
    flow->leaveBrokersUnasked();
    runFlow(pool, registry, settings, flow, [&pool, &registry, settings, flow, done = std::move(done)] {
        const auto flows = flow->brokerFlows();
        if (flows.empty()) {
            done(flow->outcome());
            return;
        }
        const auto tally = std::make_shared<Tally>(Tally{flows.size(), done});
        for (const auto& ofBroker : flows) {
            runFlow(pool, registry, settings, ofBroker, [tally, ofBroker] {
                if ((--tally->waiting == 0 || ofBroker->outcome()) && tally->done) {
                    std::exchange(tally->done, nullptr)(ofBroker->outcome());
                }
            });
        }
    });
}

}  // namespace brokerscope
