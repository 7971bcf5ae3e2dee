#include "core/net/identity_check.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_frame.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int16_t kMetadataClusterIdSince = 2;
// Every implementation gets this one right, and it has no top-level error in place of the cluster id.
constexpr std::int16_t kPlainMetadataVersion = 4;
constexpr std::int16_t kDescribeControllersVersion = 1;
constexpr std::int64_t kControllerEndpointType = 2;
constexpr std::int16_t kApiVersionsWithIds = 5;
constexpr std::int16_t kRebootstrapRequired = 129;
constexpr std::size_t kMaxCandidates = 100;

IdentityCheck::Step checkRequest(const SchemaRegistry& registry, const ConnectionSettings& settings,
                                 std::int16_t apiKey, std::int16_t version,
                                 const std::function<void(DraftStruct&)>& fill) {
    return registry.request(apiKey, version, settings.schemas).and_then([&](const auto& layout) {
        ValueDraft body = ValueDraft::fromDefaults(layout->spec);
        fill(body.root);
        return makeRequestFrame(registry, {apiKey, version, settings.clientId, nullptr, &body}, settings.schemas)
            .transform([](const RequestFrame& frame) { return frame.bytes; });
    });
}

}  // namespace

IdentityCheck::IdentityCheck(const SchemaRegistry& registry, ConnectionSettings settings,
                             std::shared_ptr<const BrokerVersions> versions)
    : m_registry(registry), m_settings(std::move(settings)), m_versions(std::move(versions)) {}

bool IdentityCheck::canVerifyBroker(const SchemaRegistry& registry, const BrokerVersions* versions,
                                    const SchemaChoice& choice) {
    return versions != nullptr &&
           apiUsability(registry, *versions, api_key::kApiVersions, choice).highest >= kApiVersionsWithIds;
}

IdentityCheck::Step IdentityCheck::start() {
    const auto metadata = [this](std::int16_t version) {
        return checkRequest(m_registry, m_settings, api_key::kMetadata, version,
                            [](DraftStruct& body) { setField(body, "Topics", std::make_unique<DraftArray>()); });
    };
    if (m_versions == nullptr || m_versions->apis.empty()) {
        return metadata(kPlainMetadataVersion);
    }
    const ApiUsability api = apiUsability(m_registry, *m_versions, api_key::kMetadata, m_settings.schemas);
    if (api.highest >= kMetadataClusterIdSince) {
        return metadata(std::clamp(kPlainMetadataVersion, api.usable.min, api.highest));
    }
    if (apiUsability(m_registry, *m_versions, api_key::kDescribeCluster, m_settings.schemas)
            .usable.contains(kDescribeControllersVersion)) {
        return checkRequest(m_registry, m_settings, api_key::kDescribeCluster, kDescribeControllersVersion,
                            [](DraftStruct& body) { setField(body, "EndpointType", kControllerEndpointType); });
    }
    return nullptr;
}

IdentityCheck::Step IdentityCheck::take(const Exchange& exchange) {
    return m_candidates.empty() ? takeCluster(exchange) : takeBroker(exchange);
}

IdentityCheck::Step IdentityCheck::takeCluster(const Exchange& exchange) {
    const auto tree = responseTree(m_registry, exchange, m_settings.schemas, m_settings.limits);
    if (const auto failed = failureOf(exchange, tree.get())) {
        return std::unexpected(failed->error);
    }
    const ClusterSnapshot found = exchange.apiKey == api_key::kMetadata ? snapshotFromMetadata(bodyOf(tree))
                                                                        : snapshotFromDescribeCluster(bodyOf(tree));
    ClusterIdentity& identity = *m_settings.identity;
    if (!identity.clusterId()) {
        identity.learn(found, m_settings.broker);
        return nullptr;
    }
    if (identity.isOtherCluster(found.clusterId)) {
        return std::unexpected(identity.clusterMismatch(m_settings.broker, found.clusterId));
    }
    const bool isShared = std::ranges::count(found.brokers, m_settings.broker, &BrokerInfo::endpoint) > 1;
    // A bootstrap server may be any broker.
    const bool isNamed = m_settings.brokerId >= 0 || identity.isBootstrap(m_settings.broker);
    const std::int32_t expected = isNamed ? m_settings.brokerId : soleBrokerAt(found.brokers, m_settings.broker);
    const bool isOnlyBroker = found.brokers.size() == 1 && found.brokers.front().id == expected;
    if (expected < 0 || isShared || isOnlyBroker || found.clusterId.empty() ||
        !canVerifyBroker(m_registry, m_versions.get(), m_settings.schemas)) {
        return nullptr;
    }
    m_candidates = {expected};
    for (const BrokerInfo& broker : found.brokers) {
        if (broker.id != expected && m_candidates.size() < kMaxCandidates) {
            m_candidates.push_back(broker.id);
        }
    }
    return proposeBroker();
}

IdentityCheck::Step IdentityCheck::proposeBroker() const {
    return checkRequest(m_registry, m_settings, api_key::kApiVersions, kApiVersionsWithIds, [this](DraftStruct& body) {
        setField(body, "ClientSoftwareName", DraftText{m_settings.softwareName});
        setField(body, "ClientSoftwareVersion", DraftText{m_settings.softwareVersion});
        setField(body, "ClusterId", DraftText{m_settings.identity->clusterId().value_or("")});
        setField(body, "NodeId", std::int64_t{m_candidates[m_proposed]});
    });
}

IdentityCheck::Step IdentityCheck::takeBroker(const Exchange& exchange) {
    const bool isRejected = !exchange.failure &&
                            std::ranges::count(exchange.errors.findings, kRebootstrapRequired, &ErrorFinding::code) > 0;
    if (!isRejected && m_proposed == 0) {
        return exchange.failure ? Step(std::unexpected(exchange.failure->error)) : nullptr;
    }
    if (isRejected && ++m_proposed < m_candidates.size()) {
        return proposeBroker();
    }
    const bool isAccepted = !failureOf(exchange) && exchange.errors.isEmpty();
    return std::unexpected(m_settings.identity->brokerMismatch(
        m_settings.broker, m_candidates.front(), isAccepted ? std::optional(m_candidates[m_proposed]) : std::nullopt));
}

}  // namespace brokerscope
