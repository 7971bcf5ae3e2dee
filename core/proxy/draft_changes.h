#pragma once

#include "core/base/error.h"
#include "core/value/draft/value_draft.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// One action of a fault rule, on a message's body.
struct DraftChange {
    std::string path;   // after the changes before it: "topics[1].errorCode", "topics[1]._overrides", "topics[+]"
    std::string value;  // as `set` takes it; empty: the element is removed
    std::string owner;  // the path of the field or structure that is written
    bool mayMalform = false;
    std::optional<std::int64_t> baseOffset = {};  // of the value, if it has records
};

inline constexpr std::size_t kMaxDraftChanges = 100;

// The actions that turn `before` into `after` at `version`, in the order in which they must be applied. Those that may
// malform the message come last. It stops soon after kMaxDraftChanges. Errors: Other, for a change that no action
// makes. Any thread.
Result<std::vector<DraftChange>> draftChanges(const ValueDraft& before, const ValueDraft& after, int version);

}  // namespace brokerscope
