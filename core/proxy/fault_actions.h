#pragma once

#include "core/proxy/proxy_policy.h"

namespace brokerscope {

// Applies the actions of fault rules to one exchange. Borrows its arguments. Errors: Other, with the reason why an
// action does not fit; the exchange may then be half changed.
class FaultActions {
public:
    // `jitter` is from -1 to 1.
    FaultActions(const ProxyPolicy& policy, ProxiedExchange& proxied, double jitter = 0)
        : m_policy(policy), m_proxied(proxied), m_jitter(jitter) {}

    // Those on the response follow at once if the proxy responds itself. Otherwise they become the `pendingRule`.
    Result<void> applyToRequest(const FaultRule& rule);
    Result<void> applyToResponse(const FaultRule& rule);
    // In the broker's place.
    Result<void> respondWithError(const FaultRule& error);
    // Puts the `errorEntries`, if there are any, into the response.
    void mergeErrorEntries();

private:
    using Tree = std::shared_ptr<const ValueTree>;

    Tree requestOf(const FrameBytes& frame) const;
    Tree responseOf(const FrameBytes& frame) const;
    Tree wholeRequest() const;
    Result<void> applySide(const FaultRule& rule, bool isOnResponse);
    Result<void> apply(const FaultRule& rule, const FaultRule& action);
    Result<void> failEntries(const FaultRule& rule, const FaultRule& error);
    Result<FrameBytes> errorsFor(const ValueTree& request, const FaultRule& error) const;
    void addBrokers();

    const ProxyPolicy& m_policy;
    ProxiedExchange& m_proxied;
    double m_jitter;
};

}  // namespace brokerscope
