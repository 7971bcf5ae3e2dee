#include "core/net/cluster/bootstrap_flow.h"

#include "core/exchange/brokers/cluster_identity.h"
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
// A broker may serve what it forgets to advertise. One that ignores the request should not cost the whole timeout.
constexpr std::int64_t kUnadvertisedTimeoutMs = 2'000;
constexpr int kEndpointTypeSince = 1;
constexpr std::int64_t kControllerEndpoints = 2;
constexpr int kFencedBrokersSince = 2;

}  // namespace

BootstrapFlow::BootstrapFlow(const SchemaRegistry& registry, SchemaChoice choice, const Limits& limits,
                             std::vector<Endpoint> addresses, const SecuritySettings* security)
    : RequestFlow({registry, std::move(choice), limits, {}})
    , m_addresses(std::move(addresses))
    , m_mayProbeSasl(security == nullptr || (!security->sasl && !security->skipsLogin))
    , m_usesTls(security != nullptr && security->tls)
    , m_outcome(std::unexpected(bootstrapFailure({}))) {}

void BootstrapFlow::begin() {
    if (m_at < m_addresses.size()) {
        m_isConnecting = true;
        prepare(m_addresses[m_at], std::bind_front(&BootstrapFlow::connected, this));
        watchForStall([this] { stalled(); });
    }
}

void BootstrapFlow::next(const TransportError& error) {
    m_failures.push_back({m_addresses[m_at++], error});
    m_outcome = std::unexpected(bootstrapFailure(m_failures));
    begin();
}

// Only while connecting: Metadata of a large cluster takes long at every address.
void BootstrapFlow::stalled() {
    if (m_isConnecting && m_at + 1 < m_addresses.size() && m_at + m_postponed < m_addresses.size()) {
        const auto at = m_addresses.begin() + static_cast<std::ptrdiff_t>(m_at);
        std::rotate(at, at + 1, m_addresses.end());
        ++m_postponed;
        abandon();
        begin();
    }
}

void BootstrapFlow::connected(const PreparedResult& result) {
    if (!result) {
        return next(result.error());
    }
    m_isConnecting = false;
    m_versions = *result;
    const bool isController = m_versions != nullptr && m_versions->api(api_key::kMetadata) == nullptr &&
                              m_versions->api(api_key::kDescribeCluster) != nullptr;
    return isController ? askDescribeCluster(true) : askMetadata();
}

std::int16_t BootstrapFlow::highestVersion(std::int16_t apiKey) const {
    return m_versions != nullptr ? apiUsability(m_context.registry, *m_versions, apiKey, m_context.choice).highest
                                 : std::int16_t{-1};
}

void BootstrapFlow::send(std::int16_t apiKey, std::int16_t version, ValueDraft body,
                         std::function<void(const AnsweredResult&)> take) {
    flow_step::Ask request{.broker = m_addresses[m_at], .apiKey = apiKey, .version = version, .body = std::move(body)};
    if (apiKey == api_key::kMetadata && omitsMetadata()) {
        request.timeoutMs = kUnadvertisedTimeoutMs;
    }
    ask(std::move(request), std::move(take));
}

bool BootstrapFlow::omitsMetadata() const {
    return m_versions != nullptr && !m_versions->apis.empty() && m_versions->api(api_key::kMetadata) == nullptr;
}

void BootstrapFlow::noteMetadataFailure(const AnsweredResult& result) {
    // A list that only our own limits have cut counts too.
    const bool hasVersions = m_versions != nullptr && (m_versions->errorCode == 0 || m_versions->failure);
    if (m_metadataFailure || !hasVersions) {
        return;
    }
    const auto body = wholeBody(result);
    const std::optional<TransportError> failed = body ? refusalOf(**result) : body.error();
    if (!failed) {
        return;
    }
    m_metadataFailure = {m_addresses[m_at], m_versions, failed->error, result.value_or(nullptr), m_failures};
    if (omitsMetadata() && m_versions->api(api_key::kDescribeCluster) == nullptr) {
        const std::string message = m_addresses[m_at].toString() + " does not advertise Metadata in ApiVersions";
        m_metadataFailure->error = failure(MessageId::Other, {message}).error();
    }
}

std::optional<MetadataFailure> BootstrapFlow::metadataFailure() const {
    if (m_outcome || isSecurityError(m_outcome.error().error.id) || isMismatch(m_outcome.error().error)) {
        return std::nullopt;
    }
    return m_metadataFailure;
}

