#pragma once

#include "core/exchange/connection/exchange_summarizer.h"
#include "core/proxy/proxy_policy.h"

namespace brokerscope {

// What rules need from a connection's earlier requests: the client's software and its fetch sessions. Followed without
// rules too, since they may be added at any time. Borrows the policy. Not thread safe.
class ClientState {
public:
    explicit ClientState(const ProxyPolicy& policy);

    // Sets the software and the session.
    void noteRequest(ProxiedExchange& proxied);
    void noteResponse(const ProxiedExchange& proxied);

private:
    const ProxyPolicy& m_policy;
    std::shared_ptr<const std::string> m_software;
    FetchSessions m_sessions;
};

// A Fetch or ShareFetch request that names exactly these partitions. Null: it is malformed.
FrameBytes withSessionPartitions(const ValueTree& request, const FetchPositions& partitions);

}  // namespace brokerscope
