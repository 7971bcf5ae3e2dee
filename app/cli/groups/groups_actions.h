#pragma once

#include "app/cli/support/action_entry.h"

#include <span>

namespace brokerscope {

// The help, the completions and the checks for misuse of `bscope groups` all read this table.
std::span<const ActionEntry> groupsActions();
std::string_view groupsFooter();

}  // namespace brokerscope
