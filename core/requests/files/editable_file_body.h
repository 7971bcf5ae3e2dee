#pragma once

#include "core/requests/files/request_draft.h"

namespace brokerscope {

// As bodyDraft(), for a form: see editableBodyFromJson().
Result<DraftWithRemarks> editableBodyDraft(const RequestFile& file, std::shared_ptr<const MessageSpec> spec,
                                           const VariableScope& scope, const Limits& limits);

}  // namespace brokerscope
