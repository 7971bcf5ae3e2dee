#include "ui/workspace/connection_monitor.h"

#include "core/capture/identify/exchange_cause.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/local_clock.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/connecting/failure_cause.h"
#include "core/workbench/connecting/mapping_search.h"

#include <QElapsedTimer>

namespace brokerscope {
namespace {

// An outage is reported once, and nothing may ever need that broker again.
constexpr std::int64_t kOutageExpiryMs = 60'000;
// Polling takes at most a fiftieth of the time.
constexpr int kIdlePerPoll = 50;
constexpr std::chrono::milliseconds kMaxPollInterval = std::chrono::minutes(2);
constexpr std::chrono::milliseconds kAddressCheckInterval{250};

}  // namespace

ConnectionMonitor::ConnectionMonitor(Workbench& workbench, QObject* parent) : QObject(parent), m_workbench(workbench) {
    m_timer.setInterval(kPollInterval);
    m_timer.callOnTimeout(this, &ConnectionMonitor::poll);
    m_addressTimer.callOnTimeout(this, &ConnectionMonitor::checkAddresses);
}

void ConnectionMonitor::reset() {
    m_snapshot.reset();
    m_metadataFailure.reset();
    m_unreachable.clear();
    m_isDown = false;
    m_timer.setInterval(kPollInterval);
    m_lastPollDuration = {};
    m_addressProblem.reset();
    m_mappingSearch.cancel();
    m_hintSearch.cancel();
    m_hasSearchedMappings = false;
    Q_EMIT problemChanged();
}

bool ConnectionMonitor::setSnapshot(const std::shared_ptr<const ClusterSnapshot>& snapshot) {
    const auto previous = std::exchange(m_snapshot, snapshot);
    snapshot ? m_addressTimer.start(kAddressCheckInterval) : m_addressTimer.stop();
    checkAddresses();
    return !m_isPollInFlight || !previous || !snapshot || previous->brokers != snapshot->brokers ||
           previous->topics != snapshot->topics;
}

void ConnectionMonitor::setMetadataFailure(std::shared_ptr<const MetadataFailure> failure) {
    m_hintSearch.cancel();
    if (failure != m_metadataFailure) {
        m_metadataFailure = std::move(failure);
        m_isDown = false;
        Q_EMIT problemChanged();
        Q_EMIT healthChanged();
    }
}

void ConnectionMonitor::observe(const Exchange& exchange) {
    if (exchange.client != nullptr) {
        return;  // the proxy may have generated the response
    }
    const auto before = std::tuple(health(), message(), m_unreachable.size());
    if (exchange.response != nullptr) {
        // A lone broker has two addresses, if it was bootstrapped by another name than it advertises.
        const bool isOnlyBroker = m_snapshot && m_snapshot->brokers.size() == 1;
        std::erase_if(m_unreachable, [&](const auto& outage) {
            return isOnlyBroker || outage.first == exchange.broker ||
                   exchange.times.wallMs - outage.second > kOutageExpiryMs;
        });
        m_isDown = false;
        if (isOnlyBroker) {
            observeMetadata(exchange);
        }
    } else if (exchange.failure && m_snapshot &&
               (exchange.isOutage() || (exchange.internal && exchange.failure->error.id == MessageId::TimedOut))) {
        m_unreachable[exchange.broker] = exchange.times.wallMs;
        m_isDown = m_isDown || m_unreachable.size() >= m_snapshot->brokers.size();
        m_message = QString::fromStdString(exchange.failure->text());
    }
    if (before != std::tuple(health(), message(), m_unreachable.size())) {
        Q_EMIT healthChanged();
    }
}

// A broker under development may come back from a restart with a new mistake. The next good refresh ends that.
void ConnectionMonitor::observeMetadata(const Exchange& exchange) {
    if (!exchange.internal || exchange.apiKey != api_key::kMetadata || exchange.times.wallMs <= m_snapshot->wallMs ||
        !isMalformed(exchange) || m_hintSearch.isRunning()) {
        return;
    }
    const auto stored = m_workbench.exchanges()->find(exchange.id);
    const std::optional<TransportError> failed = failureOf(exchange);
    const bool isKnown =
        m_metadataFailure != nullptr && failed && m_metadataFailure->error.text() == failed->error.text();
    if (stored == nullptr || !failed || isKnown) {
        return;
    }
    MetadataFailure failure{
        .address = exchange.broker, .versions = nullptr, .error = failed->error, .exchange = stored};
    const auto addHint = [failure = std::move(failure), settings = m_workbench.settings()](const CancelToken&) mutable {
        const SchemaRegistry& registry = settings.registry != nullptr ? *settings.registry : SchemaRegistry::embedded();
        failure.hint = responseHint(registry, *failure.exchange, settings.schemas, settings.limits);
        return std::make_shared<const MetadataFailure>(std::move(failure));
    };
    m_hintSearch.start(this, addHint, std::bind_front(&ConnectionMonitor::setMetadataFailure, this));
}

void ConnectionMonitor::reportRefreshFailure(const QString& message) {
    if (isUnverifiable()) {
        return;  // it does respond, and observe() sees when that ends
    }
    m_isDown = true;
    m_message = message;
    Q_EMIT healthChanged();
}

StatusKind ConnectionMonitor::health() const {
    if (!m_isDown && m_addressProblem) {
        return m_addressProblem->severity;
    }
    if (m_isDown) {
        return StatusKind::Error;
    }
    return m_unreachable.empty() && m_metadataFailure == nullptr ? StatusKind::Ok : StatusKind::Warning;
}

QString ConnectionMonitor::message() const {
    const bool isReplaced = m_addressProblem && m_addressProblem->isReplaced;
    return (m_isDown || !m_unreachable.empty()) && !isReplaced ? m_message : QString();
}

QString ConnectionMonitor::summary() const {
    if (m_addressProblem && (!m_isDown || m_addressProblem->severity == StatusKind::Error)) {
        return m_addressProblem->summary;
    }
    if (m_isDown) {
        return tr("Unreachable");
    }
    if (m_metadataFailure != nullptr) {
        return isUnverifiable() ? tr("Malformed metadata") : tr("Connected, without metadata");
    }
    return m_unreachable.empty() ? QString() : tr("%1 unreachable").arg(unusableAddresses().join(QStringLiteral(", ")));
}

QStringList ConnectionMonitor::unusableAddresses() const {
    if (health() == StatusKind::Error) {
        return {QString()};
    }
    if (m_addressProblem) {
        return {m_addressProblem->address};
    }
    QStringList addresses;
    for (const auto& [address, since] : m_unreachable) {
        addresses.append(QString::fromStdString(address.toString()));
    }
    return addresses;
}

std::optional<ConnectionMonitor::AddressProblem> ConnectionMonitor::findAddressProblem() const {
    const ClusterSettings& settings = m_workbench.settings();
    if (m_snapshot == nullptr || settings.identity == nullptr) {
        return std::nullopt;
    }
    const ClusterIdentity& identity = *settings.identity;
    const auto problems = identity.problems();
    if (problems.empty()) {
        return std::nullopt;
    }
    const auto mismatch =
        std::ranges::find_if(problems, [](const auto& entry) { return isMismatch(entry.second.error); });
    const auto& [address, first] = mismatch != problems.end() ? *mismatch : *problems.begin();
    const bool isOtherCluster = first.error.id == MessageId::ClusterMismatch;
    std::string text = failureCause(withoutExplanation(first.error)).message + '.';
    if (!isMismatch(first.error)) {
        text.insert(0, identity.explainUnreachable(address).evidence + ": ");
    }
    AddressProblem problem;
    problem.address = QString::fromStdString(address.toString());
    problem.isReplaced = isOtherCluster && mappedAddress(settings.resolve, address) ==
                                               mappedAddress(settings.resolve, m_snapshot->answeredBy);
    problem.severity = problem.isReplaced || identity.isEveryBrokerUnusable() ? StatusKind::Error : StatusKind::Warning;
    problem.summary = (isOtherCluster            ? tr("%1 leads to another cluster")
                       : isMismatch(first.error) ? tr("%1 leads to another broker")
                                                 : tr("Advertised address unreachable: %1"))
                          .arg(problem.address);
    problem.message = QString::fromStdString(text);
    if (m_snapshot->brokerAt(address) != nullptr) {
        std::ranges::transform(identity.workingMappings(), std::back_inserter(problem.mappings),
                               &QString::fromStdString);
    }
    return problem;
}

void ConnectionMonitor::checkAddresses() {
    if (auto problem = findAddressProblem(); problem != m_addressProblem) {
        m_addressProblem = std::move(problem);
        Q_EMIT problemChanged();
        Q_EMIT healthChanged();
    }
    if (m_addressProblem && !m_addressProblem->isReplaced && !std::exchange(m_hasSearchedMappings, true)) {
        const auto search = [settings = m_workbench.settings()](const CancelToken& cancel) {
            searchBrokerMappings(settings, cancel);
            return true;
        };
        m_mappingSearch.start(this, search, [this](bool /*isDone*/) { checkAddresses(); });
    }
}

void ConnectionMonitor::addMappings(const QStringList& mappings) {
    for (const QString& mapping : mappings) {
        if (const auto parsed = parseAddressMapping({}, mapping.toStdString())) {
            m_mappings[m_workbench.settings().bootstrap][parsed->first] = parsed->second;
        }
    }
}

QStringList ConnectionMonitor::mappings() const {
    ClusterSettings own;
    own.bootstrap = m_workbench.settings().bootstrap;
    applyMappings(own);
    QStringList texts;
    for (const auto& [from, to] : own.resolve) {
        texts.append(QString::fromStdString(addressMappingText(from, to)));
    }
    return texts;
}

void ConnectionMonitor::applyMappings(ClusterSettings& settings) const {
    if (const auto own = m_mappings.find(settings.bootstrap); own != m_mappings.end()) {
        for (const auto& [from, to] : own->second) {
            settings.resolve[from] = to;
        }
    }
}

void ConnectionMonitor::setPolling(bool polling) {
    if (polling == m_timer.isActive()) {
        return;
    }
    polling ? m_timer.start() : m_timer.stop();
    if (polling && m_snapshot && localTimeMs() - m_snapshot->wallMs > m_timer.interval()) {
        poll();
    }
}

void ConnectionMonitor::reportPollDuration(std::chrono::milliseconds duration) {
    if (!m_unreachable.empty()) {
        duration = std::min(duration, m_lastPollDuration);
    }
    const auto idle = kIdlePerPoll * std::min(duration, m_lastPollDuration);
    m_lastPollDuration = duration;
    m_timer.setInterval(std::clamp<std::chrono::milliseconds>(idle, kPollInterval, kMaxPollInterval));
}

void ConnectionMonitor::poll() {
    if ((m_snapshot == nullptr && m_metadataFailure == nullptr) || std::exchange(m_isPollInFlight, true)) {
        return;
    }
    if (m_metadataFailure != nullptr) {
        const auto finish = [this] { m_isPollInFlight = false; };
        const auto take = [finish](const Result<ClusterView>& /*view*/) { finish(); };
        whenDone(m_workbench.refreshIfReconnected(), this, take, finish);
        return;
    }
    QElapsedTimer clock;
    clock.start();
    whenDone(m_workbench.refresh(), this, [this, clock](const Result<ClusterView>& view) {
        m_isPollInFlight = false;
        if (view && m_addressProblem) {
            m_workbench.brokerVersions();  // tries the addresses again
        }
        reportPollDuration(std::chrono::milliseconds(view ? clock.elapsed() : 0));
    });
}

}  // namespace brokerscope
