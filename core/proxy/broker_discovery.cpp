#include "core/proxy/broker_discovery.h"

#include "core/net/login/connection_security.h"
#include "core/security/security_error.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/transient_failure.h"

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

bool isIncomplete(const ClusterView& view) {
    return view.metadataFailure != nullptr || (view.snapshot != nullptr && lacksReplicaBroker(*view.snapshot));
}

constexpr ExchangeStoreLimits kDiscoveryExchanges{8, 65'536};

}  // namespace

BrokerDiscovery::BrokerDiscovery(const ProxySettings& settings, std::function<void(const Result<ClusterView>&)> report,
                                 QObject* parent)
    : QObject(parent)
    , m_upstream(settings.upstream)
    , m_passesSaslThrough(settings.passesSaslThrough)
    , m_report(std::move(report))
    , m_workbench(std::make_shared<ExchangeStore>(kDiscoveryExchanges)) {
    m_upstream.onStep = [this, hasLogin = securityOf(m_upstream).sasl.has_value()](ConnectionStep step, bool isOk,
                                                                                   const StepDetails& /*details*/) {
        if (isOk && step == (hasLogin ? ConnectionStep::Sasl : ConnectionStep::ApiVersions)) {
            QMetaObject::invokeMethod(this, &BrokerDiscovery::watchForStall, Qt::QueuedConnection);
        }
    };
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

// Whoever waits for the proxy has the same timeout as the Metadata request, and would give up first.
void BrokerDiscovery::watchForStall() {
    QTimer::singleShot(m_upstream.timeout / 2, this, [this] {
        if (!m_result.isFinished() && !std::exchange(m_hasReached, true)) {
            m_report(ClusterView());
        }
    });
}

void BrokerDiscovery::takeResult() {
    Result<ClusterView> view = m_result.result();
    m_report(view);
    // An unfinished broker may encode even ApiVersions wrongly. Its clients can still be tested.
    if (!view && !isSecurityError(view.error().id) && !isTransientFailure(view.error()) &&
        view.error().id != MessageId::NotKafka) {
        view = ClusterView();
        m_report(view);
    }
    m_hasReached = m_hasReached || view.has_value();
    if (view ? isIncomplete(*view) : !isSecurityError(view.error().id)) {
        QTimer::singleShot(m_pause, this, &BrokerDiscovery::request);
        m_pause = std::min(2 * m_pause, view ? kMaxRefreshPause : kMaxRetryPause);
    } else {
        deleteLater();
    }
}

}  // namespace brokerscope
