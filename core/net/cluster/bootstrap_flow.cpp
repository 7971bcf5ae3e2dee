#include "core/net/cluster/bootstrap_flow.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/net/sasl_login.h"
#include "core/schema/definitions/api_keys.h"
#include "core/security/security_error.h"
#include "core/security/security_settings.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// Where ApiVersions was not asked: known to every broker since Kafka 2.4.
constexpr std::int16_t kBlindMetadataVersion = 9;
constexpr int kEndpointTypeSince = 1;
constexpr std::int64_t kControllerEndpoints = 2;
constexpr int kFencedBrokersSince = 2;

}  // namespace

BootstrapFlow::BootstrapFlow(const SchemaRegistry& registry, SchemaChoice choice, const Limits& limits,
                             std::vector<Endpoint> addresses, const SecuritySettings* security)
    : m_registry(registry)
    , m_choice(std::move(choice))
    , m_limits(limits)
    , m_addresses(std::move(addresses))
    , m_mayProbeSasl(security == nullptr || (!security->sasl && !security->skipsLogin))
    , m_usesTls(security != nullptr && security->tls)
    , m_outcome(tl::unexpected(bootstrapFailure({}))) {}

FlowStep BootstrapFlow::start() {
    if (m_addresses.empty()) {
        return flow_step::Done{};
    }
    return flow_step::Prepare{m_addresses[m_at]};
}

FlowStep BootstrapFlow::next(const TransportError& error) {
    m_isConnecting = true;
    m_failures.push_back({m_addresses[m_at], error});
    m_outcome = tl::unexpected(bootstrapFailure(m_failures));
    if (++m_at >= m_addresses.size()) {
        return flow_step::Done{};
    }
    return flow_step::Prepare{m_addresses[m_at]};
}

// Only while connecting: Metadata of a large cluster takes long at every address.
bool BootstrapFlow::hasAlternative() const {
    return m_isConnecting && m_at + 1 < m_addresses.size() && m_at + m_postponed < m_addresses.size();
}

FlowStep BootstrapFlow::stalled() {
    const auto at = m_addresses.begin() + static_cast<std::ptrdiff_t>(m_at);
    std::rotate(at, at + 1, m_addresses.end());
    ++m_postponed;
    return flow_step::Prepare{m_addresses[m_at]};
}

FlowStep BootstrapFlow::prepared(const PreparedResult& result) {
    if (!result) {
        return next(result.error());
    }
    m_isConnecting = false;
    m_versions = *result;
    const bool isController = m_versions != nullptr && m_versions->api(api_key::kMetadata) == nullptr &&
                              m_versions->api(api_key::kDescribeCluster) != nullptr;
    return isController ? askDescribeCluster(Stage::Controllers) : askMetadata();
}

FlowStep BootstrapFlow::askMetadata() {
    m_stage = Stage::Metadata;
    std::int16_t version = kBlindMetadataVersion;
    if (m_versions != nullptr && m_versions->api(api_key::kMetadata) != nullptr) {
        version = ownRequestVersion(m_registry, m_versions.get(), api_key::kMetadata, m_choice);
    }
    if (version < 0) {
        return next({{MessageId::NoCommonVersion, {"Metadata", ""}, std::nullopt, {}}, std::nullopt});
    }
    auto body = newRequestBody(m_registry, api_key::kMetadata, version, m_choice);
    if (!body) {
        return next({body.error(), std::nullopt});
    }
    if (version >= kMetadataNullIsAllSince) {
        setField(body->root, "Topics", DraftNull{});
    }
    return flow_step::Ask{m_addresses[m_at], api_key::kMetadata, version, std::move(*body)};
}

FlowStep BootstrapFlow::askDescribeCluster(Stage stage) {
    m_stage = stage;
    const std::int16_t version = apiUsability(m_registry, *m_versions, api_key::kDescribeCluster, m_choice).highest;
    auto body = newRequestBody(m_registry, api_key::kDescribeCluster, version, m_choice);
    if (!body) {
        return next({body.error(), std::nullopt});
    }
    if (stage == Stage::Controllers && version >= kEndpointTypeSince) {
        setField(body->root, "EndpointType", kControllerEndpoints);
    }
    if (stage == Stage::FencedBrokers) {
        setField(body->root, "IncludeFencedBrokers", std::int64_t{1});
    }
    return flow_step::Ask{m_addresses[m_at], api_key::kDescribeCluster, version, std::move(*body)};
}

