#pragma once

#include "core/base/error.h"
#include "core/value/draft/value_draft.h"

#include <QString>

#include <vector>

namespace brokerscope {

// Elements of an array, one for each line of a text that is not empty. A line of a structure has the plain fields of
// that version in their order with tabs between them, as spreadsheets copy rows; without a tab it is the structure's
// first text, or else its first plain field. A line of a record or header is its value as text, or its key, a tab and
// its value. Errors: Other, with the line and what draftValueFrom() says.
Result<std::vector<DraftValue>> elementsOfLines(const FieldSpec& array, int version, const QString& text);

}  // namespace brokerscope
