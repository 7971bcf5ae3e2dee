#include "core/net/cluster/topic_id_flow.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/brokers/own_versions.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {

FlowStep TopicIdFlow::failed(const Error& error) {
    m_outcome = tl::unexpected(error);
    return flow_step::Done{};
}

FlowStep TopicIdFlow::prepared(const PreparedResult& result) {
    if (!result) {
        return failed(result.error().error);
    }
    m_versions = *result;
    const std::int16_t version =
        ownRequestVersion(m_context.registry, m_versions.get(), api_key::kMetadata, m_context.choice);
    if (version < 0) {
        return flow_step::Done{};
    }
    auto body = topicMetadataBody(m_context.registry, version, m_context.choice, m_topics);
    if (!body) {
        return failed(body.error());
    }
    return flow_step::Ask{m_context.broker, api_key::kMetadata, version, std::move(*body)};
}

FlowStep TopicIdFlow::answered(const AnsweredResult& result) {
    if (fallBack(m_context.registry, m_versions.get(), m_context.choice, result)) {
        return prepared(m_versions);
    }
    if (const auto problem = failureOf(result)) {
        return failed(problem->error);
    }
    const auto response = responseTree(m_context.registry, **result, m_context.choice, m_context.limits);
    m_outcome = snapshotFromMetadata(bodyOf(response)).topics;
    return flow_step::Done{};
}

}  // namespace brokerscope
