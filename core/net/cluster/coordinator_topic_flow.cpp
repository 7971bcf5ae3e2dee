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

CoordinatorTopicFlow::CoordinatorTopicFlow(Context context, CoordinatorLookUp lookUp)
    : m_context(std::move(context)), m_lookUp(std::move(lookUp)), m_broker(m_context.home) {}

bool CoordinatorTopicFlow::isOfGroup() const {
    return m_lookUp.coordinator == m_context.registry.overlays().coordinator(RouteTarget::GroupCoordinator);
}

FlowStep CoordinatorTopicFlow::prepared(const PreparedResult& result) {
    if (!result) {
        return failed(result.error().error);
    }
    m_versions = *result;
    return ask();
}

FlowStep CoordinatorTopicFlow::ask() {
    const SchemaRegistry& registry = m_context.registry;
    const std::int16_t describe = isOfGroup() ? api_key::kDescribeGroups : api_key::kDescribeTransactions;
    const std::int16_t apiKey = m_hasMetadata ? describe : api_key::kMetadata;
    const std::int16_t unnegotiated = m_hasMetadata ? std::int16_t{0} : kUnnegotiatedMetadata;
    const std::int16_t version =
        m_versions != nullptr ? ownRequestVersion(registry, m_versions.get(), apiKey, m_context.choice) : unnegotiated;
    if (version < 0) {
        return failed(failure(MessageId::NoCommonVersion, {registry.api(apiKey)->name, ""}).value());
    }
    auto body = m_hasMetadata
                    ? newRequestBody(registry, apiKey, version, m_context.choice)
                    : topicMetadataBody(registry, version, m_context.choice, {m_lookUp.coordinator->internalTopic});
    if (!body) {
        return failed(body.error());
    }
    if (m_hasMetadata) {
        setField(body->root, isOfGroup() ? "Groups" : "TransactionalIds", arrayOfTexts(m_lookUp.keys));
    }
    return flow_step::Ask{m_broker, apiKey, version, std::move(*body)};
}

FlowStep CoordinatorTopicFlow::failed(const Error& error) {
    if (m_hasMetadata) {
        return nextBroker();
    }
    m_outcome = tl::unexpected(error);
    return flow_step::Done{};
}

FlowStep CoordinatorTopicFlow::answered(const AnsweredResult& result) {
    if (fallBack(m_context.registry, m_versions.get(), m_context.choice, result)) {
        return ask();
    }
    if (const auto problem = failureOf(result)) {
        return failed(problem->error);
    }
    const NodeRef body = bodyOf(responseTree(m_context.registry, **result, m_context.choice, m_context.limits));
    if (!m_hasMetadata) {
        return metadataReceived(body);
    }
    const std::vector<NodeRef> entries = elementsField(body, isOfGroup() ? "groups" : "transactionStates");
    const auto isOfCoordinator = [](const NodeRef& entry) {
        return std::ranges::count(kOfCoordinator, integerField(entry, "errorCode", 0)) > 0;
    };
    const auto isDenied = [](const NodeRef& entry) {
        const std::int64_t code = integerField(entry, "errorCode", 0);
        return code == error_code::kGroupAuthorizationFailed || code == kTransactionalIdDenied;
    };
    const bool isHarmless = std::ranges::any_of(entries, isOfCoordinator) ||
                            std::cmp_greater_equal(std::ranges::count_if(entries, isDenied), m_lookUp.keys.size());
    return isHarmless ? FlowStep(flow_step::Done{}) : nextBroker();
}

FlowStep CoordinatorTopicFlow::metadataReceived(const NodeRef& body) {
    ClusterSnapshot snapshot = snapshotFromMetadata(body);
    const TopicInfo* topic = snapshot.topic(m_lookUp.coordinator->internalTopic);
    if (topic != nullptr && !topic->partitions.empty()) {
        return flow_step::Done{};
    }
    m_hasMetadata = true;
    m_isHidden = topic != nullptr && topic->errorCode == error_code::kTopicAuthorizationFailed;
    const bool isShare =
        m_lookUp.coordinator == m_context.registry.overlays().coordinator(RouteTarget::ShareCoordinator);
    if (!isShare && !m_lookUp.keys.empty()) {
        m_unasked = std::move(snapshot.brokers);
    }
    return nextBroker();
}

std::vector<std::shared_ptr<CoordinatorTopicFlow>> CoordinatorTopicFlow::brokerFlows() const {
    std::vector<std::shared_ptr<CoordinatorTopicFlow>> flows;
    for (const BrokerInfo& broker : m_unasked) {
        CoordinatorTopicFlow& flow = *flows.emplace_back(std::make_shared<CoordinatorTopicFlow>(m_context, m_lookUp));
        flow.m_hasMetadata = true;
        flow.m_isHidden = m_isHidden;
        flow.m_broker = broker.endpoint;
    }
    return flows;
}

FlowStep CoordinatorTopicFlow::nextBroker() {
    if (m_unasked.empty() || !m_asksBrokers) {
        m_outcome = tl::unexpected(
            lookUpRefused(m_lookUp.coordinator->internalTopic, m_context.isReadOnly, m_lookUp.api, m_isHidden));
        return flow_step::Done{};
    }
    m_broker = m_unasked.back().endpoint;
    m_unasked.pop_back();
    return flow_step::Prepare{m_broker};
}

}  // namespace brokerscope
