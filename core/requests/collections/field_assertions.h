#pragma once

#include "core/requests/assertions/expectation.h"
#include "core/requests/files/variable_scope.h"

namespace brokerscope {

// Assertions as the text of `expect` lines, outside a request file. Any thread.

// One that holds for this field of a response's body, or for this key or value of a record. It may not be valid for a
// node of any other kind. Empty: the node has no value to compare.
std::string assertionOfField(const NodeRef& node, const SchemaRegistry& registry);

// Errors: those of expandText() and Expectation::parse(); Other for a variable that has no value yet.
Result<Expectation> parseAssertion(std::string_view text, int apiKey, const VariableScope& variables,
                                   const SchemaRegistry& registry);

// The fields of the response that a result is true of. If it depends on several and does not hold for each, none.
std::vector<NodeRef> fieldsOfResult(const ConditionResult& result, const NodeRef& response);

}  // namespace brokerscope
