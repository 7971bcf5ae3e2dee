#pragma once

#include "core/workbench/workbench.h"
#include "ui/models/base/pool_work.h"
#include "ui/widgets/status_kind.h"

#include <QTimer>

#include <map>

namespace brokerscope {

// Follows the traffic of a connected cluster to report whether its brokers respond, and polls its metadata on request.
// A broker that closes or stalls on a request of the user's does not count: malformed requests cause that. GUI thread.
class ConnectionMonitor : public QObject {
    Q_OBJECT

public:
    static constexpr std::chrono::seconds kPollInterval{5};  // longer where Metadata is slow

    // An address that has never worked, or that leads to another cluster or broker.
    struct AddressProblem {
        StatusKind severity = StatusKind::Warning;  // Error: no broker can be used
        QString address;
        QString summary;
        QString message;
        QStringList mappings;     // to the bootstrap hosts, for all brokers; empty: none is known
        bool isReplaced = false;  // the bootstrap address itself leads to another cluster now

        bool operator==(const AddressProblem&) const = default;
    };

    explicit ConnectionMonitor(Workbench& workbench, QObject* parent = nullptr);

    void reset();  // for a new connection
    // Returns false if this is the result of a poll and shows the brokers and topics of the previous snapshot.
    bool setSnapshot(const std::shared_ptr<const ClusterSnapshot>& snapshot);
    void setMetadataFailure(std::shared_ptr<const MetadataFailure> failure);  // null: none
    void observe(const Exchange& exchange);
    void reportRefreshFailure(const QString& message);  // no bootstrap address or broker responded
    void setPolling(bool polling);
    // Lengthens the interval after two slow polls in a row. A poll that waited during an outage does not count.
    void reportPollDuration(std::chrono::milliseconds duration);
    std::chrono::milliseconds pollInterval() const { return m_timer.intervalAsDuration(); }

    // Ok, Warning (some brokers are unreachable, or there is no metadata) or Error (all are).
    StatusKind health() const;
    QString message() const;                // the latest outage; empty: none
    QString summary() const;                // for the connection bar; empty while all is well
    QStringList unusableAddresses() const;  // a single empty one: all
    const std::optional<AddressProblem>& addressProblem() const { return m_addressProblem; }
    const std::shared_ptr<const MetadataFailure>& metadataFailure() const { return m_metadataFailure; }

    // The cluster is known, but its Metadata is now malformed, so that no connection passes the identity check.
    bool isUnverifiable() const { return m_snapshot != nullptr && m_metadataFailure != nullptr; }

    // For every later connection to the present bootstrap servers.
    void addMappings(const QStringList& mappings);
    QStringList mappings() const;
    void applyMappings(ClusterSettings& settings) const;

Q_SIGNALS:
    void healthChanged();
    void problemChanged();  // addressProblem() or metadataFailure()

private:
    void poll();
    void observeMetadata(const Exchange& exchange);
    void checkAddresses();
    std::optional<AddressProblem> findAddressProblem() const;

    Workbench& m_workbench;
    std::shared_ptr<const ClusterSnapshot> m_snapshot;
    std::shared_ptr<const MetadataFailure> m_metadataFailure;
    std::map<Endpoint, std::int64_t> m_unreachable;  // since when, in ms since 1970
    bool m_isDown = false;
    QString m_message;
    QTimer m_timer;
    bool m_isPollInFlight = false;
    std::chrono::milliseconds m_lastPollDuration{0};
    std::optional<AddressProblem> m_addressProblem;
    QTimer m_addressTimer;
    LatestWork m_mappingSearch;
    LatestWork m_hintSearch;
    bool m_hasSearchedMappings = false;
    std::map<std::vector<Endpoint>, AddressMappings> m_mappings;  // by bootstrap servers
};

}  // namespace brokerscope
