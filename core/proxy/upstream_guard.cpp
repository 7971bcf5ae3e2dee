#include "core/proxy/upstream_guard.h"

#include "core/codec/decoder.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_frame.h"
#include "core/exchange/sasl_token.h"
#include "core/net/cluster/flow_driver.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

namespace brokerscope {
namespace {

constexpr std::int16_t kFirstMetadataWithClusterId = 2;
constexpr std::int16_t kTransactionalIdAuthorizationFailed = 53;

bool precedesLogin(std::int16_t apiKey) {
    return apiKey == api_key::kApiVersions || apiKey == api_key::kSaslHandshake || apiKey == kSaslAuthenticateKey;
}

}  // namespace

UpstreamGuard::UpstreamGuard(ProxyPolicy& policy, ProxyMachine& machine, UpstreamChannel& channel,
                             const ClusterSettings& cluster, ConnectionSettings settings, QObject* parent)
    : QObject(parent)
    , m_policy(policy)
    , m_machine(machine)
    , m_channel(channel)
    , m_cluster(cluster)
    , m_settings(std::move(settings)) {}

bool UpstreamGuard::admitsNext(StreamTime now) {
    const ProxiedExchange* next = m_machine.nextForBroker(now);
    if (next == nullptr || m_failure) {
        return false;
    }
    if (m_lookUp != nullptr) {
        return m_isLookUpDone && settleLookUp(next->forwarded);
    }
    // Bytes without an exchange are no frame, and may hold any request.
    const FrameFacts request = next->exchange.request != nullptr ? frameFacts(*next->forwarded) : FrameFacts();
    if (next->exchange.saslMechanism || precedesLogin(request.apiKey.value_or(-1))) {
        m_hasClientLogin = m_hasClientLogin || request.apiKey != api_key::kApiVersions;
        return true;
    }
    const bool isUnverified = needsIdentity(request);
    auto lookUp = m_policy.options().readOnly ? lookUpOf(next->forwarded) : std::nullopt;
    if (!isUnverified && !lookUp) {
        return true;
    }
    if (m_machine.awaitsBroker() || !readVersions()) {
        return false;
    }
    if (isUnverified) {
        continueIdentity(m_check.emplace(m_policy.registry(), m_settings, m_versions).start());
    } else {
        beginLookUp(std::move(*lookUp));
    }
    return false;
}

// The cluster id usually comes with the first Metadata response. Some responses have addresses without it.
bool UpstreamGuard::needsIdentity(const FrameFacts& request) const {
    if (m_isVerified || m_settings.identity == nullptr) {
        return false;
    }
    if (const auto id = m_settings.identity->clusterId()) {
        return !id->empty();
    }
    return m_settings.identity->isBootstrap(m_settings.broker) && !m_settings.identity->lacksMetadata() &&
           (request.apiKey == api_key::kFindCoordinator || request.apiKey == api_key::kDescribeCluster ||
            (request.apiKey == api_key::kMetadata && request.apiVersion < kFirstMetadataWithClusterId));
}

// False: they were requested.
bool UpstreamGuard::readVersions() {
    const SchemaRegistry& registry = m_policy.registry();
    const std::optional<Exchange>& exchange = m_machine.negotiation() ? m_machine.negotiation() : m_ownNegotiation;
    if (!exchange) {
        const auto frame =
            makeRequestFrame(registry, {api_key::kApiVersions, 0, m_settings.clientId}, m_settings.schemas);
        if (frame) {
            m_channel.request(frame->bytes, currentTime(), [this](const Exchange& own) { m_ownNegotiation = own; });
        }
        return !frame;
    }
    const auto response = responseTree(registry, *exchange, m_settings.schemas, m_settings.limits);
    if (response != nullptr && !response->hasErrors()) {
        auto versions =
            std::make_shared<BrokerVersions>(versionsFromAnswer(bodyOf(response), exchange->apiVersion.value_or(0)));
        versions->fallbacks = m_cluster.fallbacks;
        m_versions = std::move(versions);
    }
    // Brokers attribute a connection to the software of its last ApiVersions request.
    const NodeRef request = bodyOf(requestTree(registry, *exchange, m_settings.schemas, m_settings.limits));
    m_settings.softwareName = textField(request, "clientSoftwareName").value_or("unknown");
    m_settings.softwareVersion = textField(request, "clientSoftwareVersion").value_or("unknown");
    return true;
}

void UpstreamGuard::continueIdentity(const IdentityCheck::Step& step) {
    if (step && *step != nullptr) {
        m_channel.request(*step, currentTime(),
                          [this](const Exchange& exchange) { continueIdentity(m_check->take(exchange)); });
        return;
    }
    if (step) {
        m_isVerified = true;
        m_settings.identity->noteReached(m_settings.broker);
    } else {
        m_failure = step.error();
    }
    Q_EMIT progressed();
}

std::optional<CoordinatorLookUp> UpstreamGuard::lookUpOf(const FrameBytes& request) const {
    const int apiKey = frameFacts(*request).apiKey.value_or(-1);
    if (!mayLookUpCoordinator(apiKey)) {
        return std::nullopt;
    }
    const auto tree = decodeRequestFrame(m_policy.registry(), request, m_settings.schemas, m_settings.limits);
    return lookUpBy(m_policy.registry(), apiKey, bodyOf(tree));
}

void UpstreamGuard::beginLookUp(CoordinatorLookUp lookUp) {
    m_isLookUpDone = false;
    m_lookUpSteps.clear();
    m_lookUp = std::make_shared<CoordinatorTopicFlow>(
        FlowContext{m_policy.registry(), m_settings.schemas, m_settings.limits, m_settings.broker}, std::move(lookUp),
        true);
    if (m_hasClientLogin) {
        continueLookUp(m_lookUp->start(currentTime().steadyNs));
        return;
    }
    // With the proxy's own credentials the other brokers can be asked too.
    auto* const pool = new ConnectionPool(m_policy.registry(), m_cluster, std::make_shared<ExchangeStore>(), this);
    runFlow(*pool, m_lookUp, [this, pool] {
        pool->deleteLater();
        m_isLookUpDone = true;
        Q_EMIT progressed();
    });
}

// Every step goes to this connection's broker, one at a time: what it confirms holds, and the rest is refused.
void UpstreamGuard::continueLookUp(FlowSteps steps) {
    std::ranges::move(steps, std::back_inserter(m_lookUpSteps));
    const FlowStep step = std::move(m_lookUpSteps.back());
    m_lookUpSteps.pop_back();
    if (const auto* prepare = std::get_if<flow_step::Prepare>(&step)) {
        continueLookUp(m_lookUp->prepared(prepare->broker, m_versions, currentTime().steadyNs));
    } else if (const auto* ask = std::get_if<flow_step::Ask>(&step)) {
        const auto frame =
            makeRequestFrame(m_policy.registry(), {ask->apiKey, ask->version, m_settings.clientId, nullptr, &ask->body},
                             m_settings.schemas);
        if (!frame) {
            m_failure = frame.error();
            return;
        }
        m_channel.request(frame->bytes, currentTime(), [this, id = ask->id](const Exchange& exchange) {
            continueLookUp(m_lookUp->answered(id, std::make_shared<const Exchange>(exchange), currentTime().steadyNs));
        });
    } else {
        m_isLookUpDone = true;
        Q_EMIT progressed();
    }
}

// Clients give up on an authorization error, and retry where the check itself failed.
bool UpstreamGuard::settleLookUp(const FrameBytes& request) {
    const Result<void> outcome = std::exchange(m_lookUp, nullptr)->outcome();
    if (outcome) {
        return true;
    }
    const bool isOfTransaction = lookUpOf(request)->coordinator ==
                                 m_policy.registry().overlays().coordinator(RouteTarget::TransactionCoordinator);
    const std::int16_t denied =
        isOfTransaction ? kTransactionalIdAuthorizationFailed : error_code::kGroupAuthorizationFailed;
    m_machine.refuseNext(outcome.error().id == MessageId::ReadOnlyRefused ? denied
                                                                          : error_code::kCoordinatorNotAvailable,
                         outcome.error().text());
    Q_EMIT progressed();
    return false;
}

}  // namespace brokerscope
