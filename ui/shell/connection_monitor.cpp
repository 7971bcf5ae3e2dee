#include "ui/shell/connection_monitor.h"

#include "ui/models/base/pool_work.h"

#include <QDateTime>
#include <QElapsedTimer>

namespace brokerscope {
namespace {

// An outage is reported once, and nothing may ever need that broker again.
constexpr std::int64_t kOutageExpiryMs = 60'000;
// Polling takes at most a fiftieth of the time.
constexpr int kIdlePerPoll = 50;
constexpr std::chrono::milliseconds kMaxPollInterval = std::chrono::minutes(2);

}  // namespace

ConnectionMonitor::ConnectionMonitor(Workbench& workbench, QObject* parent) : QObject(parent), m_workbench(workbench) {
    m_timer.setInterval(kPollInterval);
    m_timer.callOnTimeout(this, &ConnectionMonitor::poll);
}

void ConnectionMonitor::reset() {
    m_snapshot.reset();
    m_unreachable.clear();
    m_isDown = false;
    m_timer.setInterval(kPollInterval);
}

bool ConnectionMonitor::setSnapshot(const std::shared_ptr<const ClusterSnapshot>& snapshot) {
    const auto previous = std::exchange(m_snapshot, snapshot);
    return !m_isPollInFlight || !previous || !snapshot || previous->brokers != snapshot->brokers ||
           previous->topics != snapshot->topics;
}

void ConnectionMonitor::observe(const Exchange& exchange) {
    if (exchange.client != nullptr) {
        return;  // the proxy may have generated the response
    }
    const auto before = std::pair(health(), message());
    if (exchange.response != nullptr) {
        // A lone broker has two addresses, if it was bootstrapped by another name than it advertises.
        const bool isOnlyBroker = m_snapshot && m_snapshot->brokers.size() == 1;
        std::erase_if(m_unreachable, [&](const auto& outage) {
            return isOnlyBroker || outage.first == exchange.broker ||
                   exchange.times.wallMs - outage.second > kOutageExpiryMs;
        });
        m_isDown = false;
    } else if (exchange.failure && m_snapshot &&
               (exchange.isOutage() || (exchange.internal && exchange.failure->error.id == MessageId::TimedOut))) {
        m_unreachable[exchange.broker] = exchange.times.wallMs;
        m_isDown = m_isDown || m_unreachable.size() >= m_snapshot->brokers.size();
        m_message = QString::fromStdString(exchange.failure->text());
    }
    if (before != std::pair(health(), message())) {
        Q_EMIT healthChanged();
    }
}

void ConnectionMonitor::reportRefreshFailure(const QString& message) {
    m_isDown = true;
    m_message = message;
    Q_EMIT healthChanged();
}

StatusKind ConnectionMonitor::health() const {
    return m_isDown ? StatusKind::Error : m_unreachable.empty() ? StatusKind::Ok : StatusKind::Warning;
}

QString ConnectionMonitor::message() const {
    return health() == StatusKind::Ok ? QString() : m_message;
}

void ConnectionMonitor::setPolling(bool polling) {
    if (polling == m_timer.isActive()) {
        return;
    }
    polling ? m_timer.start() : m_timer.stop();
    if (polling && m_snapshot && QDateTime::currentMSecsSinceEpoch() - m_snapshot->wallMs > m_timer.interval()) {
        poll();
    }
}

void ConnectionMonitor::poll() {
    if (m_snapshot == nullptr || std::exchange(m_isPollInFlight, true)) {
        return;
    }
    QElapsedTimer clock;
    clock.start();
    whenDone(m_workbench.refresh(), this, [this, clock](const Result<ClusterView>& view) {
        m_isPollInFlight = false;
        const std::chrono::milliseconds idle(view ? kIdlePerPoll * clock.elapsed() : 0);
        m_timer.setInterval(std::clamp<std::chrono::milliseconds>(idle, kPollInterval, kMaxPollInterval));
    });
}

}  // namespace brokerscope
