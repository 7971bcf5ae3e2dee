#pragma once

#include "app/cli/requests/scenario_check.h"

namespace brokerscope {

struct ProducerCheckOptions {
    std::vector<std::string> allowed;  // verdicts that do not fail the check
    std::string wait = "60s";
};

// `check --producer`, with the names, the listing and the JUnit file of `common`. Returns the exit status.
int checkProducer(const CommandContext& context, const ScenarioCheckOptions& common,
                  const ProducerCheckOptions& options);

}  // namespace brokerscope
