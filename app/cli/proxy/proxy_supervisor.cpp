#include "app/cli/proxy/proxy_supervisor.h"

#include "app/cli/live/live_cluster.h"
#include "core/base/files/output_file.h"
#include "core/base/files/output_kind.h"
#include "core/base/strings/counted.h"
#include "core/security/security_error.h"
#include "core/workbench/connecting/user_command.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QFileInfo>
#include <QThread>

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {

namespace {

constexpr int kSupervisorPollMs = 50;
constexpr int kTerminateGraceMs = 5000;
constexpr int kCleanUpMs = 10'000;
constexpr int kSignalStatusBase = 128;  // as in shells

std::string readyFileText(const ProxyStatus& status) {
    auto brokers = nlohmann::json::array();
    for (const ProxyPort& port : status.ports) {
        brokers.push_back({{"id", port.brokerId}, {"port", port.advertised.port}});
    }
    return nlohmann::json{{"bootstrap", status.bootstrap.toString()}, {"brokers", brokers}}.dump(
               -1, ' ', false, nlohmann::json::error_handler_t::replace) +
           '\n';
}

}  // namespace

Result<void> removeReadyFile(const std::string& path) {
    constexpr OutputKind kReadyFile{"a ready file",
                                    [](std::string_view start) { return start.starts_with(R"({"bootstrap":)"); }};
    QFile file(QString::fromStdString(path));
    if (path.empty() || !file.exists()) {
        return {};
    }
    return checkReplaceable(path, kReadyFile).and_then([&]() -> Result<void> {
        if (!QFileInfo(file).isFile() || isDescriptorPath(path)) {
            return failure(MessageId::FileUnwritable, {path, "not a regular file"});
        }
        if (!file.remove()) {
            return failure(MessageId::FileUnwritable, {path, file.errorString().toStdString()});
        }
        return {};
    });
}

ProxySupervisor::ProxySupervisor(Proxy& proxy, RuleSource& source, std::vector<FaultRule> rules, Options options)
    : m_proxy(proxy), m_source(source), m_options(std::move(options)), m_thread(QThread::create([this] { run(); })) {
    replaceRules(std::move(rules));
    m_thread->start();
}

ProxySupervisor::~ProxySupervisor() {
    stop();
}

void ProxySupervisor::awaitCommand() {
    if (m_hasStartedCommand) {
        m_thread->wait(QDeadlineTimer(kCleanUpMs));
    }
}

const ProxySupervisor::Outcome& ProxySupervisor::stop() {
    m_isStopping = true;
    m_thread->wait();
    return m_outcome;
}

void ProxySupervisor::run() {
    if (awaitCluster()) {
        if (!m_options.command.empty()) {
            runCommand();
        }
        while (m_options.command.empty() && !m_isStopping) {
            QThread::msleep(kSupervisorPollMs);
            reloadRules();
        }
        if (const auto removed = removeReadyFile(m_options.readyFile); !removed) {
            post({removed.error().text()});
        }
    }
    std::ranges::copy(m_rules, std::back_inserter(m_outcome.rules));
    std::ranges::copy(m_proxy.status().ruleHits, std::back_inserter(m_outcome.hits));
}

bool ProxySupervisor::awaitCluster() {
    const QDeadlineTimer deadline(m_options.timeout);
    const bool hasCommand = !m_options.command.empty();
    ProxyStatus status = m_proxy.status();
    for (; !status.isReady; status = m_proxy.status()) {
        const auto& error = status.startFailure;
        const bool isFinal = error && isSecurityError(error->id) && (hasCommand || !m_options.readyFile.empty());
        if (isFinal || (hasCommand && (m_isStopping || deadline.hasExpired()))) {
            fail(isFinal ? statusOfError(*error) : kNoAnswer,
                 fmt::format("{}: {}", hasCommand ? "the command was not run" : "the proxy is not ready",
                             error ? error->text() : "the cluster has not responded"));
            return false;
        }
        if (m_isStopping) {
            return false;
        }
        QThread::msleep(kSupervisorPollMs);
        reloadRules();
    }
    const auto saved =
        m_options.readyFile.empty() ? Result<void>() : saveFile(m_options.readyFile, asBytes(readyFileText(status)));
    if (!saved) {
        fail(kUsageError, saved.error().text());
    }
    return saved.has_value();
}

void ProxySupervisor::runCommand() {
    QStringList words;
    std::ranges::transform(m_options.command, std::back_inserter(words), &QString::fromStdString);
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("BROKERSCOPE_BOOTSTRAP"),
                       QString::fromStdString(m_proxy.status().bootstrap.toString()));
    UserCommand process(UserCommand::Group::Inherited, environment);
    process.setProcessChannelMode(QProcess::ForwardedChannels);
    process.setInputChannelMode(QProcess::ForwardedInputChannel);
    m_hasStartedCommand = true;
    if (!process.startProgram(words)) {
        fail(kUsageError,
             fmt::format("cannot run {}: {}", m_options.command.front(), process.errorString().toStdString()));
        return;
    }
    while (!m_isStopping && !process.waitForFinished(kSupervisorPollMs) && process.state() != QProcess::NotRunning) {
        reloadRules();
    }
    if (process.state() != QProcess::NotRunning) {
        post({"ending the command, which is still running"});
        process.terminate();
    }
    if (!process.waitForFinished(kTerminateGraceMs)) {
        process.end();
    }
    m_outcome.status = process.exitCode() + (process.exitStatus() == QProcess::CrashExit ? kSignalStatusBase : 0);
}

void ProxySupervisor::reloadRules() {
    auto rules = m_source.readIfChanged();
    if (rules && *rules) {
        replaceRules(std::move(**rules));
        post({fmt::format("reloaded {}: {} in force", m_source.file(), counted(m_rules.size(), "rule")), false});
    } else if (rules) {
        post({rules->error().text() + "; the previous rules stay in force"});
    }
}

void ProxySupervisor::replaceRules(std::vector<FaultRule> rules) {
    const std::vector<std::uint64_t> hits = m_proxy.status().ruleHits;
    m_proxy.setRules(rules);
    for (std::size_t i = 0; i < m_rules.size(); ++i) {
        if (std::ranges::count(rules, m_rules[i].text, &FaultRule::text) == 0) {
            m_outcome.rules.push_back(m_rules[i]);
            m_outcome.hits.push_back(hits[i]);
        }
    }
    m_rules = std::move(rules);
    for (const FaultRule& rule : m_rules) {
        if (!rule.warning.empty()) {
            post({fmt::format("warning: {}: {}", rule.text, rule.warning)});
        }
    }
}

void ProxySupervisor::fail(int status, std::string text) {
    m_outcome.status = status;
    post({std::move(text)});
}

void ProxySupervisor::post(Message message) {
    const std::lock_guard lock(m_mutex);
    m_messages.push_back(std::move(message));
}

void ProxySupervisor::printMessages(const CommandContext& context) {
    std::unique_lock lock(m_mutex);
    const std::vector<Message> messages = std::exchange(m_messages, {});
    lock.unlock();
    for (const Message& message : messages) {
        if (message.isProblem) {
            context.fail(kDone, message.text);
        } else {
            context.remark(message.text);
        }
    }
}

}  // namespace brokerscope
