#pragma once

#include "core/workbench/topics/topic_row_fields.h"
#include "ui/pages/topics/models/record_lines.h"

namespace brokerscope {

// As matchingRows(), but what an internal topic's row says includes the outcome of its transaction. The marker may not
// have been read yet, so each outcome is tried. Any thread.
std::vector<RecordLines::Match> rowMatches(const Filter& filter, const TopicPiece& piece, TopicRowFields& fields,
                                           const CancelToken& cancel, std::uint32_t firstRow = 0);

}  // namespace brokerscope
