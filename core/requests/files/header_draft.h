#pragma once

#include "core/requests/files/request_plan.h"
#include "core/value/draft/value_draft.h"

#include <optional>
#include <string_view>

namespace brokerscope {

// The definition that the fields of a request header are read by: one that has `version`, else the newest of the
// context's choice. Errors: UnknownVersion, UnknownMessage.
Result<std::shared_ptr<const MessageSpec>> requestHeaderSpec(const PlanContext& context,
                                                             std::optional<std::int16_t> version);

// Fields as JSON, and the version to write them at (nothing: that of the request). Errors: the same, and those of
// draftFromJson() without their places, which are in no file.
Result<ValueDraft> requestHeaderDraft(const PlanContext& context, std::string_view json,
                                      std::optional<std::int16_t> version);

}  // namespace brokerscope
