#pragma once

#include "core/value/diff/tree_difference.h"

#include <vector>

namespace brokerscope {

// The bytes of one side that differ, in what they say or how they say it, ascending and joined where they overlap or
// touch.
std::vector<ByteSpan> changedBytes(const TreeDifferences& found, ByteSpan TreeDifference::*side);

}  // namespace brokerscope
