#include "app/cli/live/live_cluster.h"
#include "core/base/strings/counted.h"
#include "core/text/hint_text.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/qt_application.h"
#include "app/cli/output/exchange_output.h"
#include "app/cli/support/waiting_line.h"
#include "core/base/hex.h"
#include "core/base/strings/control_characters.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/version_fallbacks.h"
#include "core/exchange/exchange.h"
#include "core/schema/definitions/api_keys.h"
#include "core/security/security_error.h"
#include "core/text/decode_answer.h"
#include "core/text/diagnostic_json.h"
#include "core/text/exchanges/missing_acl.h"
#include "core/text/text_tree.h"
#include "core/workbench/await_result.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/connecting/failure_cause.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <ostream>
#include <set>

namespace brokerscope {

namespace {

constexpr std::size_t kToldBytes = 256;  // of an answer that cannot be read

std::string withAddress(const Endpoint& endpoint, const std::string& sentence) {
    const std::string address = endpoint.toString();
    return sentence.find(address) != std::string::npos ? sentence : address + ": " + sentence;
}

// The command's own thread is waiting meanwhile.
void warnOfUnusableBrokers(const CommandContext& context, ClusterSettings& settings) {
    if (context.global.quiet || context.streams.threadSafeErr == nullptr) {
        return;
    }
    settings.onUnusableBroker = [file = context.streams.threadSafeErr,
                                 reported = std::make_shared<std::set<Endpoint>>()](const Endpoint& broker,
                                                                                    const Error& error) {
        if (reported->insert(broker).second) {
            const std::string line = "bscope: warning: " + escapedControls(error.text(), LineBreaks::Escaped) + '\n';
            std::ignore = std::fputs(line.c_str(), file);
        }
    };
}

}  // namespace

LiveCluster::LiveCluster(const ExchangeStoreLimits& kept) {
    m_application = qtApplicationUnlessPresent();
    m_workbench = std::make_unique<Workbench>(std::make_shared<ExchangeStore>(kept));
}

LiveCluster::~LiveCluster() {
    reportMissingAcls();
    reportVersionFallbacks();
    // What is cancelled now is recorded too.
    m_workbench.reset();
    endRecording();
}

void LiveCluster::reportMissingAcls() const {
    if (m_context == nullptr) {
        return;
    }
    std::set<std::string> acls;
    for (const auto& exchange : m_workbench->exchanges()->since({})) {
        std::ranges::move(missingAcls(m_context->registry(), *exchange, m_context->choice(), m_context->limits),
                          std::inserter(acls, acls.end()));
    }
    // Many commands look that topic up in passing, and those that need it report so themselves.
    acls.erase("Metadata needs DESCRIBE on topic __consumer_offsets");
    constexpr std::size_t kMaxReportedAcls = 10;
    std::for_each_n(acls.begin(), std::min(acls.size(), kMaxReportedAcls),
                    [this](const std::string& acl) { m_context->remark("bscope: denied by ACLs: " + acl); });
    if (acls.size() > kMaxReportedAcls) {
        m_context->remark("bscope: denied by ACLs: " + std::to_string(acls.size() - kMaxReportedAcls) + " more");
    }
}

void LiveCluster::reportVersionFallbacks() {
    if (m_view.versions == nullptr || m_view.versions->fallbacks == nullptr) {
        return;
    }
    for (const Diagnostic& warning : m_view.versions->fallbacks->warnings()) {
        if (m_reportedFallbacks.insert(warning.text()).second) {
            m_context->remark("bscope: warning: " + warning.text());
        }
    }
}

int LiveCluster::beginRecording(const CommandContext& context, const ClusterSettings& settings) {
    m_context = &context;
    if (!context.connection.record || m_recording != nullptr) {
        return kDone;
    }
    auto begun =
        RunRecording::begin(*context.connection.record, m_workbench->exchanges(), settings, context.global.unmask);
    if (!begun) {
        return context.fail(begun.error());
    }
    m_recording = std::move(*begun);
    return kDone;
}

void LiveCluster::endRecording() {
    if (m_recording != nullptr) {
        finishRecording(*m_context, *m_recording);
    }
}

void finishRecording(const CommandContext& context, RunRecording& recording) {
    const RecordingStatus status = recording.stop();
    if (status.error) {
        context.failAfterCommand(kUsageError, errorLine(*status.error));
    }
    if (status.lost > 0) {
        context.failAfterCommand(kDataError,
                                 "the recording is incomplete: " + counted(status.lost, "exchange") + " not recorded");
    }
}

void warnOfUnverifiedTls(const CommandContext& context, const ClusterSettings& settings) {
    if (const auto& tls = securityOf(settings).tls; tls && !(tls->verifyCertificate && tls->verifyHostName)) {
        context.remark(tls->verifyCertificate
                           ? "warning: host names are not verified (ssl.endpoint.identification.algorithm)"
                           : "warning: certificates are not verified (enable.ssl.certificate.verification)");
    }
}

int LiveCluster::connect(const CommandContext& context) {
    auto settings = clusterSettings(context);
    if (!settings) {
        return context.fail(settings.error());
    }
    warnOfUnverifiedTls(context, *settings);
    warnOfUnusableBrokers(context, *settings);
    if (const int status = beginRecording(context, *settings); status != kDone) {
        return status;
    }
    if (!settings->negotiate) {
        m_workbench->useCluster(std::move(*settings));
        return kDone;
    }
    Result<ClusterView> view =
        whileShowing(context, "connecting", [&] { return awaitResult(m_workbench->connectToCluster(*settings)); });
    // A listener with SASL refuses Metadata until the user's own requests have logged in.
    if (!view && securityOf(*settings).skipsLogin && !isSecurityError(view.error().id)) {
        view = awaitResult(m_workbench->reachCluster(*settings));
    }
    if (view) {
        m_view = *view;
        if (m_view.metadataFailure != nullptr) {
            const FailureCause cause = failureCause(*m_view.metadataFailure);
            context.remark("bscope: cluster metadata is unavailable: " + cause.message + ". " + cause.nextStep);
        }
        tellFallbacks(context);
        reportVersionFallbacks();
        return kDone;
    }
    m_failure = sentenceOf(view.error());
    return fail(context, view.error());
}

int LiveCluster::fail(const CommandContext& context, const Error& error) const {
    const int status = isConfigError(error.id)              ? kUsageError
                       : statusOfError(error) == kDataError ? kDataError
                                                            : kNoAnswer;
    context.fail(status, sentenceOf(error));
    const auto failed = failedWith(error);
    if (const FailureCause cause = failureCause(error, failed); cause.code == kTlsRequired) {
        context.fail(status, cause.nextStep);
    }
    if (context.global.format == "json") {
        context.line(unreachedJson(error, failed));
    } else {
        tellAnswers(context, failed);
    }
    return status;
}

std::vector<std::shared_ptr<const Exchange>> LiveCluster::failedWith(const Error& error) const {
    auto all = m_workbench->exchanges()->since({});
    std::erase_if(all, [](const auto& exchange) { return !failureOf(*exchange); });
    if (error.id == MessageId::NoBroker) {
        return all;
    }
    // The last one: it ended what the error ended.
    const auto found = std::find_if(all.rbegin(), all.rend(),
                                    [&error](const auto& exchange) { return failureOf(*exchange)->error == error; });
    return found == all.rend() ? decltype(all){} : decltype(all){*found};
}

std::string LiveCluster::sentenceOf(const Error& error) const {
    const auto failed = failedWith(error);
    return failed.size() == 1 ? withAddress(failed.front()->broker, errorLine(error)) : errorLine(error);
}

void LiveCluster::tellFallbacks(const CommandContext& context) const {
    std::vector<std::string> told;
    const auto tell = [&](std::string sentence) {
        if (std::ranges::find(told, sentence) == told.end()) {
            context.remark("bscope: " + sentence);
            told.push_back(std::move(sentence));
        }
    };
    for (const AddressFailure& address : m_view.unusable) {
        tell(withAddress(address.address, errorLine(address.error.error)));
    }
    for (const std::shared_ptr<const Exchange>& exchange : m_workbench->exchanges()->since({})) {
        const auto failed = exchange->apiKey == api_key::kApiVersions && exchange->internal
                                ? failureOf(*exchange)
                                : std::optional<TransportError>();
        if (failed && failed->error.id == MessageId::AnswerMalformed) {
            tell("warning: " + errorLine(failed->error) + ". Using ApiVersions v0");
        } else if (failed) {
            tell(withAddress(exchange->broker, errorLine(failed->error)));
        }
    }
}

std::vector<std::shared_ptr<const Exchange>> LiveCluster::unasked() const {
    auto exchanges = m_workbench->exchanges()->since({});
    std::erase_if(exchanges, [](const std::shared_ptr<const Exchange>& exchange) {
        return exchange->request != nullptr || exchange->response == nullptr;
    });
    return exchanges;
}

int LiveCluster::tellUnasked(const CommandContext& context, int status) const {
    for (const std::shared_ptr<const Exchange>& exchange : unasked()) {
        status = std::max(status, context.fail(kDataError, unaskedRemark(*exchange).text()));
        for (const Diagnostic& note : exchange->notes) {
            context.remark("bscope: " + problemLine(note));
        }
    }
    return status;
}

int LiveCluster::tellRefusals(const CommandContext& context,
                              const std::vector<std::shared_ptr<const BrokerVersions>>& brokers, int status) const {
    for (const std::shared_ptr<const BrokerVersions>& broker : brokers) {
        if (broker->failure) {
            status = std::max(status, context.fail(kDataError, errorLine(*broker->failure)));
        } else if (broker->errorCode != 0) {
            const std::string code = context.registry().errorName(broker->errorCode);
            status = std::max(status, context.fail(kDataError, fmt::format("{} responded to ApiVersions with {}",
                                                                           broker->endpoint.toString(), code)));
        }
    }
    return status;
}

void LiveCluster::tellAnswers(const CommandContext& context,
                              const std::vector<std::shared_ptr<const Exchange>>& failed) const {
    for (const std::shared_ptr<const Exchange>& exchange : failed) {
        if (failed.size() > 1 && exchange->response != nullptr) {
            context.remark("bscope: " + withAddress(exchange->broker, failureOf(*exchange)->text()));
        }
        tellAnswer(context, *exchange);
    }
}

void LiveCluster::tellAnswer(const CommandContext& context, const Exchange& exchange) const {
    for (const Diagnostic& note : exchange.notes) {
        context.remark("bscope: " + problemLine(note));
    }
    for (const EncodingRepair& repair : exchangeRepairs(context.registry(), exchange)) {
        context.remark("hint: " + repair.message);
    }
    const auto answer = responseTree(context.registry(), exchange, context.choice(), context.limits);
    if (answer == nullptr) {
        return;
    }
    const NodeRef root = NodeRef::root(answer);
    if (bodyNode(root).isValid()) {
        context.remark("partial response:");
        writeTree(root, context.readable(), [&context](std::string_view text) { context.remark(text); });
        return;
    }
    const ByteView bytes = *exchange.response;
    const ByteView told = bytes.first(std::min(bytes.size(), kToldBytes));
    context.remark(fmt::format("received: {}{}", toHex(told),
                               told.size() < bytes.size() ? fmt::format(" … {} bytes in total", bytes.size()) : ""));
}

int LiveCluster::readVersions(const CommandContext& context,
                              std::vector<std::shared_ptr<const BrokerVersions>>& versions) {
    if (context.connection.noNegotiation) {
        return context.fail(kUsageError, "this command requires ApiVersions and cannot be used with --no-negotiation");
    }
    if (const int status = connect(context); status != kDone) {
        return status;
    }
    // Where the metadata names no broker, the one that was asked is all that is known.
    if (m_view.snapshot == nullptr || (m_view.snapshot->brokers.empty() && m_view.versions != nullptr)) {
        versions.push_back(m_view.versions);
        return kDone;
    }
    const auto answered =
        whileShowing(context, "waiting for the brokers", [&] { return awaitResult(m_workbench->brokerVersions()); });
    if (!answered) {
        return fail(context, answered.error());
    }
    for (const auto& broker : *answered) {
        if (broker->failure && isMismatch(*broker->failure)) {
            return fail(context, *broker->failure);
        }
        if (broker->failure) {
            context.remark("bscope: broker " + std::to_string(broker->brokerId) + " (" + broker->endpoint.toString() +
                           ") did not report its API versions: " + errorLine(*broker->failure));
        } else {
            versions.push_back(broker);
        }
    }
    // The addresses of the metadata may be of no use from here.
    if (versions.empty() && m_view.versions != nullptr && !m_view.versions->failure) {
        context.remark("bscope: showing the versions of " + m_view.versions->endpoint.toString() +
                       ", the connected broker");
        versions.push_back(m_view.versions);
    }
    return versions.empty() ? fail(context, {MessageId::NoVersionsTold, {}, std::nullopt, {}}) : kDone;
}

int statusOfError(const Error& error) {
    if (error.id == MessageId::AnswerMalformed || error.id == MessageId::RequestRefused ||
        error.id == MessageId::BrokerLost) {
        return kDataError;
    }
    if (isSecurityError(error.id) || isMismatch(error) || error.id == MessageId::GroupUnanswered) {
        return isConfigError(error.id) ? kUsageError : kNoAnswer;
    }
    static constexpr std::array kUnreached{
        MessageId::NoBroker,
        MessageId::ConnectRefused,
        MessageId::HostUnknown,
        MessageId::TimedOut,
        MessageId::NotKafka,
        MessageId::Cancelled,
        MessageId::ConnectionClosed,
        MessageId::FrameSizeNegative,
        MessageId::FrameSizeTooLarge,
        MessageId::FrameSizeZero,
        MessageId::FrameSizeTooSmall,
        MessageId::CorrelationUnexpected,
        MessageId::ReauthenticationFailed,
    };
    return std::find(kUnreached.begin(), kUnreached.end(), error.id) != kUnreached.end() ? kNoAnswer : kUsageError;
}

}  // namespace brokerscope
