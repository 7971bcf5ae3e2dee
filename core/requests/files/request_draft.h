#pragma once

#include "core/requests/files/request_file.h"
#include "core/requests/files/request_plan.h"
#include "core/requests/files/variable_scope.h"
#include "core/value/json_reader.h"

#include <memory>
#include <string>
#include <vector>

namespace brokerscope {

// The body of a request file as a draft, its variables put in. A file without a body gives an untouched draft.
// Errors as draftFromJson() and expandJson(), placed in the file. For editing, see editableBodyFromJson().
Result<DraftWithRemarks> bodyDraft(const RequestFile& file, std::shared_ptr<const MessageSpec> spec,
                                   const VariableScope& scope, const Limits& limits = {},
                                   RequestUse use = RequestUse::Sending);

// Changes the body so that it says what the draft says: fields that were touched. What it says already stays as it is
// written, with its comments and variables (mergeJson). A body that is no JSON is replaced. Gives the paths of texts
// that JSON cannot hold (DraftJson::lost).
std::vector<std::string> setBodyDraft(RequestFile& file, const ValueDraft& draft, const VariableScope& scope);

}  // namespace brokerscope
