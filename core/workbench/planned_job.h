#pragma once

#include "core/net/cluster/flow_driver.h"
#include "core/workbench/session_job.h"

#include <functional>
#include <memory>
#include <vector>

namespace brokerscope {

// A job that a flow plans and that feeds a stream. It has connections of its own, so that what waits for long keeps no
// other request waiting. The virtual functions are called in the network thread, and never once the job is over.
class PlannedJob : public SessionJob<PlannedJob, std::monostate> {
public:
    // In the session's thread.
    void run();

protected:
    using SessionJob::SessionJob;

    // `wake` may be called in any thread and leads to woken().
    virtual void begun(std::function<void()> wake) = 0;
    // `brokers`: whom to ask first, in turn.
    virtual std::shared_ptr<Flow> makeFlow(std::vector<Endpoint> brokers) = 0;
    // Only once there is a flow.
    virtual void woken() = 0;
    // As in FlowDriver::Hooks.
    virtual void received(const Exchange& /*exchange*/) {}
    virtual void progressed() = 0;

    void perform(const FlowSteps& steps) { m_driver->perform(steps); }

private:
    void drive(const Endpoint& home);
    // Fails the job where retrying cannot help.
    void connectionFailed(const Endpoint& broker, const Error& error);
    void release(const Result<std::monostate>& result) override;

    ConnectionPool* m_pool = nullptr;  // the session's child, deleted later when this ends
    std::shared_ptr<FlowDriver> m_driver;
    bool m_hasTriedAllBrokers = false;
};

// Of the steady clock, in ns.
std::int64_t steadyNow();

}  // namespace brokerscope
