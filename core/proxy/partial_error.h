#pragma once

#include "core/proxy/message_edits.h"

namespace brokerscope {

// A request in two parts, by its innermost entries: partitions, or else topics, groups or keys. Null: it has none.
struct SplitRequest {
    FrameBytes matching;
    FrameBytes others;
};

// `matches` gets the request with only one entry, for each of them.
SplitRequest splitRequest(const ValueTree& request, const std::function<bool(const FrameBytes&)>& matches);
// The response with the innermost entries of `errors` in place of its own, or added. Null: one is malformed.
FrameBytes withErrorEntries(const ValueTree& response, const ValueTree& errors);

}  // namespace brokerscope
