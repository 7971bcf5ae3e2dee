#include "core/net/cluster/topic_id_flow.h"

#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {

void TopicIdFlow::begin() {
    const auto body = [this](std::int16_t version) {
        return topicMetadataBody(m_context.registry, version, m_context.choice, m_topics);
    };
    const auto take = [this](const Exchange& exchange) {
        m_outcome = snapshotFromMetadata(responseBody(exchange)).topics;
    };
    const auto fail = [this](const TransportError& error, bool isOfBody) {
        if (!isOfBody) {
            m_outcome = std::unexpected(error.error);
        }
    };
    request({.broker = m_context.home, .apiKey = api_key::kMetadata, .body = body, .take = take, .fail = fail});
}

}  // namespace brokerscope
