#pragma once

#include "core/net/cluster/bootstrap_failure.h"
#include "core/net/cluster/cluster_settings.h"
#include "core/net/cluster/connection_pool.h"
#include "core/net/cluster/request_flow.h"
#include "core/workbench/job.h"
#include "core/workbench/workbench.h"
#include <QTimer>

#include <QObject>
#include <QPromise>
#include <QThreadPool>

#include <atomic>
#include <functional>
#include <memory>
#include <set>
#include <vector>

namespace brokerscope {

// The workbench's other half in the network thread: the pool, what is known of the cluster, and the jobs that run.
class WorkbenchSession : public QObject {
    Q_OBJECT

public:
    template <typename T>
    using Promise = std::shared_ptr<QPromise<T>>;

    explicit WorkbenchSession(std::shared_ptr<ExchangeStore> store);
    ~WorkbenchSession() override;

    // Called from the workbench by queued calls.
    void use(const ClusterSettings& settings);
    void drop();
    void disconnectFromCluster();
    void connectToCluster(const ClusterSettings& settings, const Promise<Result<ClusterView>>& promise);
    void reachCluster(const ClusterSettings& settings, const Promise<Result<ClusterView>>& promise);
    void refresh(const Promise<Result<ClusterView>>& promise);
    void refreshIfReconnected(const Promise<Result<ClusterView>>& promise);
    void askBrokerVersions(const Promise<Result<std::vector<std::shared_ptr<const BrokerVersions>>>>& promise);
    void send(const std::shared_ptr<std::vector<SendRequest>>& requests, const Promise<Result<SendResult>>& promise);
    void findTarget(SendRequest request, const Promise<Result<FoundTarget>>& promise);
    void check(const CheckOptions& options, const Promise<Result<CheckOutcome>>& promise);

    // For the jobs.
    const SchemaRegistry& registry() const;
    const ClusterSettings& settings() const { return m_settings; }
    FlowContext flowContext(const Endpoint& home) const {
        return {registry(), m_settings.schemas, m_settings.limits, home};
    }
    void setReadOnly(bool readOnly) { m_settings.readOnly = readOnly; }
    ExchangeStore& store() const { return *m_store; }
    ConnectionPool* pool() { return m_pool.get(); }  // null: no cluster in use
    // Another pool to the same cluster, the session's child: delete it when it has served.
    ConnectionPool* newPool(bool mayNegotiate = true);
    // The same without verification, for connections on which nothing may precede the user's request.
    ConnectionPool* newUnverifiedPool(bool mayNegotiate);
    // For an address that the user named. It may belong to any cluster, so routed requests never share its connection.
    ConnectionPool* poolForAddress(const Endpoint& address);
    const ClusterView& view() const { return m_view; }
    // Brings the ids of the view up to date with what a job has just read.
    void updateTopicIds(const std::vector<TopicInfo>& topics);
    // The address that "any" means: the one that answered when connecting; without that the first that can be connected
    // to.
    using Found = std::function<void(const Result<Endpoint>&)>;
    void findHome(const Found& found);
    // Looks the cluster up unless that was done.
    void findCluster(const Found& found);
    void start(std::shared_ptr<Job> job) { m_jobs.insert(std::move(job)); }
    void finished(const std::shared_ptr<Job>& job) { m_jobs.erase(job); }
    // Lets QFuture::cancel() reach the job.
    void cancelWithFuture(const QFuture<void>& future, const std::shared_ptr<Job>& job);
    // Of the reads that nobody asked for, apart from those of a watch. Any thread.
    void addBackgroundBytes(std::uint64_t bytes) { m_backgroundBytes += bytes; }
    std::uint64_t backgroundBytes() const { return m_backgroundBytes; }
    // For work that would stall the connections. The session waits for it when it is destroyed.
    QThreadPool& workers() { return m_workers; }

Q_SIGNALS:
    void stateChanged(brokerscope::ClusterState state, const QString& sentence);
    void clusterChanged(const brokerscope::ClusterView& view);
    void exchangesAppended(quint64 lastId);

private:
    // Calls `found` when it is done; the job is the looking.
    enum class MetadataNeed : std::uint8_t { Required, Optional };
    std::shared_ptr<Job> lookUp(const Found& found, MetadataNeed need = MetadataNeed::Required);
    void tryAddress(std::size_t index, std::vector<AddressFailure> failures, const Found& found);
    ConnectionPool* createPool(ClusterSettings settings, QObject* parent);
    void noteExchange(quint64 id);
    void adopt(const ClusterView& view);
    void adoptWithoutMetadata(MetadataFailure failure);

    std::shared_ptr<ExchangeStore> m_store;
    QTimer m_exchangeSignal{this};  // outlives the pool, which may store exchanges as it closes
    ClusterSettings m_settings;
    std::unique_ptr<ConnectionPool> m_pool;
    std::map<Endpoint, ConnectionPool*> m_addressPools;  // children of m_pool
    ClusterView m_view;
    std::optional<Endpoint> m_home;
    // Each connection has its own object. This is of the one that was open after Metadata had failed.
    std::shared_ptr<const BrokerVersions> m_versionsAtFailure;
    std::vector<AddressFailure> m_unusable;  // addresses that findHome() tried before it
    std::set<std::shared_ptr<Job>> m_jobs;
    quint64 m_lastExchange = 0;
    std::atomic<std::uint64_t> m_backgroundBytes = 0;
    bool m_isDropping = false;  // what is cancelled meanwhile is no failure of the cluster
    QThreadPool m_workers;
};

}  // namespace brokerscope
