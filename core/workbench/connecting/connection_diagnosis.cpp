#include "core/workbench/connecting/connection_diagnosis.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/net/login/connection_security.h"
#include "core/schema/definitions/api_keys.h"
#include "core/security/refusals/client_refusals.h"
#include "core/security/security_error.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/connecting/cluster_warnings.h"
#include "core/workbench/connecting/mapping_search.h"
#include "core/workbench/workbench.h"

#include <QElapsedTimer>
#include <QHostInfo>

#include <fmt/format.h>
#include <mutex>

namespace brokerscope {
namespace {

// Collects the steps of the first connection. Later ones, for a probe or to other brokers, repeat them.
class StepLog {
public:
    StepLog() { m_clock.start(); }

    void add(ConnectionStep step, bool ok, StepDetails details) {
        const std::lock_guard lock(m_mutex);
        if (m_steps.empty() || (m_steps.back().ok && step > m_steps.back().step)) {
            const qint64 now = m_clock.nsecsElapsed();
            m_steps.push_back(
                {step, ok, static_cast<double>(now - std::exchange(m_lastNs, now)) / 1e6, std::move(details)});
        } else if (!ok && step == m_steps.back().step) {
            // In TLS 1.3 a client certificate is refused after the handshake.
            m_steps.back().ok = false;
        }
    }

    ConnectionStep lastStep() {
        const std::lock_guard lock(m_mutex);
        return m_steps.back().step;
    }

    ConnectionDiagnosis finish(std::optional<FailureCause> cause = std::nullopt) {
        const std::lock_guard lock(m_mutex);
        return {m_steps, std::move(cause)};
    }

