#include "core/workbench/workbench_session.h"
#include "core/schema/definitions/api_keys.h"

#include "core/capture/identify/exchange_cause.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/named_topic_ids.h"
#include "core/exchange/brokers/version_fallbacks.h"
#include "core/net/cluster/bootstrap_flow.h"
#include "core/net/cluster/flow_driver.h"
#include "core/net/login/connection_security.h"
#include "core/workbench/check_job.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/send_job.h"
#include "core/workbench/session_job.h"
#include "core/workbench/versions_job.h"

#include <QFutureWatcher>
#include <QTimer>

#include <chrono>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kExchangeSignalPause{50};
// A watch polls many times a second, and each signal makes a window lay out its counts.
constexpr std::chrono::milliseconds kBackgroundSignalPause{1000};

template <typename T>
void fulfil(const WorkbenchSession::Promise<T>& promise, T value) {
    promise->addResult(std::move(value));
    promise->finish();
}

// A lookup of the cluster that somebody waits for. It ends at the latest when every address has had its time.
class LookUpJob : public SessionJob<LookUpJob, Endpoint> {
public:
    using SessionJob::finish;
    using SessionJob::SessionJob;
    using SessionJob::whenFound;
    using SessionJob::whileRunning;

    void run() {
        begin();
        // Each address has the whole timeout, so that a silent one does not keep those behind it from being tried; what
        // it has then not told is left to this deadline.
        const auto addresses = static_cast<std::int64_t>(m_session.settings().bootstrap.size());
        const std::chrono::milliseconds patience = m_session.settings().timeout * (addresses + 1);
        QTimer::singleShot(
            patience, m_session.pool(), whileRunning([this, patience] {
                finish(failure(MessageId::TimedOut, {"connecting to the cluster", std::to_string(patience.count())}));
            }));
    }
};

}  // namespace

WorkbenchSession::WorkbenchSession(std::shared_ptr<ExchangeStore> store) : m_store(std::move(store)) {
    m_exchangeSignal.setSingleShot(true);
    m_exchangeSignal.callOnTimeout(this, [this] { Q_EMIT exchangesAppended(m_lastExchange); });
}

WorkbenchSession::~WorkbenchSession() {
    drop();
}

void WorkbenchSession::cancelWithFuture(const QFuture<void>& future, const std::shared_ptr<Job>& job) {
    auto* const watcher = new QFutureWatcher<void>(this);
    connect(watcher, &QFutureWatcherBase::canceled, this, [weak = std::weak_ptr(job)] {
        if (const auto alive = weak.lock()) {
            alive->cancel();
        }
    });
    connect(watcher, &QFutureWatcherBase::finished, watcher, &QObject::deleteLater);
    watcher->setFuture(future);
}

const SchemaRegistry& WorkbenchSession::registry() const {
    return m_settings.registry != nullptr ? *m_settings.registry : SchemaRegistry::embedded();
}

void WorkbenchSession::drop() {
    m_isDropping = true;
    for (const std::shared_ptr<Job>& job : std::exchange(m_jobs, {})) {
        job->cancel();
    }
    m_isDropping = false;
    m_addressPools.clear();
    m_pool.reset();
    m_view = {};
    m_unusable.clear();
    m_home.reset();
}

// Told from here, so that it comes after whatever was told of the cluster before.
void WorkbenchSession::disconnectFromCluster() {
    drop();
    Q_EMIT stateChanged(ClusterState::Disconnected, tr("not connected"));
}

void WorkbenchSession::use(const ClusterSettings& settings) {
    drop();
    m_settings = settings;
    m_settings.fallbacks = std::make_shared<VersionFallbacks>();
    m_pool = std::make_unique<ConnectionPool>(registry(), m_settings, m_store);
    connect(m_pool.get(), &ConnectionPool::stored, this, &WorkbenchSession::noteExchange);
}

ConnectionPool* WorkbenchSession::newPool(bool mayNegotiate) {
    ClusterSettings settings = m_settings;
    settings.negotiate = settings.negotiate && mayNegotiate;
    return createPool(std::move(settings), this);
}

