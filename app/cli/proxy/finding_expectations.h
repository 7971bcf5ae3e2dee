#pragma once

#include "app/cli/support/command_context.h"
#include "core/investigation/findings/finding.h"

#include <CLI/CLI.hpp>

namespace brokerscope {

// --ignore and --expect: which findings decide the exit status.
struct FindingExpectations {
    std::vector<std::string> ignored;
    std::vector<std::string> expected;

    // Both options need `required`, unless it is null.
    void addOptions(CLI::App& command, CLI::Option* required);
    bool isEmpty() const { return ignored.empty() && expected.empty(); }
    // Reports missing codes on stderr.
    int statusOf(const CommandContext& context, const std::vector<Finding>& findings) const;
};

}  // namespace brokerscope
