#pragma once

#include "core/base/error.h"
#include "core/value/draft/value_draft.h"

namespace brokerscope {

// The wire has no null for a number, a flag or most structures: the encoder would write 0, false or the defaults in its
// place. Returns a JsonWrongType with the path for each such null, unless an override gives the field's bytes.
std::vector<Error> unwritableNulls(const DraftStruct& root);
// The first of them.
Result<void> refuseUnwritableNulls(const DraftStruct& root);

}  // namespace brokerscope
