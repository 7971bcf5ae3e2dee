#include "app/cli/requests/producer_check.h"
#include <QElapsedTimer>
#include <QFileInfo>
#include <QStandardPaths>

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/requests/producer_verdict.h"
#include "app/cli/streams/interruption.h"
#include "core/proxy/proxy.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/formats/junit_report.h"
#include "core/value/json_object.h"
#include "core/workbench/collections/scenario_run.h"
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

// A fault hits in the middle of the stream, if the run without one shows that the program sends enough requests.
constexpr std::uint64_t kRequestsBeforeFault = 2;
constexpr std::uint64_t kMinRequestsToSkip = 6;

struct ProducerFault {
    Scenario scenario;               // creates, reads and deletes the topic
    std::vector<std::string> rules;  // the first is the fault itself
};

// The run without a fault is always the first.
Result<std::vector<ProducerFault>> selectProducerFaults(const std::vector<std::string>& names) {
    const auto all =
        nlohmann::ordered_json::parse(embeddedText("resources/scenarios/producer_faults.json").value_or(""));
    std::set<std::string> unknown(names.begin(), names.end());
    std::vector<ProducerFault> faults;
    for (const auto& one : all.at("faults")) {
        const auto name = one.at("name").get<std::string>();
        if (unknown.erase(name) > 0 || names.empty() || faults.empty()) {
            faults.push_back(
                {{name, "producer", one.at("description").get<std::string>(), {}, all.at("scenario").dump()},
                 one.at("rules").get<std::vector<std::string>>()});
        }
    }
    if (!unknown.empty()) {
        return failure(MessageId::InvalidValue,
                       {"--producer", *unknown.begin(), "a fault of --list; the command goes after --"});
    }
    return faults;
}

// `result` is null in a listing.
void appendProducerJson(std::string& out, const ProducerFault& fault, const ProducerResult* result) {
    JsonObject object(out);
    object.add("scenario", fault.scenario.name);
    object.add("description", fault.scenario.rule);
    object.addJson("rules", nlohmann::json(fault.rules).dump());
    if (result != nullptr) {
        object.add("verdict", result->verdictName());
        object.add("lost", result->lost);
        object.add("duplicated", result->duplicated);
        object.add("reordered", result->reordered);
        object.add("failed", result->failed);
        object.add("message", result->message);
    }
}

class ProducerCheck {
public:
    ProducerCheck(const CommandContext& context, const ProducerCheckOptions& options, std::vector<ProducerFault> faults,
                  std::chrono::milliseconds wait)
        : m_context(context), m_options(options), m_faults(std::move(faults)), m_wait(wait) {}

    void list() const {
        for (const ProducerFault& fault : m_faults) {
            print(fault, nullptr, fmt::format("{:<24} {}", fault.scenario.name, fault.scenario.rule));
        }
    }

    int run(ScenarioRun& scenarios, Workbench& workbench, const CancelToken& cancel) {
        int status = kDone;
        for (const ProducerFault& fault : m_faults) {
            ProducerResult result{.message = m_stopReason};
            QElapsedTimer clock;
            clock.start();
            if (m_stopReason.empty()) {
                result = test(fault, scenarios, workbench, cancel);
            }
            const bool isAccepted = result.verdict > ProducerVerdict::NotRun ||
                                    std::ranges::count(m_options.allowed, result.verdictName()) > 0;
            addCase(fault, result, isAccepted).seconds = static_cast<double>(clock.elapsed()) / 1000;
            print(fault, &result,
                  fmt::format("  {}/{}  {:<24} {}{}{}", m_suite.cases.size(), m_faults.size(), fault.scenario.name,
                              result.verdictName(), result.message.empty() ? "" : ": ", escapedName(result.message)));
            if (!isAccepted || m_hasLeftovers) {
                status = kDataError;
            }
        }
        return status;
    }

    void addNotRun(const std::string& reason) {
        for (const ProducerFault& fault : m_faults) {
            addCase(fault, {.message = reason}, false);
        }
    }

    std::string junit() const { return junitXml({m_suite}); }

private:
    JunitCase& addCase(const ProducerFault& fault, const ProducerResult& result, bool isAccepted) {
        using Outcome = JunitCase::Outcome;
        const Outcome tested = isAccepted ? Outcome::Passed : Outcome::Failed;
        const Outcome untested = isAccepted ? Outcome::Skipped : Outcome::Error;
        return m_suite.cases.emplace_back(JunitCase{m_suite.name,
                                                    fault.scenario.name,
                                                    {},
                                                    -1,
                                                    result.verdict == ProducerVerdict::NotRun ? untested : tested,
                                                    result.message,
                                                    fault.scenario.rule});
    }

    void print(const ProducerFault& fault, const ProducerResult* result, const std::string& text) const {
        std::string json;
        appendProducerJson(json, fault, result);
        m_context.line(m_context.global.format == "json" ? json : text);
        m_context.streams.out.flush();
    }

