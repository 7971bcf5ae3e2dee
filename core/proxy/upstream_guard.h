#pragma once

#include "core/net/cluster/cluster_settings.h"
#include "core/net/cluster/coordinator_topic_flow.h"
#include "core/net/identity_check.h"
#include "core/proxy/proxy_machine.h"
#include "core/proxy/upstream_channel.h"

#include <QObject>

namespace brokerscope {

// Holds a client's request until the checks of a direct connection have passed: IdentityCheck before the first request
// after the login, and in read-only mode CoordinatorTopicFlow before a look-up. Its requests use the client's own
// connection, so they work where only the client has credentials. Lives in the proxy's thread; borrows its arguments.
class UpstreamGuard : public QObject {
    Q_OBJECT

public:
    UpstreamGuard(ProxyPolicy& policy, ProxyMachine& machine, UpstreamChannel& channel, const ClusterSettings& cluster,
                  ConnectionSettings settings, QObject* parent);

    // Whether the machine's next frame may be forwarded; if not, a check for it begins when it can. Call it only while
    // the channel is ready to send.
    bool admitsNext(StreamTime now);
    // Why the connection must not be used.
    const std::optional<Error>& failure() const { return m_failure; }

Q_SIGNALS:
    void progressed();  // admitsNext() is worth another call; connect it queued

private:
    bool needsIdentity(const FrameFacts& request) const;
    bool readVersions();
    void continueIdentity(const IdentityCheck::Step& step);
    std::optional<CoordinatorLookUp> lookUpOf(const FrameBytes& request) const;
    void beginLookUp(CoordinatorLookUp lookUp);
    void continueLookUp(FlowSteps steps);
    bool settleLookUp(const FrameBytes& request);

    ProxyPolicy& m_policy;
    ProxyMachine& m_machine;
    UpstreamChannel& m_channel;
    const ClusterSettings& m_cluster;
    ConnectionSettings m_settings;
    std::optional<Exchange> m_ownNegotiation;  // for a client that sends no ApiVersions
    std::shared_ptr<const BrokerVersions> m_versions;
    std::optional<IdentityCheck> m_check;
    std::shared_ptr<CoordinatorTopicFlow> m_lookUp;  // for the next frame
    FlowSteps m_lookUpSteps;                         // that wait for their turn; the last is next
    bool m_isLookUpDone = false;
    bool m_isVerified = false;
    bool m_hasClientLogin = false;
    std::optional<Error> m_failure;
};

}  // namespace brokerscope
