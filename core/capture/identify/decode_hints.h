#pragma once

#include "core/capture/identify/candidate.h"
#include "core/exchange/document/nested_opener.h"

#include <optional>

namespace brokerscope {

// A decode that the user asked for by name.
struct NamedDecode {
    std::string name;  // empty: a request frame of any API
    int version = 0;
    Framing framing = Framing::Body;  // Frame, Body or Versioned
};

// A lone JoinGroup response or SyncGroup message need not name its protocol type. Returns the context "consumer" if the
// message leaves member payloads closed without it, and all of them decode exactly with it. Say so when you use it.
std::optional<NestedContext> assumedConsumerContext(const IdentifyContext& context, const NodeRef& root);

inline constexpr std::string_view kAssumedConsumerNote =
    "assumed protocol type \"consumer\": the message does not name one";

}  // namespace brokerscope
