#pragma once

#include "core/workbench/topics/topic_piece.h"

namespace brokerscope {

// A chunk of a search for one group, without the batches that lie inside a run of commits that would fold. The next
// batch counts their records. A run keeps its ends and a commit of each partition, so that its heading stays true.
// Each batch must own its bytes, as those of a search do.
SharedTopicPiece withoutInnerCommits(const TopicPiece& chunk);

}  // namespace brokerscope
