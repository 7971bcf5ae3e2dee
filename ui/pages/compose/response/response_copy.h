#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/requests/tabs/tab_file.h"
#include "core/value/value_tree.h"
#include "ui/models/base/reading_context.h"

namespace brokerscope {

// What a tab that edits a response begins with. All of this is for any thread.
struct ResponseCopy {
    std::shared_ptr<const ComposedRequest> message;  // with raw bytes, if it is malformed
    OriginalResponse original;
    bool isMasked = false;
};

// The form encodes the whole message again after each key.
inline constexpr std::size_t kMaxResponseCopyBytes = std::size_t{16} * 1024 * 1024;

// Of a frame, with or without its size prefix, or of a body alone. Secrets are masked, because tabs are stored. Errors:
// Other, if it is too large; those of SchemaRegistry::response().
Result<ResponseCopy> copyOfResponse(const ReadingContext& context, const std::shared_ptr<const ValueTree>& response);
// A response without errors that lists the topics, partitions or groups of `request`, which may be null. They keep
// their names only if the user has entered them.
Result<ResponseCopy> exampleResponse(const ReadingContext& context, int apiKey, int version,
                                     const std::shared_ptr<const ValueTree>& request, bool keepsNames);

// What the form's body is compared with: the original as a form gives it at `version`, so that a change of version is
// no edit. An example also gets the body's topics, partitions and other keys. `cluster` may be null.
std::shared_ptr<const ValueTree> baselineOf(const ReadingContext& context, const OriginalResponse& original,
                                            const ValueDraft& body, int version, const ClusterSnapshot* cluster);

}  // namespace brokerscope
