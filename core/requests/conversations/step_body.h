#pragma once

#include "core/requests/conversations/conversation_partitions.h"
#include "core/requests/conversations/conversation_table.h"
#include "core/requests/files/variable_scope.h"

namespace brokerscope {

// Fills in the body of a step. A variable without a value is null. `origins` gets the API behind each value, by path.
ConversationJson expandStepBody(const ConversationJson& body, const VariableScope& scope,
                                const ConversationPartitions& partitions, std::map<std::string, std::string>& origins);

// Removes the fields that the version lacks, except a topic's name or id, which forms keep for the other versions.
void keepFieldsOfVersion(ConversationJson& body, const StructSpec& structure, int version);

}  // namespace brokerscope
