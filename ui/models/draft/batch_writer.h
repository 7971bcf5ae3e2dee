#pragma once

#include "core/value/draft/value_draft.h"

namespace brokerscope {

// The bytes of a batch of batchFormSpec(), from its fields. Fields that its shape lacks are left out, and records
// without a timestamp get `nowMs`.
ByteBuffer writeFormBatch(const DraftStruct& batch, std::int64_t nowMs);

// What the attributes are unless they are overridden.
std::int64_t computedAttributes(const DraftStruct& batch);

}  // namespace brokerscope
