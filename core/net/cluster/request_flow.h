#pragma once

#include "core/net/cluster/flow.h"
#include "core/value/node_ref.h"

#include <functional>
#include <map>

namespace brokerscope {

struct FlowContext {
    const SchemaRegistry& registry;
    SchemaChoice choice;
    Limits limits;
    Endpoint home;  // gets the requests that any broker can take
};

// The base of flows that send some requests and end with an outcome: each step names the function that takes its
// result.
class RequestFlow : public Flow {
public:
    FlowSteps start(std::int64_t nowNs) final;
    FlowSteps prepared(const Endpoint& broker, const PreparedResult& result, std::int64_t nowNs) final;
    FlowSteps answered(std::uint64_t id, const AnsweredResult& result, std::int64_t nowNs) final;
    FlowSteps wake(std::int64_t nowNs) final;

    std::uint64_t bytes() const { return m_bytes; }  // sent and received

protected:
    using MakeBody = std::function<Result<ValueDraft>(std::int16_t version)>;  // -1: none that both sides know
    struct Request {
        Endpoint broker;
        std::int16_t apiKey = 0;
        MakeBody body;
        std::function<void(const Exchange&)> take;  // a response that decodes and is no refusal
        // In its place. `isOfBody`: the error is that of `body`, so nothing was sent.
        std::function<void(const TransportError&, bool isOfBody)> fail;
        std::int16_t maxVersion = INT16_MAX;
        std::optional<std::int16_t> unnegotiatedVersion = {};  // nothing: that of ownRequestVersion()
        bool mayFallBack = true;                               // as fallBack() decides
    };

    explicit RequestFlow(FlowContext context) : m_context(std::move(context)) {}

    virtual void begin() = 0;
    // Called when no connection, response or pause is awaited any more. Unless it adds one, the flow is done.
    virtual void idle() {}

    // Connects, chooses the version and sends.
    void request(Request request);
    void prepare(const Endpoint& broker, std::function<void(const PreparedResult&)> take);
    void ask(flow_step::Ask step, std::function<void(const AnsweredResult&)> take);  // sets the id
    void pause(std::int64_t durationNs, std::function<void()> resume);
    // Calls `stalled` after kStalledAfterNs, unless the flow is done by then. Replaces an earlier watch or pause.
    void watchForStall(std::function<void()> stalled);
    void abandon();  // the results that are awaited are dropped
    std::vector<Endpoint> awaitedBrokers() const;
    bool isWaiting() const { return !m_preparing.empty() || !m_asked.empty() || m_isPaused; }
    NodeRef responseBody(const Exchange& exchange) const;

    const FlowContext m_context;

private:
    struct Asked {
        Endpoint broker;
        std::function<void(const AnsweredResult&)> take;
    };

    void send(const Request& request, const std::shared_ptr<const BrokerVersions>& versions);
    void setTimer(std::int64_t delayNs, std::function<void()> expired);
    FlowSteps takeSteps();

    std::int64_t m_nowNs = 0;
    FlowSteps m_steps;
    std::multimap<Endpoint, std::function<void(const PreparedResult&)>> m_preparing;
    std::map<std::uint64_t, Asked> m_asked;
    std::uint64_t m_lastId = 0;
    std::uint64_t m_bytes = 0;
    std::int64_t m_timerNs = 0;
    std::function<void()> m_onTimer;
    bool m_isPaused = false;
};

}  // namespace brokerscope
