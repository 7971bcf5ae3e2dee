#pragma once

#include "core/workbench/topics/topic_row_fields.h"
#include "ui/pages/topics/models/record_lines.h"

namespace brokerscope {

// What an internal topic's row says includes the outcome of its transaction. The marker may not have been read yet, so
// this returns the outcomes with which the row matches. Any thread.
RecordLines::Outcomes matchingOutcomes(const Filter& filter, const TopicRowFields& fields, SearchTally& tally);

// The rows that match, with those outcomes; with a `group`, only its rows are tested. After a cancellation, those found
// so far.
std::vector<RecordLines::Match> rowMatches(const Filter& filter, const std::optional<std::string>& group,
                                           const TopicPiece& piece, TopicRowFields& fields, SearchTally& tally,
                                           const CancelToken& cancel);

// All rows of the chunk, or those of one group.
std::vector<RecordLines::Match> rowsOfGroup(const std::optional<std::string>& group, const TopicPiece& piece);

}  // namespace brokerscope
