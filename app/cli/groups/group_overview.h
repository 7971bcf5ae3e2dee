#pragma once

#include "app/cli/support/command_context.h"
#include "core/workbench/groups/lag_survey.h"

#include <string>
#include <vector>

namespace brokerscope {

// `groups list`; returns the exit status.
int listGroups(const CommandContext& context, bool withLag, bool isJson,
               std::optional<std::chrono::milliseconds> observation);

// `groups describe` of the named groups, or of all if there are none.
int describeGroups(const CommandContext& context, const std::vector<std::string>& names, bool isJson,
                   std::optional<std::chrono::milliseconds> observation);

// One group with its timeline and rates. Nothing: it has reported why, and set `status`.
std::optional<SurveyedLag> surveyOneGroup(const CommandContext& context, const std::string& group, int& status);

}  // namespace brokerscope