    // `step` counts unless a step has reported its own failure.
    ConnectionDiagnosis fail(ConnectionStep step, FailureCause cause, StepDetails details = {}) {
        add(step, false, std::move(details));
        return finish(std::move(cause));
    }

private:
    std::mutex m_mutex;
    QElapsedTimer m_clock;
    qint64 m_lastNs = 0;
    std::vector<DiagnosisStep> m_steps;
};

ConnectionStep stepAfter(ConnectionStep last, const SecuritySettings& security, const FailureCause& cause) {
    if (last == ConnectionStep::Dns) {
        return ConnectionStep::Tcp;
    }
    if (last == ConnectionStep::Tcp && (security.tls || cause.code == kTlsRequired)) {
        return ConnectionStep::Tls;
    }
    if (last < ConnectionStep::ApiVersions) {
        return ConnectionStep::ApiVersions;
    }
    const bool wantsSasl = security.sasl || cause.code == messageCode(MessageId::SaslRequired);
    return last < ConnectionStep::Sasl && wantsSasl ? ConnectionStep::Sasl : ConnectionStep::Metadata;
}

FailureCause stateOfBroker(const BrokerVersions& broker) {
    if (broker.failure) {
        return failureCause(withoutExplanation(*broker.failure));
    }
    if (broker.api(api_key::kMetadata) != nullptr || broker.api(api_key::kDescribeQuorum) == nullptr) {
        return {{}, "reachable", {}};
    }
    return {std::string(messageCode(MessageId::ControllerListener)),
            fmt::format("Broker {} advertises {}, which is a controller listener: it serves no topics or groups",
                        broker.brokerId, broker.endpoint.toString()),
            "Correct that broker's advertised.listeners, so that it names the port of the listener itself."};
}

void warnOfMissingRoot(ConnectionDiagnosis& diagnosis) {
    for (const std::string& root : stepDetail(diagnosis, ConnectionStep::Tls, kMissingRootDetail)) {
        diagnosis.warnings.push_back({"TRUSTSTORE_LACKS_ROOT",
                                      fmt::format("The truststore lacks the root certificate {}. Java accepts that, "
                                                  "but librdkafka and kcat refuse the broker",
                                                  root),
                                      "For those clients, add that root to the file in ssl.ca.location."});
    }
}

void warnOfRefusedConfig(const ClientConfig& config, ConnectionDiagnosis& diagnosis) {
    for (ClientRefusal& refusal : clientRefusals(config)) {
        diagnosis.warnings.push_back(
            {std::string(messageCode(MessageId::BadConfig)), std::move(refusal.message), std::move(refusal.nextStep)});
    }
}

ConnectionDiagnosis diagnoseBrokers(Workbench& workbench, const ClusterView& view, StepLog& log,
                                    const std::vector<Endpoint>& allBootstrap, const CancelToken& cancel) {
    const ClusterSnapshot& cluster = *view.snapshot;
    std::vector<std::string> lines;
    std::optional<FailureCause> cause;
    std::set<std::int32_t> failedBrokers;
    using AllVersions = std::vector<std::shared_ptr<const BrokerVersions>>;
    const AllVersions versions = awaitResult(workbench.brokerVersions(), cancel).value_or(AllVersions());
    ClusterSettings searched = workbench.settings();
    searched.bootstrap = allBootstrap;
    searchBrokerMappings(searched, cancel);
    for (const auto& broker : versions) {
        const std::string address = broker->endpoint.toString();
        const BrokerInfo* advertised = cluster.broker(broker->brokerId);
        const bool isFenced = advertised != nullptr && advertised->fenced;
        const FailureCause own = stateOfBroker(*broker);
        lines.push_back(
            fmt::format("{} at {}{}: {}", broker->brokerId, address, isFenced ? " (fenced)" : "", own.message));
        if (own.code.empty() || isFenced) {
            continue;
        }
        failedBrokers.insert(broker->brokerId);
        if (!broker->failure || isMismatch(*broker->failure) || (!cause && isSecurityError(broker->failure->id))) {
            cause = own;
        } else if (!cause) {
            const auto explanation = workbench.settings().identity->explainUnreachable(broker->endpoint);
            cause = {std::string(messageCode(MessageId::AdvertisedListenerUnreachable)),
                     explanation.evidence + ": " + own.message, explanation.nextStep};
        }
    }
    StepDetails details{{"brokers", std::move(lines)}};
    if (auto mappings = workbench.settings().identity->workingMappings(); cause && !mappings.empty()) {
        details.emplace_back("mappings", std::move(mappings));
    }
    log.add(ConnectionStep::Brokers, !cause, std::move(details));
    ConnectionDiagnosis diagnosis = log.finish(std::move(cause));
    diagnosis.warnings = clusterWarnings(cluster, ClusterClient(workbench, {cancel, kBriefRetryPeriod}), failedBrokers);
    warnOfMissingRoot(diagnosis);
    return diagnosis;
}

Result<StepDetails> checkConfig(const ClusterSettings& settings) {
    const SecuritySettings& security = securityOf(settings);
    if (settings.security != nullptr && !settings.security->tlsContext()) {
        return std::unexpected(settings.security->tlsContext().error());
    }
    return StepDetails{{"bootstrap", settings.bootstrap.front().toString()},
                       {"securityProtocol", std::string(securityProtocolName(security))}};
}

Result<StepDetails> checkDns(const ClusterSettings& settings) {
    // A proxy resolves the brokers' names itself.
    const std::string host =
        (settings.socks5 ? settings.socks5->address : mappedAddress(settings.resolve, settings.bootstrap.front())).host;
    const QHostAddress literal(QString::fromStdString(host));
    const QHostInfo info = literal.isNull() ? QHostInfo::fromName(QString::fromStdString(host)) : QHostInfo();
    std::vector<std::string> addresses;
    for (const QHostAddress& address : literal.isNull() ? info.addresses() : QList{literal}) {
        addresses.push_back(address.toString().toStdString());
    }
    if (addresses.empty()) {
        return failure(MessageId::HostUnknown, {host, info.errorString().toStdString()});
    }
    StepDetails details{{"addresses", std::move(addresses)}};
    if (settings.socks5) {
        details.emplace_back("socks5", settings.socks5->toString());
    }
    return details;
}

ConnectionDiagnosis diagnoseAddress(ClusterSettings settings, const Endpoint& address, const CancelToken& cancel) {
    const std::vector<Endpoint> allBootstrap = std::exchange(settings.bootstrap, {address});
    settings.negotiate = true;
    StepLog log;
    for (const auto& [step, check] :
         {std::pair{ConnectionStep::Config, &checkConfig}, {ConnectionStep::Dns, &checkDns}}) {
        const auto details = check(settings);
        if (!details) {
            return log.fail(step, failureCause(details.error()));
        }
        log.add(step, true, *details);
    }
    settings.onStep = std::bind_front(&StepLog::add, &log);
    Workbench workbench;
    const auto view = awaitResult(workbench.connectToCluster(settings), cancel);
    if (!view) {
        FailureCause cause = failureCause(view.error(), workbench.exchanges()->since({}));
        if (settings.socks5 && log.lastStep() == ConnectionStep::Dns) {
            cause.nextStep = "Check that the SOCKS5 proxy runs, accepts your login, and can reach this address.";
        }
        return log.fail(stepAfter(log.lastStep(), securityOf(settings), cause), cause);
    }
    if (view->metadataFailure != nullptr) {
        return log.fail(ConnectionStep::Metadata, failureCause(*view->metadataFailure));
    }
    const ClusterSnapshot& cluster = *view->snapshot;
    if (cluster.fromController) {
        return log.fail(
            ConnectionStep::Metadata,
            {std::string(messageCode(MessageId::ControllerListener)),
             cluster.answeredBy.toString() + " is a controller listener: it serves no Metadata, topics or groups",
             "Use a broker's port, unless you mean to send requests to the controller."});
    }
    log.add(ConnectionStep::Metadata, true,
            {{"clusterId", cluster.clusterId},
             {"brokers", std::ssize(cluster.brokers)},
             {"topics", std::ssize(cluster.topics)}});
    return diagnoseBrokers(workbench, *view, log, allBootstrap, cancel);
}

}  // namespace

ConnectionDiagnosis diagnoseConnection(const Result<ClusterSettings>& settings, const CancelToken& cancel) {
    if (!settings || settings->bootstrap.empty()) {
        const Error error =
            settings ? Error{MessageId::Other, {"no bootstrap servers"}, std::nullopt, {}} : settings.error();
        return StepLog().fail(ConnectionStep::Config, failureCause(error));
    }
    std::optional<ConnectionDiagnosis> furthest;
    std::vector<std::string> unusable;
    for (const Endpoint& address : settings->bootstrap) {
        ConnectionDiagnosis diagnosis = diagnoseAddress(*settings, address, cancel);
        if (diagnosis.steps.back().step == ConnectionStep::Brokers || cancel.isCancelled()) {
            furthest = std::move(diagnosis);
            break;
        }
        unusable.push_back(address.toString() + ": " + diagnosis.cause->code);
        if (!furthest || diagnosis.steps.back().step > furthest->steps.back().step) {
            furthest = std::move(diagnosis);
        }
    }
    if (!unusable.empty() && settings->bootstrap.size() > 1) {
        furthest->steps.front().details.emplace_back("unusable", std::move(unusable));
    }
    if (settings->config != nullptr) {
        warnOfRefusedConfig(*settings->config, *furthest);
    }
    return *furthest;
}

std::string_view stepName(ConnectionStep step) {
    constexpr std::array kNames{"config", "dns", "tcp", "tls", "apiVersions", "token", "sasl", "metadata", "brokers"};
    return kNames[static_cast<std::size_t>(step)];
}

std::vector<std::string> stepDetail(const ConnectionDiagnosis& diagnosis, ConnectionStep step, std::string_view name) {
    const auto found = std::ranges::find(diagnosis.steps, step, &DiagnosisStep::step);
    if (found == diagnosis.steps.end()) {
        return {};
    }
    for (const auto& [key, value] : found->details) {
        if (key == name) {
            return stepValueLines(value);
        }
    }
    return {};
}

std::vector<std::string> stepValueLines(const StepValue& value) {
    if (const auto* number = std::get_if<std::int64_t>(&value)) {
        return {std::to_string(*number)};
    }
    const auto* text = std::get_if<std::string>(&value);
    return text != nullptr ? std::vector{*text} : std::get<std::vector<std::string>>(value);
}

}  // namespace brokerscope
