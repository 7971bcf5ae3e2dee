#pragma once

#include "core/base/limits.h"
#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/flow.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

// Asks one broker which ids some topics have now. It creates no topic.
class TopicIdFlow : public Flow {
public:
    struct Context {
        const SchemaRegistry& registry;
        SchemaChoice choice;
        Limits limits;
        Endpoint broker;
    };

    TopicIdFlow(Context context, std::vector<std::string> topics)
        : m_context(std::move(context)), m_topics(std::move(topics)) {}

    FlowStep start() override { return flow_step::Prepare{m_context.broker}; }
    FlowStep prepared(const PreparedResult& result) override;
    FlowStep answered(const AnsweredResult& result) override;
    FlowStep waited() override { return flow_step::Done{}; }

    // After Done. A topic that does not exist, or may not be described, has the zero id. The list is empty if the
    // listener serves no Metadata. Errors: why there is no response.
    const Result<std::vector<TopicInfo>>& outcome() const { return m_outcome; }

private:
    FlowStep failed(const Error& error);

    Context m_context;
    std::vector<std::string> m_topics;
    std::shared_ptr<const BrokerVersions> m_versions;
    Result<std::vector<TopicInfo>> m_outcome;
};

}  // namespace brokerscope
