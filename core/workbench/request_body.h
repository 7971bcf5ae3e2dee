#pragma once

#include "core/base/limits.h"
#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_reader.h"
#include "core/workbench/send_request.h"

namespace brokerscope {

// What the review before a write and the job that sends it have in common.

// The body of `request` as it was given, with its topic names unresolved. `cluster` fills the variables of a minimal
// body, and may be null. Errors: those of bodyFromJson().
Result<DraftWithRemarks> givenBody(const SchemaRegistry& registry, const SendRequest& request,
                                   const MessageLayout& layout, const Limits& limits, const ClusterSnapshot* cluster,
                                   bool isForController);

// For the diagnostics of a write's body: an error if the bytes would do something else than the body says, because the
// version lacks a field that is not ignorable, or because a topic has the id of another.
Result<void> refuseMisleadingWrite(const std::vector<Diagnostic>& diagnostics);
// Whether it is such an error. The same body may be fine at another version.
bool isMisleadingWrite(const Error& error);

// For the encoded body of a write: an error if a secret is still masked, as in the history, recordings and exports.
Result<void> refuseMaskedSecret(const NodeRef& body);

}  // namespace brokerscope
