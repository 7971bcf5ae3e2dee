#pragma once

#include "core/exchange/exchange.h"
#include "core/proxy/address_rewriter.h"
#include "core/proxy/fault_injector.h"
#include "core/proxy/proxy_status.h"

namespace brokerscope {

class ClusterIdentity;

// One request on its way through the proxy, with its response.
struct ProxiedExchange {
    enum class Outcome : std::uint8_t { Pass, Drop, Close };

    Exchange exchange;     // as the client sees it, but with the brokers' own addresses
    FrameBytes forwarded;  // the request that the broker gets; null: none
    FrameBytes received;   // the response that the broker sent
    FrameBytes reply;      // the response that the client gets
    Outcome outcome = Outcome::Pass;
    std::int64_t delayNs = 0;  // of the side that was looked at last
    bool isPaused = false;
    // Of a Metadata request that was forwarded as one for all topics: those that the client asked for.
    std::vector<std::string> requestedTopics = {};
    std::shared_ptr<const FetchSessionState> session = {};  // of a Fetch or ShareFetch
    bool isTransferDelay = false;                           // delayNs starts when the frames before it have passed
    struct Drop {
        std::string rule;
        bool isSingle = false;  // the rule picks single frames, by count or probability
    };
    std::optional<Drop> drop = {};
    WritePace pace = {};                                // of the reply
    FrameBytes errorEntries = {};                       // a response for the part of the request that a rule failed
    std::int32_t hintedLeader = -1;                     // that an injected error names
    std::shared_ptr<const FaultRule> pendingRule = {};  // it matched the request, and has more to do to the response
};

// What the proxy does to requests and responses: read-only mode, fault rules, version caps and addresses. Shared by all
// connections. No I/O; not thread safe. Borrows the registry.
class ProxyPolicy {
public:
    struct Options {
        SchemaChoice schemas;
        Limits limits;
        bool readOnly = false;
        AddressRewriter::Mapping mapping;
        std::function<void(ProxyNotice)> notify;         // the same one may come often
        std::shared_ptr<ClusterIdentity> identity = {};  // learns the brokers from responses; may be null
        std::function<void(const Endpoint&, const std::string&)> dialled = {};  // with the failure, if any
    };

    ProxyPolicy(const SchemaRegistry& registry, Options options);

    // Takes `forwarded`, and may change it, respond in the broker's place, or set the outcome.
    void applyToRequest(ProxiedExchange& proxied, std::int64_t nowNs);
    // Replaces a paused request; null: it goes on unchanged. `edited` gets the client's correlation id.
    void resume(ProxiedExchange& proxied, const FrameBytes& edited);
    // Takes `received`, and sets `reply` or the outcome.
    void applyToResponse(ProxiedExchange& proxied, std::int64_t nowNs);
    // Responds with the error in the broker's place, or closes where the API has no field for it.
    void refuse(ProxiedExchange& proxied, std::int16_t errorCode, std::string reason) const;

    const SchemaRegistry& registry() const { return m_registry; }
    const Options& options() const { return m_options; }
    const std::shared_ptr<TopicNames>& topicNames() const { return m_topicNames; }
    FaultInjector& faults() { return m_faults; }
    void setReadOnly(bool readOnly) { m_options.readOnly = readOnly; }

private:
    using Tree = std::shared_ptr<const ValueTree>;

    Tree decodeRequest(const FrameBytes& frame) const;
    Tree decodeResponse(const Exchange& exchange) const;
    void applyRules(ProxiedExchange& proxied, bool isOnResponse, std::int64_t nowNs);
    bool applyActions(const FaultRule& rule, ProxiedExchange& proxied, bool isOnResponse) const;
    void enforceReadOnly(ProxiedExchange& proxied) const;
    bool preventTopicCreation(ProxiedExchange& proxied, const Tree& request) const;
    void learnCluster(const ProxiedExchange& proxied, const Tree& passedOn) const;
    void capUnknownVersions(ProxiedExchange& proxied) const;
    void rewriteAddresses(ProxiedExchange& proxied) const;

    const SchemaRegistry& m_registry;
    Options m_options;
    AddressRewriter m_addresses;
    FaultInjector m_faults;
    std::shared_ptr<TopicNames> m_topicNames;
};

}  // namespace brokerscope
