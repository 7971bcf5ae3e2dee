#pragma once

#include "core/base/error.h"
#include "core/proxy/element_keys.h"

#include <string>
#include <vector>

namespace brokerscope {

// One action of a fault rule, on a message's body.
struct DraftChange {
    std::string path;                     // "topics[1].errorCode", "topics[1]._overrides"
    std::string value;                    // as `set` takes it; empty: the element is removed
    std::string owner;                    // the path of the field or structure that is written
    std::vector<std::string> tests = {};  // of a filter, for the elements on its path as they were before all changes
    bool mayMalform = false;
};

inline constexpr std::size_t kMaxDraftChanges = 100;

// The actions that turn `before` into `after` at `version`, in the order in which they must be applied. Those that may
// malform the message come last. It stops soon after kMaxDraftChanges. Errors: Other, for a change that no action
// makes. `cluster` may be null. Any thread.
Result<std::vector<DraftChange>> draftChanges(const ValueDraft& before, const ValueDraft& after, int version,
                                              const ClusterSnapshot* cluster);

}  // namespace brokerscope
