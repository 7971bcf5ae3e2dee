#pragma once

#include "core/investigation/detail/group_assessment.h"

#include <QString>

namespace brokerscope {

QString lagStateText(LagState state);              // "stuck", "no owner"
QString healthSummary(const GroupHealth& health);  // "stuck · 6 min behind"

}  // namespace brokerscope
