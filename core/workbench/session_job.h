#pragma once

#include "core/workbench/job.h"
#include "core/workbench/workbench_session.h"

#include <functional>
#include <memory>
#include <utility>
#include <variant>

namespace brokerscope {

// The base of a job that ends with one result, which is a std::monostate if it has no value. Borrows the session, which
// owns the job while it runs. Any thread may create it; all else is for the network thread.
template <typename Derived, typename Value>
class SessionJob : public Job, public std::enable_shared_from_this<Derived> {
public:
    using Done = std::function<void(Result<Value>)>;  // is called once

    SessionJob(WorkbenchSession& session, Done done) : m_session(session), m_done(std::move(done)) {}

    void cancel() override { finish(failure(MessageId::Cancelled)); }

protected:
    // Hands the job to the session. False: no cluster is in use, and the job has ended with NoBroker.
    bool begin() {
        m_session.start(this->shared_from_this());
        if (m_session.pool() == nullptr) {
            finish(std::unexpected(notConnected()));
        }
        return !isOver();
    }

    // A callback that keeps the job alive, and does nothing once it is over.
    template <typename Callback>
    auto whileRunning(Callback callback) {
        return [this, self = this->shared_from_this(), callback = std::move(callback)](const auto&... arguments) {
            if (!isOver()) {
                callback(arguments...);
            }
        };
    }

    // For findHome() and findCluster(), whose error ends the job.
    WorkbenchSession::Found whenFound(std::function<void(const Endpoint& home)> proceed) {
        return whileRunning([this, proceed = std::move(proceed)](const Result<Endpoint>& home) {
            home ? proceed(*home) : finish(std::unexpected(home.error()));
        });
    }

    // Does nothing the second time.
    void finish(Result<Value> result) {
        if (const Done done = std::exchange(m_done, nullptr)) {
            const auto self = this->shared_from_this();
            m_session.finished(self);
            release(result);
            done(std::move(result));
        }
    }
    // Called once, before `done`.
    virtual void release(const Result<Value>& /*result*/) {}
    bool isOver() const { return !m_done; }

    WorkbenchSession& m_session;

private:
    Done m_done;
};

}  // namespace brokerscope
