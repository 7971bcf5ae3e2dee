#pragma once

#include "core/proxy/proxy_settings.h"
#include "core/workbench/workbench.h"

#include <QFutureWatcher>

namespace brokerscope {

// Looks up the brokers of a proxy's cluster, for clients that remember their ports from before a restart. Tries until
// every broker with replicas is known; a failed login or TLS handshake is not repeated. It reports a view
// without a snapshot where SASL is passed through, and where Metadata fails or stalls. Lives and reports in its
// parent's thread, and deletes itself when it is done.
class BrokerDiscovery : public QObject {
public:
    BrokerDiscovery(const ProxySettings& settings, std::function<void(const Result<ClusterView>&)> report,
                    QObject* parent);

private:
    void request();
    void watchForStall();
    void takeResult();

    ClusterSettings m_upstream;
    bool m_passesSaslThrough;
    std::function<void(const Result<ClusterView>&)> m_report;
    Workbench m_workbench;
    QFutureWatcher<Result<ClusterView>> m_result;
    bool m_hasReached = false;
    std::chrono::milliseconds m_pause{250};
};

}  // namespace brokerscope