ConnectionPool* WorkbenchSession::newUnverifiedPool(bool mayNegotiate) {
    ClusterSettings settings = m_settings;
    settings.negotiate = settings.negotiate && mayNegotiate;
    settings.identity = nullptr;
    return createPool(std::move(settings), this);
}

ConnectionPool* WorkbenchSession::poolForAddress(const Endpoint& address) {
    if (m_pool == nullptr || std::ranges::count(m_settings.bootstrap, address) > 0) {
        return m_pool.get();
    }
    ConnectionPool*& pool = m_addressPools[address];
    if (pool == nullptr) {
        // Look-ups that start there stay within the cluster that it belongs to.
        ClusterSettings settings = m_settings;
        settings.identity = std::make_shared<ClusterIdentity>(std::vector{address}, settings.resolve);
        pool = createPool(std::move(settings), m_pool.get());
    }
    return pool;
}

ConnectionPool* WorkbenchSession::createPool(ClusterSettings settings, QObject* parent) {
    auto* const pool = new ConnectionPool(registry(), std::move(settings), m_store, parent);
    connect(pool, &ConnectionPool::stored, this, &WorkbenchSession::noteExchange);
    if (m_view.snapshot != nullptr) {
        for (const BrokerInfo& broker : m_view.snapshot->brokers) {
            pool->nameBroker(broker.endpoint, broker.id);
        }
    }
    return pool;
}

void WorkbenchSession::noteExchange(quint64 id) {
    m_lastExchange = id;
    const auto exchange = m_store->find(ExchangeId{id});
    // ApiVersions begins a connection, and may end an outage.
    const bool canWait =
        exchange != nullptr && exchange->internal && !exchange->failure && exchange->apiKey != api_key::kApiVersions;
    const std::chrono::milliseconds pause = canWait ? kBackgroundSignalPause : kExchangeSignalPause;
    if (!m_exchangeSignal.isActive() || pause < m_exchangeSignal.intervalAsDuration()) {
        m_exchangeSignal.start(pause);
    }
}

void WorkbenchSession::adopt(const ClusterView& view) {
    m_view = view;
    m_home = view.snapshot->answeredBy;
    for (const BrokerInfo& broker : view.snapshot->brokers) {
        m_pool->nameBroker(broker.endpoint, broker.id);
    }
    Q_EMIT clusterChanged(view);
}

void WorkbenchSession::adoptWithoutMetadata(MetadataFailure failure) {
    if (failure.exchange != nullptr) {
        failure.hint = responseHint(registry(), *failure.exchange, m_settings.schemas, m_settings.limits);
    }
    m_home = failure.address;
    m_view = {.snapshot = nullptr, .versions = failure.versions, .unusable = failure.unusable};
    m_view.metadataFailure = std::make_shared<const MetadataFailure>(std::move(failure));
    m_settings.fallbacks->forget(api_key::kMetadata);
    if (m_settings.identity != nullptr) {
        m_settings.identity->noteMissingMetadata();
    }
    m_pool->prepare(*m_home, [this](const PreparedResult& result) { m_versionsAtFailure = result.value_or(nullptr); });
    Q_EMIT clusterChanged(m_view);
}

void WorkbenchSession::updateTopicIds(const std::vector<TopicInfo>& topics) {
    if (m_view.snapshot == nullptr) {
        return;
    }
    if (auto updated = withTopicIds(m_view.snapshot, topics); updated != m_view.snapshot) {
        m_view.snapshot = std::move(updated);
        Q_EMIT clusterChanged(m_view);
    }
}

