#include "app/cli/requests/scenario_check.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/live/live_cluster.h"
#include "app/cli/output/exchange_output.h"
#include "app/cli/requests/junit_file.h"
#include "app/cli/streams/interruption.h"
#include "core/base/strings/counted.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/formats/junit_report.h"
#include "core/value/json_text.h"
#include "core/workbench/collections/scenario_run.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <ostream>

namespace brokerscope {
namespace {

using SelectedScenarios = std::vector<const Scenario*>;

struct VerdictOutput {
    std::string_view json;
    JunitCase::Outcome junit;
    int status;
};

const VerdictOutput& outputOf(const ScenarioResult& result) {
    static constexpr std::array kByVerdict{VerdictOutput{"same", JunitCase::Outcome::Passed, kDone},
                                           VerdictOutput{"differs", JunitCase::Outcome::Failed, kDataError},
                                           VerdictOutput{"unsupported", JunitCase::Outcome::Skipped, kDone},
                                           VerdictOutput{"notRun", JunitCase::Outcome::Error, kDataError}};
    return kByVerdict[static_cast<std::size_t>(result.verdict)];
}

// `result` is null in a listing.
std::string scenarioJson(const CommandContext& context, const Scenario& scenario, const ScenarioResult* result) {
    std::string out;
    {
        JsonObject object(out);
        object.add("scenario", scenario.name);
        object.add("area", scenario.area);
        object.add("rule", scenario.rule);
        object.add("consequence", scenario.consequence);
        if (result != nullptr) {
            object.add("verdict", outputOf(*result).json);
            object.add("expected", result->expected);
            object.add("actual", result->actual);
            const bool hasEvidence = result->evidence && result->verdict != ScenarioVerdict::Same;
            object.addJson("exchange", hasEvidence ? exchangeJson(context, *result->evidence).text : "null");
            object.addKey("leftovers");
            JsonArray array(out);
            for (const std::string& name : result->leftovers) {
                array.next();
                appendJsonString(out, name);
            }
        }
    }
    return out;
}

std::string scenariosJunit(const std::vector<ScenarioResult>& results) {
    std::vector<JunitSuite> suites;
    for (const ScenarioResult& result : results) {
        if (suites.empty() || suites.back().name != result.scenario->area) {
            suites.push_back({result.scenario->area, {}});
        }
        suites.back().cases.push_back({.className = result.scenario->area,
                                       .name = result.scenario->name,
                                       .file = {},
                                       .seconds = result.durationMs / 1000,
                                       .outcome = outputOf(result).junit,
                                       .message = result.actual,
                                       .details = fmt::format("{}", fmt::join(scenarioDetails(result), "\n"))});
    }
    return junitXml(suites);
}

class ScenarioCheck {
public:
    ScenarioCheck(const CommandContext& context, const ScenarioCheckOptions& options, SelectedScenarios scenarios,
                  bool isJson)
        : m_context(context), m_options(options), m_scenarios(std::move(scenarios)), m_isJson(isJson) {}

    void list() {
        for (const Scenario* scenario : m_scenarios) {
            printArea(*scenario);
            m_context.line(m_isJson ? scenarioJson(m_context, *scenario, nullptr)
                                    : fmt::format("  {:<26} {}", scenario->name, scenario->rule));
        }
    }

    // Every scenario has a result afterwards.
    int run(ScenarioRun& running) {
        int status = kDone;
        for (const Scenario* scenario : m_scenarios) {
            const bool hadStopped = !running.stopReason().empty();
            const ScenarioResult& result = m_results.emplace_back(running.run(*scenario));
            if (m_isJson || !hadStopped) {
                print(result);
            }
            status = std::max({status, outputOf(result).status, save(result)});
            if (!result.leftovers.empty()) {
                status = std::max<int>(status, kDataError);
            }
        }
        printSummary(running.stopReason());
        return status;
    }

    void addNotRun(const std::string& reason) {
        for (const Scenario* scenario : m_scenarios) {
            m_results.push_back({.scenario = scenario, .actual = reason});
        }
    }

    const std::vector<ScenarioResult>& results() const { return m_results; }

private:
    void printArea(const Scenario& scenario) {
        if (!m_isJson && std::exchange(m_area, scenario.area) != scenario.area) {
            m_context.line(scenario.area);
        }
    }

    void print(const ScenarioResult& result) {
        if (m_isJson) {
            m_context.line(scenarioJson(m_context, *result.scenario, &result));
        } else {
            printText(result);
        }
        m_context.streams.out.flush();
    }

    void printText(const ScenarioResult& result) {
        printArea(*result.scenario);
        const std::string row = fmt::format("  {:>2}/{}  {:<26} {}", m_results.size(), m_scenarios.size(),
                                            result.scenario->name, scenarioVerdictLabel(result.verdict));
        const bool isTested = result.verdict == ScenarioVerdict::Same || result.verdict == ScenarioVerdict::Differs;
        m_context.line(isTested ? row : row + ": " + escapedName(result.actual));
        if (result.verdict == ScenarioVerdict::Differs) {
            for (const std::string& line : scenarioDetails(result)) {
                m_context.line("           " + line);
            }
        }
        const auto parts = m_options.show.empty() ? std::nullopt : ShownParts::parse(m_options.show);
        if (parts && result.evidence && (result.verdict != ScenarioVerdict::Same || m_scenarios.size() == 1)) {
            printExchange(m_context, *result.evidence, *parts);
        }
    }

