#pragma once

#include "core/requests/files/request_plan.h"

namespace brokerscope {

// As planRequest(), but what only prevents sending is a warning, so that the file opens and can be corrected: null for
// a number or flag, and a condition under an unknown key.
RequestPlan planForEditing(const RequestFile& file, const VariableScope& scope, const PlanContext& context);

}  // namespace brokerscope
