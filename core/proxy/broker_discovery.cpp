#include "core/proxy/broker_discovery.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/transient_failure.h"

#include "core/net/login/connection_security.h"
#include "core/security/security_error.h"

#include <QTimer>

#include <algorithm>

namespace brokerscope {

namespace {

constexpr std::chrono::milliseconds kMaxRetryPause{1000};
constexpr std::chrono::milliseconds kMaxRefreshPause{30'000};

bool lacksReplicaBroker(const ClusterSnapshot& snapshot) {
    const auto isMissing = [&](std::int32_t id) { return snapshot.broker(id) == nullptr; };
    for (const TopicInfo& topic : snapshot.topics) {
        for (const PartitionInfo& partition : topic.partitions) {
            if (std::ranges::any_of(partition.replicas, isMissing)) {
                return true;
            }
        }
    }
    return snapshot.brokers.empty();
}

constexpr ExchangeStoreLimits kDiscoveryExchanges{8, 65'536};

bool advertisesNoMetadata(const std::shared_ptr<const Exchange>& exchange) {
    const auto apis = elementsField(bodyOf(responseTree(SchemaRegistry::embedded(), *exchange, {}, {})), "apiKeys");
    const auto isMetadata = [](const NodeRef& api) { return integerField(api, "apiKey", -1) == api_key::kMetadata; };
    return exchange->errors.isEmpty() && !apis.empty() && std::ranges::none_of(apis, isMetadata);
}

}  // namespace

BrokerDiscovery::BrokerDiscovery(const ProxySettings& settings, std::function<void(const Result<ClusterView>&)> report,
                                 QObject* parent)
    : QObject(parent)
    , m_upstream(settings.upstream)
    , m_passesSaslThrough(settings.passesSaslThrough)
    , m_report(std::move(report))
    , m_workbench(std::make_shared<ExchangeStore>(kDiscoveryExchanges)) {
    m_upstream.onStep = {};
    m_upstream.onUnusableBroker = {};
    if (m_passesSaslThrough && m_upstream.security != nullptr) {
        SecuritySettings security = m_upstream.security->settings();
        security.sasl.reset();
        m_upstream.security = std::make_shared<ConnectionSecurity>(std::move(security));
    }
    connect(&m_result, &QFutureWatcherBase::resultReadyAt, this, &BrokerDiscovery::takeResult);
    request();
}

void BrokerDiscovery::request() {
    m_result.setFuture(m_passesSaslThrough ? m_workbench.reachCluster(m_upstream)
                                           : m_workbench.connectToCluster(m_upstream));
}

void BrokerDiscovery::takeResult() {
    Result<ClusterView> view = m_result.result();
    m_report(view);
    // An unfinished broker responds, but has no Metadata yet or encodes it wrongly. Its clients can still be tested.
    if (!view && !isSecurityError(view.error().id) &&
        (!isTransientFailure(view.error()) ||
         std::ranges::any_of(m_workbench.exchanges()->since({}), advertisesNoMetadata)) &&
        view.error().id != MessageId::NotKafka) {
        view = ClusterView();
        m_report(view);
    }
    if (view ? view->snapshot != nullptr && lacksReplicaBroker(*view->snapshot) : !isSecurityError(view.error().id)) {
        QTimer::singleShot(m_pause, this, &BrokerDiscovery::request);
        m_pause = std::min(2 * m_pause, view ? kMaxRefreshPause : kMaxRetryPause);
    } else {
        deleteLater();
    }
}

}  // namespace brokerscope