    int save(const ScenarioResult& result) const {
        if (m_options.saveFolder.empty() || !result.evidence || outputOf(result).status == kDone) {
            return kDone;
        }
        const auto folder = saveScenario(result, m_options.saveFolder, m_context.registry());
        if (!folder) {
            return m_context.fail(folder.error());
        }
        m_context.remark("saved " + *folder);
        return kDone;
    }

    void printSummary(const std::string& stopReason) const {
        for (const ScenarioResult& result : m_results) {
            if (!result.leftovers.empty()) {
                m_context.fail(kDone, "not removed: " + leftoversText(result));
            }
        }
        if (!stopReason.empty()) {
            m_context.fail(kDone, stopReason);
        }
        m_context.remark(fmt::format("{}: {}", counted(m_results.size(), "scenario"), scenarioSummary(m_results)));
        const bool hasDifference =
            std::ranges::count(m_results, ScenarioVerdict::Differs, &ScenarioResult::verdict) > 0;
        if (hasDifference && !m_isJson && m_options.show.empty() && m_options.saveFolder.empty()) {
            m_context.remark("Add --show request,response,hex for the bytes, or --save FOLDER for a bug report.");
        }
    }

    const CommandContext& m_context;
    const ScenarioCheckOptions& m_options;
    SelectedScenarios m_scenarios;
    bool m_isJson;
    std::string m_area;  // of the last heading
    std::vector<ScenarioResult> m_results;
};

// Before anything is sent, so that a wrong option costs no run.
Result<void> checkScenarioOutput(const ScenarioCheckOptions& options, const SelectedScenarios& scenarios) {
    if (!options.show.empty() && !ShownParts::parse(options.show)) {
        return failure(MessageId::InvalidValue,
                       {"--show", options.show, "a list of request, response, hex and timing"});
    }
    if (options.saveFolder.empty()) {
        return {};
    }
    std::error_code code;
    std::filesystem::create_directories(options.saveFolder, code);
    if (code) {
        return failure(MessageId::FileUnwritable, {options.saveFolder, code.message()});
    }
    for (const Scenario* scenario : scenarios) {
        if (const std::string folder = options.saveFolder + '/' + scenario->name;
            std::filesystem::exists(folder, code)) {
            return failure(MessageId::FileUnwritable,
                           {folder, "it already exists; delete it, or give --save another folder"});
        }
    }
    return {};
}

int connectAndRun(const CommandContext& context, const ScenarioSuite& suite, WriteInterruption& interruption) {
    LiveCluster cluster;
    if (const int status = cluster.connect(context); status != kDone) {
        suite.addNotRun(cluster.failure());
        return status;
    }
    interruption.defer();
    auto running = ScenarioRun::prepare(cluster.workbench(), context.registry(), interruption.token());
    if (!running) {
        suite.addNotRun(running.error().text());
        return cluster.fail(context, running.error());
    }
    return suite.run(*running, cluster.workbench(), interruption.token());
}

}  // namespace

int checkScenarios(const CommandContext& context, const ScenarioCheckOptions& options) {
    const auto format = context.format({"text", "json"});
    const auto scenarios = selectScenarios(options.names);
    if (!format || !scenarios) {
        return context.fail(format ? scenarios.error() : format.error());
    }
    ScenarioCheck check(context, options, *scenarios, *format == "json");
    if (options.isListing) {
        check.list();
        return kDone;
    }
    return runScenarioSuite(
        context, options.junit,
        {.prepare = [&] { return checkScenarioOutput(options, *scenarios); },
         .run = [&check](ScenarioRun& running, Workbench&, const CancelToken&) { return check.run(running); },
         .addNotRun = std::bind_front(&ScenarioCheck::addNotRun, &check),
         .junit = [&check] { return scenariosJunit(check.results()); }});
}

int runScenarioSuite(const CommandContext& context, const std::string& junitPath, const ScenarioSuite& suite) {
    const std::string change = "this check creates and deletes topics and groups named brokerscope-*";
    if (context.connection.readOnly) {
        return context.fail(kUsageError, change + ": refused in read-only mode");
    }
    if (!mayChangeCluster(context, change)) {
        return kUsageError;
    }
    if (const auto usable = suite.prepare(); !usable) {
        return context.fail(usable.error());
    }
    JunitFile junit;
    if (const int status = junit.open(context, junitPath); status != kDone) {
        return status;
    }
    WriteInterruption interruption("no scenario was run");
    const int status = connectAndRun(context, suite, interruption);
    const int written = junit.write(context, suite.junit());
    return written != kDone ? written : status;
}

}  // namespace brokerscope
