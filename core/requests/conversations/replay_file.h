#pragma once

#include "core/requests/conversations/conversation_partitions.h"
#include "core/requests/conversations/conversation_table.h"
#include "core/requests/files/variable_scope.h"

namespace brokerscope {

// The request file that repeats a turn under its rule. Values that differ in every run become variables, which the
// files of earlier turns set. `scope`: the variables before the turn.
std::string replayFile(const ConversationTurn& turn, const ConversationJson& rule, const VariableScope& scope);

}  // namespace brokerscope
