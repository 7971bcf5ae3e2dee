#pragma once

#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/net/fetch/fetch_piece.h"
#include "core/workbench/topics/topic_row_builder.h"

#include <functional>

namespace brokerscope {

// Consecutive batches of one partition, as a TopicSource yields them. One without records reports a problem or
// progress. Unless `answer` holds them, the records are valid only within the call that gets the chunk.
struct TopicChunk : FetchPiece {
    BatchPlace place = {};  // of the first byte of `records`
    std::int64_t fromTimestamp = WantedRows().fromTimestamp;
    SelectedOffsets selected = {};
    const TopicSegment* segment = nullptr;  // the file that it is in, whose reader has checked it
    bool isDamaged = false;                 // as that reader reported
    bool isCommitted = false;               // of a read_committed fetch: what `aborted` does not list was committed
    bool reachesEnd = false;                // of its partition, as the user set it

    WantedRows wanted() const { return {firstOffset, endOffset, fromTimestamp, selected}; }
};

// Finds the aborted batches of one chunk, by the transactions that it lists.
class AbortedBatches {
public:
    explicit AbortedBatches(const TopicChunk& chunk);

    bool contains(const BatchEntry& entry);  // call it for each of its entries, in order

private:
    CommittedView m_committed;
    std::optional<RecordReader> m_markers;  // nothing: it lists none
};

// By the batch's header and the wanted offsets: the first and the last batch of a fetch may have others too.
std::uint64_t wantedRecordCount(const WantedRows& wanted, const BatchHeader& batch);

// Both get every batch in order, also those outside the wanted range. False: `take` returned false.
bool forEachEntry(const TopicChunk& chunk, const std::function<bool(const TopicEntry&)>& take);
// Aborted records that the chunk lists get no rows; markers do.
void addRows(TopicRowBuilder& builder, const TopicChunk& chunk);

}  // namespace brokerscope
