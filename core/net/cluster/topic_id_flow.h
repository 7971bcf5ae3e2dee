#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/request_flow.h"

namespace brokerscope {

// Asks the context's `home` which ids some topics have now. It creates no topic.
class TopicIdFlow : public RequestFlow {
public:
    TopicIdFlow(FlowContext context, std::vector<std::string> topics)
        : RequestFlow(std::move(context)), m_topics(std::move(topics)) {}

    // After Done. A topic that does not exist, or may not be described, has the zero id. The list is empty if the
    // listener serves no Metadata. Errors: why there is no response.
    const Result<std::vector<TopicInfo>>& outcome() const { return m_outcome; }

private:
    void begin() override;

    std::vector<std::string> m_topics;
    Result<std::vector<TopicInfo>> m_outcome;
};

}  // namespace brokerscope
