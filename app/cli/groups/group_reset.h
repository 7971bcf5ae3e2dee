#pragma once

#include "app/cli/support/command_context.h"

#include <algorithm>
#include <array>

namespace brokerscope {

// The options of `groups reset`, as typed.
struct ResetArguments {
    std::vector<std::string> topics;
    std::string to;
    std::string asOf;
    std::string fromGroup;
    std::string fromFile;
    bool isDryRun = false;

    void addOptions(CLI::App& command);
    // How many of the options that give the new offsets are set.
    std::ptrdiff_t sourceCount() const {
        return std::ranges::count(std::array{to.empty(), asOf.empty(), fromGroup.empty(), fromFile.empty()}, false);
    }
};

// Prints the plan, and applies it with consent. Returns the exit status.
int resetGroup(const CommandContext& context, const std::string& group, const ResetArguments& arguments, bool isJson);

}  // namespace brokerscope
