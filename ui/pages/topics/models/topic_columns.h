#pragma once

#include "core/workbench/topics/topic_row_fields.h"
#include "core/workbench/topics/transaction_states.h"
#include "ui/models/base/column_model.h"
#include "ui/pages/topics/models/record_lines.h"

#include <set>

namespace brokerscope {

// What the records that were read so far have among them.
struct TopicContents {
    bool isInternal = false;
    bool hasTransactions = false;
    bool hasOtherDays = false;  // than the one on which reading started
    std::set<std::int32_t> partitions;
    std::set<std::string, std::less<>> groups;
};

// One line of a topic's table; valid until its model changes.
struct TopicLine {
    const TopicRowContext& context;
    const TopicContents& contents;
    const TopicPiece& piece;
    const TopicRow& row;
    TransactionState state;
    const RecordLines::Run* heading;  // the run that it stands for; null: it is one record
    std::int64_t lastTimestamp;       // of that run
    bool isInRun;
};

struct TopicColumn : TableColumn<TopicLine> {
    bool (*isShown)(const TopicContents&) = nullptr;  // null: always
};

// In the order of TopicRowsModel::Column.
std::vector<TopicColumn> topicColumns();

}  // namespace brokerscope