void BootstrapFlow::askMetadata() {
    std::int16_t version = kBlindMetadataVersion;
    if (m_versions != nullptr && m_versions->api(api_key::kMetadata) != nullptr) {
        version = ownRequestVersion(m_context.registry, m_versions.get(), api_key::kMetadata, m_context.choice);
    }
    if (version < 0) {
        const TransportError error{{MessageId::NoCommonVersion, {"Metadata", ""}, std::nullopt, {}}, std::nullopt};
        noteMetadataFailure(std::unexpected(error));
        return next(error);
    }
    auto body = newRequestBody(m_context.registry, api_key::kMetadata, version, m_context.choice);
    if (!body) {
        return next({body.error(), std::nullopt});
    }
    if (version >= kMetadataNullIsAllSince) {
        setField(body->root, "Topics", DraftNull{});
    }
    send(api_key::kMetadata, version, std::move(*body), [this](const AnsweredResult& result) {
        const bool isRepeated = fallBack(m_context.registry, m_versions.get(), m_context.choice, result);
        if (!isRepeated) {
            return clusterAnswered(false, result);
        }
        noteMetadataFailure(result);
        askMetadata();
    });
}

// Of the controllers, or else of the fenced brokers.
void BootstrapFlow::askDescribeCluster(bool isOfControllers) {
    const std::int16_t version = highestVersion(api_key::kDescribeCluster);
    auto body = newRequestBody(m_context.registry, api_key::kDescribeCluster, version, m_context.choice);
    if (!body) {
        return next({body.error(), std::nullopt});
    }
    if (!isOfControllers) {
        setField(body->root, "IncludeFencedBrokers", std::int64_t{1});
    } else if (version >= kEndpointTypeSince) {
        setField(body->root, "EndpointType", kControllerEndpoints);
    }
    send(api_key::kDescribeCluster, version, std::move(*body), [this, isOfControllers](const AnsweredResult& result) {
        return isOfControllers ? clusterAnswered(true, result) : fencedAnswered(result);
    });
}

// A list that a limit has cut would be taken for the whole one.
std::expected<NodeRef, TransportError> BootstrapFlow::wholeBody(const AnsweredResult& result) const {
    if (!result) {
        return std::unexpected(result.error());
    }
    const auto answer = responseTree(m_context.registry, **result, m_context.choice, m_context.limits);
    if (const auto failed = failureOf(**result, answer.get())) {
        return std::unexpected(*failed);
    }
    return bodyOf(answer);
}

void BootstrapFlow::clusterAnswered(bool isOfControllers, const AnsweredResult& result) {
    const auto body = wholeBody(result);
    if (!body) {
        noteMetadataFailure(result);
        return body.error().error.id == MessageId::ConnectionClosed ? probeSasl(body.error()) : next(body.error());
    }
    if (const auto refused = refusalOf(**result)) {
        noteMetadataFailure(result);
        return next(*refused);
    }
    m_outcome = Found{isOfControllers ? snapshotFromDescribeCluster(*body) : snapshotFromMetadata(*body), m_versions,
                      m_failures};
    m_outcome->snapshot.fromController = isOfControllers;
    m_outcome->snapshot.answeredBy = m_addresses[m_at];
    m_outcome->snapshot.wallMs = (*result)->times.wallMs;
    if (!isOfControllers && highestVersion(api_key::kDescribeCluster) >= kFencedBrokersSince) {
        askDescribeCluster(false);
    }
}

// ApiVersions is the same on listeners with and without SASL. A handshake tells them apart: only the first lists
// mechanisms. It goes over a new connection, since the broker has closed the other.
void BootstrapFlow::probeSasl(const TransportError& closed) {
    const std::int16_t version = highestVersion(api_key::kSaslHandshake);
    auto body = newRequestBody(m_context.registry, api_key::kSaslHandshake, version, m_context.choice);
    if (!m_mayProbeSasl || version < 0 || !body) {
        return next(closed);
    }
    setField(body->root, "Mechanism", DraftText{"PLAIN"});
    send(api_key::kSaslHandshake, version, std::move(*body),
         [this, closed](const AnsweredResult& result) { next(afterSaslProbe(closed, result)); });
}

TransportError BootstrapFlow::afterSaslProbe(const TransportError& closed, const AnsweredResult& result) const {
    const auto body = wholeBody(result);
    const std::vector<std::string> offered = body ? offeredMechanisms(*body) : std::vector<std::string>();
    if (offered.empty()) {
        return closed;
    }
    return {securityError(MessageId::SaslRequired,
                          m_addresses[m_at].toString() + " closed the connection: this listener requires SASL",
                          fmt::format("Set security.protocol={}, and sasl.mechanism to one of: {}.",
                                      m_usesTls ? "SASL_SSL" : "SASL_PLAINTEXT", fmt::join(offered, ", ")))
                .error(),
            std::nullopt};
}

void BootstrapFlow::fencedAnswered(const AnsweredResult& result) {
    const auto body = wholeBody(result);
    const ClusterSnapshot described = body ? snapshotFromDescribeCluster(*body) : ClusterSnapshot();
    std::vector<BrokerInfo>& brokers = m_outcome->snapshot.brokers;
    for (const BrokerInfo& broker : described.brokers) {
        if (broker.fenced && m_outcome->snapshot.broker(broker.id) == nullptr) {
            brokers.push_back(broker);
        }
    }
    std::sort(brokers.begin(), brokers.end(), [](const BrokerInfo& a, const BrokerInfo& b) { return a.id < b.id; });
}

}  // namespace brokerscope
