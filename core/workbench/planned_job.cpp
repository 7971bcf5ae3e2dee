#include "core/workbench/planned_job.h"

#include "core/exchange/brokers/cluster_identity.h"

#include <algorithm>
#include <iterator>

namespace brokerscope {

std::int64_t steadyNow() {
    return currentTime().steadyNs;
}

void PlannedJob::run() {
    if (!begin()) {
        return;
    }
    begun([&session = m_session, weak = weak_from_this()] {
        QMetaObject::invokeMethod(
            &session,
            [weak] {
                if (const auto job = weak.lock(); job != nullptr && job->m_driver != nullptr && !job->isOver()) {
                    job->woken();
                }
            },
            Qt::QueuedConnection);
    });
    m_session.findHome(whenFound([this](const Endpoint& home) { drive(home); }));
}

void PlannedJob::drive(const Endpoint& home) {
    std::vector<Endpoint> brokers{home};
    std::vector<Endpoint> others = m_session.settings().bootstrap;
    if (const auto& snapshot = m_session.view().snapshot) {
        std::ranges::transform(snapshot->brokers, std::back_inserter(others), &BrokerInfo::endpoint);
    }
    for (const Endpoint& address : others) {
        if (std::ranges::find(brokers, address) == brokers.end()) {
            brokers.push_back(address);
        }
    }
    // The hooks keep the job alive until release() stops the driver.
    const auto self = shared_from_this();
    const FlowDriver::Hooks hooks{.connectionFailed = std::bind_front(&PlannedJob::connectionFailed, self),
                                  .received = std::bind_front(&PlannedJob::received, self),
                                  .progressed = std::bind_front(&PlannedJob::progressed, self),
                                  .done = [self] { self->finish(std::monostate()); }};
    m_pool = m_session.newPool();
    m_driver = std::make_shared<FlowDriver>(*m_pool, makeFlow(std::move(brokers)), hooks);
    m_driver->start();
    if (!isOver()) {
        woken();
    }
}

void PlannedJob::connectionFailed(const Endpoint& broker, const Error& error) {
    const auto identity = m_session.settings().identity;
    if (identity == nullptr) {
        return;
    }
    // An address that has worked may lead to another broker for a while, as when pods are replaced.
    const bool hasWorked = identity->wasReached(broker);
    const bool mayRecover = error.id == MessageId::BrokerMismatch && hasWorked && !identity->isBootstrap(broker);
    if (isMismatch(error) ? !mayRecover : !hasWorked && identity->isEveryBrokerUnusable()) {
        finish(std::unexpected(error));
    } else if (!hasWorked && !std::exchange(m_hasTriedAllBrokers, true)) {
        // The others show whether this broker is down, or the advertised addresses are of no use from here.
        for (const BrokerInfo& other : identity->brokers()) {
            m_pool->prepare(other.endpoint, whileRunning([this, other](const PreparedResult& result) {
                                if (!result) {
                                    connectionFailed(other.endpoint, result.error().error);
                                }
                            }));
        }
    }
}

void PlannedJob::release(const Result<std::monostate>& /*result*/) {
    if (m_driver != nullptr) {
        m_driver->stop();
        m_pool->deleteLater();
    }
}

}  // namespace brokerscope
