#pragma once

#include "app/cli/support/command_context.h"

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

}  // namespace brokerscope