std::shared_ptr<Job> WorkbenchSession::lookUp(const Found& found, MetadataNeed need) {
    const auto job = std::make_shared<LookUpJob>(*this, found);
    job->run();
    // A cluster outlives its bootstrap servers. The other brokers stand in where they can be verified.
    std::vector<Endpoint> addresses = m_settings.bootstrap;
    if (const auto& known = m_view.snapshot;
        known != nullptr && known->brokers.size() > 1 && !known->clusterId.empty()) {
        for (const BrokerInfo& broker : known->brokers) {
            if (!broker.fenced && std::ranges::count(addresses, broker.endpoint) == 0) {
                addresses.push_back(broker.endpoint);
            }
        }
    }
    const auto flow =
        std::make_shared<BootstrapFlow>(registry(), m_settings.schemas, m_settings.limits, std::move(addresses),
                                        m_settings.security ? &m_settings.security->settings() : nullptr);
    const auto done = [this, job, flow, need] {
        if (auto failure = flow->metadataFailure(); failure && need == MetadataNeed::Optional && !m_view.snapshot) {
            adoptWithoutMetadata(std::move(*failure));
            job->finish(*m_home);
            return;
        }
        if (!flow->outcome()) {
            job->finish(std::unexpected(flow->outcome().error().error));
            return;
        }
        const ClusterSnapshot& cluster = flow->outcome()->snapshot;
        if (const auto& identity = m_settings.identity; identity && !identity->learn(cluster, cluster.answeredBy)) {
            job->finish(std::unexpected(identity->clusterMismatch(cluster.answeredBy, cluster.clusterId)));
            return;
        }
        adopt({std::make_shared<const ClusterSnapshot>(cluster), flow->outcome()->versions, flow->outcome()->unusable});
        job->finish(*m_home);
    };
    runFlow(*m_pool, flow, job->whileRunning(done));
    return job;
}

void WorkbenchSession::findCluster(const Found& found) {
    if (m_view.snapshot != nullptr) {
        found(*m_home);
        return;
    }
    lookUp(found);
}

void WorkbenchSession::findHome(const Found& found) {
    if (m_home) {
        found(*m_home);
        return;
    }
    tryAddress(0, {}, found);
}

void WorkbenchSession::tryAddress(std::size_t index, std::vector<AddressFailure> failures, const Found& found) {
    if (index == m_settings.bootstrap.size()) {
        found(std::unexpected(bootstrapFailure(failures).error));
        return;
    }
    m_pool->prepare(m_settings.bootstrap[index],
                    [this, index, failures = std::move(failures), found](const PreparedResult& result) mutable {
                        if (result) {
                            m_home = m_settings.bootstrap[index];
                            m_unusable = std::move(failures);
                            found(*m_home);
                            return;
                        }
                        failures.push_back({m_settings.bootstrap[index], result.error()});
                        tryAddress(index + 1, std::move(failures), found);
                    });
}

void WorkbenchSession::connectToCluster(const ClusterSettings& settings, const Promise<Result<ClusterView>>& promise) {
    use(settings);
    Q_EMIT stateChanged(ClusterState::Connecting, tr("connecting"));
    refresh(promise);
}

void WorkbenchSession::reachCluster(const ClusterSettings& settings, const Promise<Result<ClusterView>>& promise) {
    use(settings);
    const auto versions = std::make_shared<std::shared_ptr<const BrokerVersions>>();
    const auto job = std::make_shared<LookUpJob>(*this, [this, promise, versions](const Result<Endpoint>& home) {
        fulfil<Result<ClusterView>>(promise, home ? Result<ClusterView>(ClusterView{nullptr, *versions, m_unusable})
                                                  : std::unexpected(home.error()));
    });
    job->run();
    findHome(job->whenFound([this, job, versions](const Endpoint& home) {
        m_pool->prepare(home, [job, versions, home](const PreparedResult& result) {
            *versions = result.value_or(nullptr);
            job->finish(result ? Result<Endpoint>(home) : std::unexpected(result.error().error));
        });
    }));
    cancelWithFuture(QFuture<void>(promise->future()), job);
}