    ProducerResult test(const ProducerFault& fault, ScenarioRun& scenarios, Workbench& workbench,
                        const CancelToken& cancel) {
        ProducerClaims claims;
        std::string untested;
        const ScenarioResult read = scenarios.run(fault.scenario, [&](const std::string& topic) {
            untested = produce(fault, topic, workbench, cancel, claims);
        });
        if (!read.leftovers.empty()) {
            m_hasLeftovers = true;
            m_context.fail(kDone, "not removed: " + leftoversText(read));
        }
        m_stopReason = scenarios.stopReason();
        const bool isRead = read.verdict == ScenarioVerdict::Same && read.evidence;
        ProducerResult result = isRead ? judgeProducer(claims, *read.evidence) : ProducerResult{.message = read.actual};
        if (isRead && !untested.empty()) {
            const std::string& cause = claims.problem.empty() ? claims.lastError : claims.problem;
            result = {.message = untested + (cause.empty() ? "" : "; " + cause)};
        }
        if (result.verdict == ProducerVerdict::Lost && claims.produceRequests == 0) {
            result.message += "; no Produce request went to $BROKERSCOPE_BOOTSTRAP";
        }
        if (fault.rules.empty()) {
            m_skip = claims.produceRequests >= kMinRequestsToSkip ? kRequestsBeforeFault : 0;
            if (result.verdict == ProducerVerdict::Failed && result.written == 0) {
                result.verdict = ProducerVerdict::NotRun;
            }
            if (m_stopReason.empty() && (result.written == 0 || result.verdict == ProducerVerdict::NotRun)) {
                m_stopReason = "the run without a fault did not work";
            }
        }
        return result;
    }

    // Returns why the run proves nothing; empty: it does.
    std::string produce(const ProducerFault& fault, const std::string& topic, Workbench& workbench,
                        const CancelToken& cancel, ProducerClaims& claims) const {
        std::vector<FaultRule> rules;
        for (const std::string& rule : fault.rules) {
            rules.push_back(
                parseFaultRules(rules.empty() && m_skip > 0 ? fmt::format("{} skip={}", rule, m_skip) : rule,
                                m_context.registry())
                    .value()
                    .front());
        }
        ProxySettings settings;
        settings.upstream = workbench.settings();
        settings.listen.port = 0;
        const auto proxy = Proxy::start(settings, workbench.exchanges(), rules);
        if (!proxy) {
            return proxy.error().text();
        }
        claims = runProducer({m_context.childCommand, (*proxy)->status().bootstrap.toString(), topic, m_wait},
                             *workbench.exchanges(), cancel);
        const ProxyStatus status = (*proxy)->status();
        if (status.exchanges == 0 &&
            std::ranges::none_of(claims.isOk, [](const auto& claim) { return claim.second; })) {
            return "nothing was sent to $BROKERSCOPE_BOOTSTRAP";
        }
        return !rules.empty() && status.ruleHits.front() == 0
                   ? "the fault never applied: too few Produce requests went through $BROKERSCOPE_BOOTSTRAP, or they "
                     "had acks=0"
                   : "";
    }

    const CommandContext& m_context;
    const ProducerCheckOptions& m_options;
    std::vector<ProducerFault> m_faults;
    std::chrono::milliseconds m_wait;
    JunitSuite m_suite{"producer", {}};
    std::string m_stopReason;
    std::uint64_t m_skip = 0;
    bool m_hasLeftovers = false;
};

}  // namespace

int checkProducer(const CommandContext& context, const ScenarioCheckOptions& common,
                  const ProducerCheckOptions& options) {
    const auto wait =
        context.format({"text", "json"}).and_then([&](const auto&) { return parseDuration("--wait", options.wait); });
    const auto faults = wait.and_then([&](const auto&) { return selectProducerFaults(common.names); });
    if (!faults) {
        return context.fail(faults.error());
    }
    ProducerCheck check(context, options, *faults, *wait);
    if (common.isListing) {
        check.list();
        return kDone;
    }
    if (context.childCommand.empty()) {
        return context.fail(kUsageError, "--producer needs the program to test: -- COMMAND [ARG...]");
    }
    const QString program = QString::fromStdString(context.childCommand.front());
    if (QStandardPaths::findExecutable(program).isEmpty() && !QFileInfo(program).isExecutable()) {
        return context.fail(kUsageError, "cannot run " + context.childCommand.front() + ": no such executable");
    }
    return runScenarioSuite(context, common.junit,
                            {.run = std::bind_front(&ProducerCheck::run, &check),
                             .addNotRun = std::bind_front(&ProducerCheck::addNotRun, &check),
                             .junit = [&check] { return check.junit(); }});
}

}  // namespace brokerscope
