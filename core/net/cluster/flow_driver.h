#pragma once

#include "core/net/cluster/connection_pool.h"
#include "core/net/cluster/flow.h"

#include <functional>
#include <memory>

namespace brokerscope {

// Performs the steps of a flow over a pool. What it waits for keeps it and the flow alive; when the pool goes, both are
// dropped without a call. Network thread only.
class FlowDriver : public std::enable_shared_from_this<FlowDriver> {
public:
    // Any may be empty, and may call perform() or stop().
    struct Hooks {
        // These two come before the flow gets the result.
        std::function<void(const Endpoint&, const Error&)> connectionFailed = {};
        std::function<void(const Exchange&)> received = {};
        std::function<void()> progressed = {};  // after each list of steps, the last one too
        std::function<void()> done = {};
    };

    FlowDriver(ConnectionPool& pool, std::shared_ptr<Flow> flow, Hooks hooks)
        : m_pool(pool), m_flow(std::move(flow)), m_hooks(std::move(hooks)) {}

    void start();
    // For steps that the flow's owner has caused.
    void perform(const FlowSteps& steps);
    // Neither the flow nor a hook is called again. Requests that are in flight stay so.
    void stop();

private:
    void perform(const flow_step::Prepare& step);
    void perform(const flow_step::Ask& step);
    void perform(const flow_step::Wake& step);
    void perform(const flow_step::Done& /*step*/) { m_isDone = true; }
    void prepared(const Endpoint& broker, const PreparedResult& result);
    void answered(std::uint64_t id, const AnsweredResult& result);

    ConnectionPool& m_pool;
    std::shared_ptr<Flow> m_flow;  // null: stopped
    Hooks m_hooks;
    bool m_isDone = false;
};

// Drives the flow until it is done. `done` may be called from within this call.
void runFlow(ConnectionPool& pool, std::shared_ptr<Flow> flow, std::function<void()> done);

}  // namespace brokerscope