FlowStep BootstrapFlow::answered(const AnsweredResult& result) {
    if (m_stage == Stage::Metadata && fallBack(m_registry, m_versions.get(), m_choice, result)) {
        return askMetadata();
    }
    // A list that a limit has cut would be taken for the whole one.
    const auto answer = result ? responseTree(m_registry, **result, m_choice, m_limits) : nullptr;
    const auto failed = result ? failureOf(**result, answer.get()) : std::optional(result.error());
    if (m_stage == Stage::FencedBrokers) {
        if (!failed) {
            addFenced(bodyOf(answer));
        }
        return flow_step::Done{};
    }
    if (m_stage == Stage::SaslProbe) {
        return next(failed ? m_closed : afterSaslProbe(bodyOf(answer)));
    }
    if (failed) {
        return failed->error.id == MessageId::ConnectionClosed ? probeSasl(*failed) : next(*failed);
    }
    if (const auto refused = refusalOf(**result)) {
        return next(*refused);
    }
    const bool isOfControllers = m_stage == Stage::Controllers;
    m_outcome =
        Found{isOfControllers ? snapshotFromDescribeCluster(bodyOf(answer)) : snapshotFromMetadata(bodyOf(answer)),
              m_versions, m_failures};
    m_outcome->snapshot.fromController = isOfControllers;
    m_outcome->snapshot.answeredBy = m_addresses[m_at];
    m_outcome->snapshot.wallMs = (*result)->times.wallMs;
    return isOfControllers ? FlowStep(flow_step::Done{}) : afterMetadata();
}

// ApiVersions is the same on listeners with and without SASL. A handshake tells them apart: only the first lists
// mechanisms. It goes over a new connection, since the broker has closed the other.
FlowStep BootstrapFlow::probeSasl(const TransportError& closed) {
    const std::int16_t version = m_mayProbeSasl && m_versions != nullptr
                                     ? apiUsability(m_registry, *m_versions, api_key::kSaslHandshake, m_choice).highest
                                     : std::int16_t{-1};
    auto body = newRequestBody(m_registry, api_key::kSaslHandshake, version, m_choice);
    if (version < 0 || !body) {
        return next(closed);
    }
    m_stage = Stage::SaslProbe;
    m_closed = closed;
    setField(body->root, "Mechanism", DraftText{"PLAIN"});
    return flow_step::Ask{m_addresses[m_at], api_key::kSaslHandshake, version, std::move(*body)};
}

TransportError BootstrapFlow::afterSaslProbe(const NodeRef& body) const {
    const std::vector<std::string> offered = offeredMechanisms(body);
    if (offered.empty()) {
        return m_closed;
    }
    return {securityError(MessageId::SaslRequired,
                          m_addresses[m_at].toString() + " closed the connection: this listener requires SASL",
                          fmt::format("Set security.protocol={}, and sasl.mechanism to one of: {}.",
                                      m_usesTls ? "SASL_SSL" : "SASL_PLAINTEXT", fmt::join(offered, ", ")))
                .value(),
            std::nullopt};
}

FlowStep BootstrapFlow::afterMetadata() {
    const bool tellsFenced =
        m_versions != nullptr &&
        apiUsability(m_registry, *m_versions, api_key::kDescribeCluster, m_choice).highest >= kFencedBrokersSince;
    return tellsFenced ? askDescribeCluster(Stage::FencedBrokers) : FlowStep(flow_step::Done{});
}

void BootstrapFlow::addFenced(const NodeRef& body) {
    const ClusterSnapshot described = snapshotFromDescribeCluster(body);
    std::vector<BrokerInfo>& brokers = m_outcome->snapshot.brokers;
    for (const BrokerInfo& broker : described.brokers) {
        if (broker.fenced && m_outcome->snapshot.broker(broker.id) == nullptr) {
            brokers.push_back(broker);
        }
    }
    std::sort(brokers.begin(), brokers.end(), [](const BrokerInfo& a, const BrokerInfo& b) { return a.id < b.id; });
}

}  // namespace brokerscope
