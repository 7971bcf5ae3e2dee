#pragma once

#include "ui/models/draft/draft_content.h"

namespace brokerscope {

// The data of a cell for any role of roles.h, except for Qt::DisplayRole and Qt::AccessibleTextRole.
QVariant draftRoleData(const DraftContent& draft, DraftRow& cellRow, int column, int role);

}  // namespace brokerscope
