#pragma once

#include "core/base/diagnostic.h"
#include "core/base/limits.h"
#include "core/value/draft/value_draft.h"

namespace brokerscope {

// What validateDraft() does not report of a form's draft, by the paths of its rows.
struct FormProblems {
    std::vector<Diagnostic> diagnostics;  // one for each override, and what is wrong in batches and embedded structures
    std::vector<std::string> overrides;   // their paths

    // Adds those of an expanded draft whose batches are encoded. `path` is that of its root.
    void add(const ValueDraft& draft, std::string path, const Limits& limits);
};

}  // namespace brokerscope
