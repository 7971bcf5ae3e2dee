#include "core/net/cluster/lookup_flow.h"

#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/net/cluster/auto_target.h"
#include "core/net/cluster/coordinator_topic.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/net/cluster/group_requests.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>

namespace brokerscope {
namespace {

constexpr std::int64_t kRetryNs = 100'000'000;
constexpr int kTopicIdSince = 12;  // a null name with an id is accepted

// The overlays' word for a target; Any for those that are no coordinators.
RouteTarget routeOf(TargetKind kind) {
    switch (kind) {
        case TargetKind::GroupCoordinator:
            return RouteTarget::GroupCoordinator;
        case TargetKind::TransactionCoordinator:
            return RouteTarget::TransactionCoordinator;
        case TargetKind::ShareCoordinator:
            return RouteTarget::ShareCoordinator;
        default:
            return RouteTarget::Any;
    }
}

// A partition that was named by its topic's id, by the name that the metadata has for it.
RequestTarget withTopicName(RequestTarget target, const ClusterSnapshot& snapshot) {
    const TopicInfo* topic = routedTopic(snapshot, target.topic);
    if (topic != nullptr && !topic->name.empty()) {
        target.topic = topic->name;
    }
    return target;
}

}  // namespace

LookupFlow::LookupFlow(FlowContext context, Options options, RequestTarget target)
    : RequestFlow(std::move(context))
    , m_options(std::move(options))
    , m_target(std::move(target))
    , m_outcome(std::unexpected(
          TransportError{{MessageId::NoBroker, {m_target.describe()}, std::nullopt, {}}, std::nullopt})) {}

const CoordinatorFacts* LookupFlow::coordinator() const {
    return m_context.registry.overlays().coordinator(routeOf(m_target.kind));
}

std::optional<CoordinatorLookUp> LookupFlow::coordinatorLookUp() const {
    return coordinator() != nullptr ? std::optional(CoordinatorLookUp{coordinator(), {m_target.key}}) : std::nullopt;
}

void LookupFlow::begin() {
    const ClusterSnapshot* snapshot = m_options.snapshot.get();
    switch (m_target.kind) {
        case TargetKind::Auto:
        case TargetKind::Any:
            return foundAt(m_context.home, {});
        case TargetKind::Address:
            return foundAt(m_target.address, {});
        case TargetKind::Broker: {
            // It may have joined the cluster since the snapshot was taken.
            const bool isMissing = snapshot != nullptr && snapshot->broker(m_target.brokerId) == nullptr;
            return isMissing ? askMetadata() : brokerWithId(m_target.brokerId, {});
        }
        case TargetKind::Controller: {
            const std::int32_t id = snapshot != nullptr ? snapshot->controllerId : -1;
            return brokerWithId(id, "controller is broker " + std::to_string(id));
        }
        case TargetKind::PartitionLeader:
            return leader();
        default:
            return coordinator() != nullptr ? askCoordinator() : askMetadata();
    }
}

void LookupFlow::found(Endpoint endpoint, std::int32_t brokerId, std::string sentence) {
    m_outcome = ResolvedTarget{std::move(endpoint), brokerId, std::move(sentence)};
}

void LookupFlow::foundAt(const Endpoint& endpoint, std::string sentence) {
    const BrokerInfo* broker = m_options.snapshot != nullptr ? m_options.snapshot->brokerAt(endpoint) : nullptr;
    found(endpoint, broker != nullptr ? broker->id : kBootstrapNode, std::move(sentence));
}

void LookupFlow::unknown(const std::string& why) {
    const std::string target =
        (m_options.snapshot != nullptr ? withTopicName(m_target, *m_options.snapshot) : m_target).describe();
    if (m_options.mayFallBack) {
        return foundAt(m_context.home, target + " is unknown (" + why + "): any broker");
    }
    m_outcome = std::unexpected(
        TransportError{{MessageId::NoBroker, {target + " (" + why + ')'}, std::nullopt, {}}, std::nullopt});
}

void LookupFlow::failed(const TransportError& error, bool isOfBody) {
    if (isOfBody) {
        return unknown(error.error.text());
    }
    m_outcome = std::unexpected(error);
}

void LookupFlow::brokerWithId(std::int32_t id, std::string sentence) {
    const BrokerInfo* broker = m_options.snapshot != nullptr ? m_options.snapshot->broker(id) : nullptr;
    return broker != nullptr ? found(broker->endpoint, broker->id, std::move(sentence)) : unknown(whyNoBroker());
}

// With the ids that there are: one of them may have been meant.
std::string LookupFlow::whyNoBroker() const {
    const ClusterSnapshot* snapshot = m_options.snapshot.get();
    if (snapshot == nullptr || snapshot->brokers.empty()) {
        return "no such broker in the metadata";
    }
    std::vector<std::int32_t> ids;
    std::ranges::transform(snapshot->brokers, std::back_inserter(ids), &BrokerInfo::id);
    return fmt::format("the metadata lists {}", fmt::join(ids, ", "));
}

const PartitionInfo* LookupFlow::partition(const ClusterSnapshot& snapshot) const {
    const TopicInfo* topic = routedTopic(snapshot, m_target.topic);
    if (topic == nullptr) {
        return nullptr;
    }
    const auto known = std::find_if(topic->partitions.begin(), topic->partitions.end(),
                                    [this](const PartitionInfo& p) { return p.index == m_target.partition; });
    return known != topic->partitions.end() && known->leader >= 0 ? &*known : nullptr;
}

void LookupFlow::leader() {
    const PartitionInfo* known = m_options.snapshot != nullptr ? partition(*m_options.snapshot) : nullptr;
    // Brokers fail with an exception when they are asked for it.
    if (Uuid::fromString(m_target.topic) == Uuid()) {
        return unknown("the topic id is zero");
    }
    if (known == nullptr) {
        return askMetadata();
    }
    return brokerWithId(known->leader, withTopicName(m_target, *m_options.snapshot).describe() + " is broker " +
                                           std::to_string(known->leader));
}

void LookupFlow::askCoordinator() {
    const auto body = [this](std::int16_t version) -> Result<ValueDraft> {
        if (version < 0) {
            return failure(MessageId::Other, {"FindCoordinator is not supported by the broker"});
        }
        return findCoordinatorBody(m_context.registry, version, m_context.choice, coordinator()->keyType,
                                   {m_target.key});
    };
    request({.broker = m_context.home,
             .apiKey = api_key::kFindCoordinator,
             .body = body,
             .take = std::bind_front(&LookupFlow::coordinatorAnswered, this),
             .fail = std::bind_front(&LookupFlow::failed, this)});
}

void LookupFlow::askMetadata() {
    request({.broker = m_context.home,
             .apiKey = api_key::kMetadata,
             .body = std::bind_front(&LookupFlow::metadataBody, this),
             .take = std::bind_front(&LookupFlow::metadataAnswered, this),
             .fail = std::bind_front(&LookupFlow::failed, this)});
}

Result<ValueDraft> LookupFlow::metadataBody(std::int16_t version) const {
    const auto id = Uuid::fromString(m_target.topic);
    if (version < 0) {
        return failure(MessageId::Other, {"Metadata is not supported by the broker"});
    }
    if (id && version < kTopicIdSince) {
        return failure(MessageId::Other,
                       {fmt::format("lookup by topic id requires Metadata v{}+; the highest available is v{}",
                                    kTopicIdSince, version)});
    }
    const auto topics = m_target.kind == TargetKind::Broker ? std::vector<std::string>() : std::vector{m_target.topic};
    auto body = topicMetadataBody(m_context.registry, version, m_context.choice, topics);
    if (body && id) {
        DraftStruct topic = newElement(body->root, "Topics");
        setField(topic, "TopicId", *id);
        setField(topic, "Name", DraftNull{});
        setField(body->root, "Topics", arrayOfOne(std::move(topic)));
    }
    return body;
}

void LookupFlow::coordinatorAnswered(const Exchange& exchange) {
    const auto told = foundCoordinators(m_context.registry, exchange, m_context.choice, m_context.limits);
    if (told.empty()) {
        return unknown("FindCoordinator on " + exchange.broker.toString() + " returned no coordinator");
    }
    const FoundCoordinator& answer = told.front();
    if (isCoordinatorTrouble(answer.errorCode) && !m_options.isLate()) {
        return pause(kRetryNs, [this] { askCoordinator(); });
    }
    if (answer.errorCode != 0) {
        return unknown("FindCoordinator returned " + m_context.registry.errorName(answer.errorCode));
    }
    const BrokerInfo* known = m_options.snapshot != nullptr ? m_options.snapshot->broker(answer.brokerId) : nullptr;
    return found(known != nullptr ? known->endpoint : answer.endpoint, answer.brokerId,
                 m_target.describe() + " is broker " + std::to_string(answer.brokerId));
}

void LookupFlow::metadataAnswered(const Exchange& exchange) {
    const ClusterSnapshot snapshot = snapshotFromMetadata(responseBody(exchange));
    if (m_target.kind == TargetKind::Broker) {
        m_options.snapshot = std::make_shared<const ClusterSnapshot>(snapshot);
        return brokerWithId(m_target.brokerId, {});
    }
    const PartitionInfo* known = partition(snapshot);
    const BrokerInfo* broker = known != nullptr ? snapshot.broker(known->leader) : nullptr;
    if (broker == nullptr) {
        return unknown("no leader in the metadata");
    }
    return found(broker->endpoint, broker->id,
                 withTopicName(m_target, snapshot).describe() + " is broker " + std::to_string(broker->id));
}

}  // namespace brokerscope
