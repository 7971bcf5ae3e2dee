#pragma once

#include "core/workbench/workbench.h"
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

    explicit ConnectionMonitor(Workbench& workbench, QObject* parent = nullptr);

    void reset();  // for a new connection
    // Returns false if this is the result of a poll and shows the brokers and topics of the previous snapshot.
    bool setSnapshot(const std::shared_ptr<const ClusterSnapshot>& snapshot);
    void observe(const Exchange& exchange);
    void reportRefreshFailure(const QString& message);  // no bootstrap address or broker responded
    void setPolling(bool polling);

    // Ok, Warning (some brokers are unreachable) or Error (all are).
    StatusKind health() const;
    QString message() const;  // the latest failure; empty while all is well

Q_SIGNALS:
    void healthChanged();

private:
    void poll();

    Workbench& m_workbench;
    std::shared_ptr<const ClusterSnapshot> m_snapshot;
    std::map<Endpoint, std::int64_t> m_unreachable;  // since when, in ms since 1970
    bool m_isDown = false;
    QString m_message;
    QTimer m_timer;
    bool m_isPollInFlight = false;
};

}  // namespace brokerscope