void WorkbenchSession::refresh(const Promise<Result<ClusterView>>& promise) {
    if (m_pool == nullptr) {
        fulfil<Result<ClusterView>>(promise, std::unexpected(notConnected()));
        return;
    }
    const auto found = [this, promise](const Result<Endpoint>& home) {
        if (!home) {
            if (!m_isDropping) {
                Q_EMIT stateChanged(ClusterState::Failed, QString::fromStdString(home.error().text()));
            }
            fulfil<Result<ClusterView>>(promise, std::unexpected(home.error()));
            return;
        }
        Q_EMIT stateChanged(ClusterState::Connected,
                            m_view.snapshot == nullptr
                                ? tr("without metadata")
                                : tr("%n broker(s)", nullptr, static_cast<int>(m_view.snapshot->brokers.size())));
        fulfil<Result<ClusterView>>(promise, m_view);
    };
    // A login by hand is still to come, and Metadata will work after it.
    const MetadataNeed need = securityOf(m_settings).skipsLogin ? MetadataNeed::Required : MetadataNeed::Optional;
    cancelWithFuture(QFuture<void>(promise->future()), lookUp(found, need));
}

void WorkbenchSession::refreshIfReconnected(const Promise<Result<ClusterView>>& promise) {
    if (m_view.metadataFailure == nullptr) {
        refresh(promise);
        return;
    }
    m_pool->prepare(*m_home, [this, promise](const PreparedResult& result) {
        if (!result) {
            Q_EMIT stateChanged(ClusterState::Failed, QString::fromStdString(result.error().text()));
            fulfil<Result<ClusterView>>(promise, std::unexpected(result.error().error));
        } else if (*result == m_versionsAtFailure) {
            fulfil<Result<ClusterView>>(promise, m_view);
        } else {
            refresh(promise);
        }
    });
}

void WorkbenchSession::askBrokerVersions(const Promise<Result<VersionsJob::AllVersions>>& promise) {
    const auto job = std::make_shared<VersionsJob>(
        *this, [promise](Result<VersionsJob::AllVersions> result) { fulfil(promise, std::move(result)); });
    cancelWithFuture(QFuture<void>(promise->future()), job);
    job->run();
}

void WorkbenchSession::send(const std::shared_ptr<std::vector<SendRequest>>& requests,
                            const Promise<Result<SendResult>>& promise) {
    const auto left = std::make_shared<std::size_t>(requests->size());
    if (requests->empty()) {
        promise->finish();
    }
    // A cancelled future takes no result, so its progress shows whether anything went out (mayHaveBeenSent). It takes
    // no progress either: a request is counted before the cancellation, or it is not sent.
    promise->setProgressRange(0, static_cast<int>(requests->size()));
    const auto countAsSent = [promise] {
        promise->setProgressValue(promise->future().progressValue() + 1);
        return !promise->isCanceled();
    };
    for (std::size_t i = 0; i < requests->size(); ++i) {
        const auto done = [promise, left, i](Result<SendResult> result) {
            promise->addResult(std::move(result), static_cast<int>(i));
            if (--*left == 0) {
                promise->finish();
            }
        };
        const auto job = std::make_shared<SendJob>(*this, std::move((*requests)[i]), done);
        job->setBeforeSending(countAsSent);
        cancelWithFuture(QFuture<void>(promise->future()), job);
        job->run();
    }
}

void WorkbenchSession::findTarget(SendRequest request, const Promise<Result<FoundTarget>>& promise) {
    const auto job = std::make_shared<SendJob>(*this, std::move(request), [promise](Result<SendResult> result) {
        promise->addResult(result.transform([](const SendResult& found) {
            return FoundTarget{found.broker, found.routing};
        }));
        promise->finish();
    });
    cancelWithFuture(QFuture<void>(promise->future()), job);
    job->runToTarget();
}

void WorkbenchSession::check(const CheckOptions& options, const Promise<Result<CheckOutcome>>& promise) {
    const auto report = [promise](CheckOutcome outcome) {
        promise->addResult(Result<CheckOutcome>(std::move(outcome)));
    };
    const auto done = [promise](const Result<std::monostate>& result) {
        if (!result) {
            promise->addResult(Result<CheckOutcome>(std::unexpected(result.error())));
        }
        promise->finish();
    };
    const auto job = std::make_shared<CheckJob>(*this, options, report, done);
    cancelWithFuture(QFuture<void>(promise->future()), job);
    job->run();
}

}  // namespace brokerscope
