#pragma once

#include "core/storage/consumer_offsets/group_answers.h"
#include "core/storage/history/topic_answers.h"

#include <set>

namespace brokerscope {

// What the answers need besides the records, and which are wanted.
struct AnswerOptions {
    IsTopicThere isTopicThere = {};     // empty: nobody knows
    std::int64_t nowMs = -1;            // the end of rates and open transactions; -1: the latest record
    std::set<std::string> groups = {};  // answers about these alone; empty: all
    std::size_t mostRows = 1000;        // of one answer
    // Transactions that leaders hold open and no coordinator knows; nothing: nobody asked.
    std::optional<std::vector<ProducerTransaction>> hanging = {};
    bool isOfCluster = false;  // the log was fetched, so it has no gaps but those of compaction
    // Called only if offsets were removed. Empty or nothing: the settings are not known.
    std::function<std::optional<OffsetsRetention>()> retention = {};
};

}  // namespace brokerscope
