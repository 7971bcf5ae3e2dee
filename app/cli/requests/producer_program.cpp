#include "app/cli/requests/producer_program.h"

#include "core/base/strings/rounded_duration.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/connecting/user_command.h"
#include <QDeadlineTimer>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using namespace std::chrono_literals;

constexpr int kProducedValues = 60;
constexpr auto kValueInterval = 50ms;
constexpr auto kMaxProducerStart = 20s;
constexpr auto kMaxFirstProduce = 2s;  // after its first request; a program may read all input before it sends
constexpr int kProducerPollMs = 10;
constexpr qsizetype kMaxProducerLineBytes = 4096;
constexpr qsizetype kProducerErrorBytes = 300;

class ProducerProcess {
public:
    ProducerProcess(const ProducerProgram& program, const ExchangeStore& traffic, const CancelToken& cancel)
        : m_program(program), m_traffic(traffic), m_cancel(cancel), m_lastSeen(ExchangeId{traffic.status().appended}) {
        for (int number = 0; number < kProducedValues; ++number) {
            m_claims.isOk[fmt::format("r{:03}", number)] = false;
        }
    }

    ProducerClaims run() {
        if (!start()) {
            m_claims.problem =
                fmt::format("cannot run {}: {}", m_program.command.front(), m_process.errorString().toStdString());
            return m_claims;
        }
        feed();
        wait(m_program.timeout);
        if (m_process.state() != QProcess::NotRunning) {
            m_claims.problem = fmt::format("the program was ended: it still ran {} after its last line (see --wait)",
                                           roundedDuration(m_program.timeout.count()));
        }
        m_process.end();
        collect();
        readReport(m_line);
        conclude();
        return m_claims;
    }

private:
    bool start() {
        QStringList words;
        std::ranges::transform(m_program.command, std::back_inserter(words), &QString::fromStdString);
        auto environment = m_process.processEnvironment();
        environment.insert(QStringLiteral("BROKERSCOPE_BOOTSTRAP"), QString::fromStdString(m_program.bootstrap));
        environment.insert(QStringLiteral("BROKERSCOPE_TOPIC"), QString::fromStdString(m_program.topic));
        m_process.setProcessEnvironment(environment);
        return m_process.startProgram(words);
    }

    // The first value goes alone, until the program shows that it is ready.
    void feed() {
        for (const auto& [value, isOk] : m_claims.isOk) {
            if (m_process.state() == QProcess::Running) {
                m_process.write(QByteArray::fromStdString(value + '\n'));
            }
            if (value == m_claims.isOk.begin()->first) {
                wait(std::min<std::chrono::milliseconds>(kMaxProducerStart, m_program.timeout),
                     [this] { return m_hasConnected; });
                wait(kMaxFirstProduce, [this] { return m_claims.produceRequests > 0; });
            }
            wait(kValueInterval);
        }
        m_process.closeWriteChannel();
    }

    void wait(
        std::chrono::milliseconds time, const std::function<bool()>& isDone = [] { return false; }) {
        const QDeadlineTimer deadline(time, Qt::PreciseTimer);
        while (m_process.state() != QProcess::NotRunning && !deadline.hasExpired() && !m_cancel.isCancelled() &&
               !isDone()) {
            m_process.waitForFinished(kProducerPollMs);
            collect();
        }
    }

    void collect() {
        QList<QByteArray> lines = (m_line + m_process.readAllStandardOutput()).split('\n');
        m_line = lines.takeLast().left(kMaxProducerLineBytes);
        for (const QByteArray& line : lines) {
            readReport(line);
        }
        m_errors = (m_errors + m_process.readAllStandardError()).right(kProducerErrorBytes);
        for (const auto& exchange : m_traffic.since(m_lastSeen)) {
            m_lastSeen = exchange->id;
            m_hasConnected = m_hasConnected || exchange->client != nullptr;
            m_claims.produceRequests += exchange->apiKey == api_key::kProduce && !exchange->internal ? 1 : 0;
        }
    }

    void readReport(const QByteArray& line) {
        const QList<QByteArray> words = line.simplified().split(' ');
        const std::string value = words.value(1).toStdString();
        if ((words.front() == "ok" || words.front() == "failed") && m_claims.isOk.contains(value)) {
            m_reports[value] = words.front() == "ok";
        }
    }

    // A program that confirms single values has not confirmed the others.
    void conclude() {
        const bool hasSucceeded = m_process.exitStatus() == QProcess::NormalExit && m_process.exitCode() == 0;
        const bool confirmsValues = std::ranges::any_of(m_reports, [](const auto& report) { return report.second; });
        for (auto& [value, isOk] : m_claims.isOk) {
            isOk = m_reports.contains(value) ? m_reports.at(value) : hasSucceeded && !confirmsValues;
        }
        if (!hasSucceeded) {
            const QByteArray last = m_errors.trimmed().split('\n').back();
            m_claims.lastError =
                fmt::format("{} {}{}{}", m_process.exitStatus() == QProcess::NormalExit ? "exit status" : "signal",
                            m_process.exitCode(), last.isEmpty() ? "" : ": ", last.toStdString());
        }
    }

    const ProducerProgram& m_program;
    const ExchangeStore& m_traffic;
    const CancelToken& m_cancel;
    ExchangeId m_lastSeen;
    UserCommand m_process{UserCommand::Group::Own};
    ProducerClaims m_claims;
    std::map<std::string, bool> m_reports;
    QByteArray m_line;  // incomplete
    QByteArray m_errors;
    bool m_hasConnected = false;
};

}  // namespace

ProducerClaims runProducer(const ProducerProgram& program, const ExchangeStore& traffic, const CancelToken& cancel) {
    return ProducerProcess(program, traffic, cancel).run();
}

}  // namespace brokerscope
