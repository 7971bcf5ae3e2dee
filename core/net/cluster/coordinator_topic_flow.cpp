#include "core/net/cluster/coordinator_topic_flow.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/net/cluster/group_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

// Without ApiVersions: the oldest that cannot create a topic, which every broker since 0.11 serves.
constexpr std::int16_t kUnnegotiatedMetadata = kMetadataNoCreationSince;
constexpr std::int16_t kTransactionalIdDenied = 53;
constexpr std::array<std::int64_t, 4> kOfCoordinator{
    0, error_code::kCoordinatorLoadInProgress, error_code::kGroupIdNotFound, error_code::kTransactionalIdNotFound};

}  // namespace

bool CoordinatorTopicFlow::isOf(RouteTarget coordinator) const {
    return m_lookUp.coordinator == m_context.registry.overlays().coordinator(coordinator);
}

void CoordinatorTopicFlow::begin() {
    const auto body = [this](std::int16_t version) -> Result<ValueDraft> {
        if (version < 0) {
            return failure(MessageId::NoCommonVersion, {"Metadata", ""});
        }
        return topicMetadataBody(m_context.registry, version, m_context.choice, {m_lookUp.coordinator->internalTopic});
    };
    request({.broker = m_context.home,
             .apiKey = api_key::kMetadata,
             .body = body,
             .take = std::bind_front(&CoordinatorTopicFlow::metadataReceived, this),
             .fail = [this](const TransportError& error, bool) { m_outcome = std::unexpected(error.error); },
             .unnegotiatedVersion = kUnnegotiatedMetadata});
}

void CoordinatorTopicFlow::metadataReceived(const Exchange& exchange) {
    const std::string& name = m_lookUp.coordinator->internalTopic;
    const ClusterSnapshot snapshot = snapshotFromMetadata(responseBody(exchange));
    const TopicInfo* topic = snapshot.topic(name);
    if (topic != nullptr && !topic->partitions.empty()) {
        return;
    }
    const bool isHidden = topic != nullptr && topic->errorCode == error_code::kTopicAuthorizationFailed;
    m_outcome = std::unexpected(lookUpRefused(name, m_isReadOnly, m_lookUp.api, isHidden));
    if (!isOf(RouteTarget::ShareCoordinator) && !m_lookUp.keys.empty()) {
        for (const BrokerInfo& broker : snapshot.brokers) {
            describeKeys(broker.endpoint);
        }
    }
}

void CoordinatorTopicFlow::describeKeys(const Endpoint& broker) {
    const bool isOfGroup = isOf(RouteTarget::GroupCoordinator);
    const std::int16_t apiKey = isOfGroup ? api_key::kDescribeGroups : api_key::kDescribeTransactions;
    const auto body = [this, isOfGroup, apiKey](std::int16_t version) {
        auto draft = newRequestBody(m_context.registry, apiKey, version, m_context.choice);
        if (draft) {
            setField(draft->root, isOfGroup ? "Groups" : "TransactionalIds", arrayOfTexts(m_lookUp.keys));
        }
        return draft;
    };
    request({.broker = broker,
             .apiKey = apiKey,
             .body = body,
             .take = std::bind_front(&CoordinatorTopicFlow::keysDescribed, this),
             .fail = [](const TransportError&, bool) {},
             .unnegotiatedVersion = 0});
}

void CoordinatorTopicFlow::keysDescribed(const Exchange& exchange) {
    const std::vector<NodeRef> entries =
        elementsField(responseBody(exchange), isOf(RouteTarget::GroupCoordinator) ? "groups" : "transactionStates");
    const auto isOfCoordinator = [](const NodeRef& entry) {
        return std::ranges::count(kOfCoordinator, integerField(entry, "errorCode", 0)) > 0;
    };
    const auto isDenied = [](const NodeRef& entry) {
        const std::int64_t code = integerField(entry, "errorCode", 0);
        return code == error_code::kGroupAuthorizationFailed || code == kTransactionalIdDenied;
    };
    if (std::ranges::any_of(entries, isOfCoordinator) ||
        std::cmp_greater_equal(std::ranges::count_if(entries, isDenied), m_lookUp.keys.size())) {
        m_outcome = {};
        abandon();
    }
}

}  // namespace brokerscope
