#pragma once

#include "core/capture/identify/encoding_repair.h"
#include "core/value/node_ref.h"
#include <map>

namespace brokerscope {

// The ways to get one part of a valid frame wrong, by the kind that a hint must name. They are derived from the decoded
// tree, and share no code with the search.
using SeededMistakes = std::map<std::string_view, std::vector<ByteSplice>>;

SeededMistakes possibleMistakes(const std::shared_ptr<const ValueTree>& frame);

// The size prefix follows, unless it is the mistake.
ByteBuffer withMistake(ByteBuffer frame, const ByteSplice& mistake);

}  // namespace brokerscope
