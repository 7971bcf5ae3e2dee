#pragma once

#include "core/requests/collections/collection_template.h"
#include "core/requests/collections/scenario_chain.h"
#include "core/workbench/collections/collection_run.h"

#include <span>

namespace brokerscope {

enum class ScenarioVerdict : std::uint8_t {
    Same,
    Differs,
    Unsupported,  // the broker lacks an API, a version or an optional feature
    NotRun        // the rule could not be tested: a setup request failed, access was denied, or the run ended
};
std::string_view scenarioVerdictLabel(ScenarioVerdict verdict);  // "not run"

struct ScenarioResult {
    const Scenario* scenario = nullptr;
    ScenarioVerdict verdict = ScenarioVerdict::NotRun;
    std::string expected = {};  // of Differs the assertions that failed, else the rule
    std::string actual = {};    // what the broker did, or why the rule was not tested
    // The request that failed, or else the last one that tests the rule. Empty if there is none.
    std::string request = {};  // "Produce v13 (Write a batch)"
    std::string field = {};    // the path of the first assertion that failed
    std::optional<SendResult> evidence = {};
    std::vector<std::string> leftovers = {};  // "topic NAME" and "group NAME" that may still exist
    std::string cleanupProblem = {};          // why; empty: unknown
    std::vector<std::pair<std::string, SendResult>> exchanges = {};  // all of them, named like `request`
    CollectionTemplate collection = {};                              // no files: nothing was sent
    double durationMs = 0;
};

// `outcomes` has one entry per step of `written`.
ScenarioResult judgeScenario(const Scenario& scenario, const ScenarioChain& written,
                             std::span<const CollectedOutcome> outcomes, const SchemaRegistry& registry);

// "40 same, 2 different, 3 unsupported, 0 not run"
std::string scenarioSummary(std::span<const ScenarioResult> results);
std::string leftoversText(const ScenarioResult& result);
// The rule, both behaviours and the consequence, a line each. Text from the broker is escaped.
std::vector<std::string> scenarioDetails(const ScenarioResult& result);

// Writes the folder `parent`/NAME for a bug report: the request files, and report.txt with the details and the
// annotated bytes of the evidence. Returns that folder. Errors: FileUnwritable, also if it exists.
Result<std::string> saveScenario(const ScenarioResult& result, const std::string& parent,
                                 const SchemaRegistry& registry);

}  // namespace brokerscope
