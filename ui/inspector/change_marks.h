#pragma once

#include "core/base/cancel_token.h"
#include "core/value/value_tree.h"

#include <memory>
#include <vector>

namespace brokerscope {

// The bytes of `after` whose value or encoding is other than in `before`, ascending and joined where they overlap or
// touch. Any thread.
std::vector<ByteSpan> changedBytes(const std::shared_ptr<const ValueTree>& before,
                                   const std::shared_ptr<const ValueTree>& after, const CancelToken& cancel = {});
// The bytes of a frame that were replaced or inserted by hand, ascending. Of several insertions and deletions, the
// bytes between them are included.
std::vector<ByteSpan> editedBytes(ByteView before, ByteView after);

}  // namespace brokerscope
