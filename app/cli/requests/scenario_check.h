#pragma once

#include "app/cli/support/command_context.h"
#include "core/workbench/collections/scenario_run.h"

#include <string>
#include <vector>

namespace brokerscope {

struct ScenarioCheckOptions {
    std::vector<std::string> names;  // of scenarios or areas; empty: all
    std::string junit;
    std::string saveFolder;  // empty: differences are not saved
    std::string show;        // parts of the deciding exchange, as for send; empty: none
    bool isListing = false;
};

// `check --scenarios`. Returns the exit status.
int checkScenarios(const CommandContext& context, const ScenarioCheckOptions& options);

// The parts in which the checks of a broker and of a producer differ.
struct ScenarioSuite {
    std::function<Result<void>()> prepare = [] { return Result<void>(); };  // before anything is sent
    std::function<int(ScenarioRun& scenarios, Workbench& workbench, const CancelToken& cancel)> run = {};
    std::function<void(const std::string& reason)> addNotRun = {};  // instead of that
    std::function<std::string()> junit = {};
};

// Asks for consent, connects, runs the suite and writes its JUnit file. Returns the exit status.
int runScenarioSuite(const CommandContext& context, const std::string& junitPath, const ScenarioSuite& suite);

}  // namespace brokerscope
