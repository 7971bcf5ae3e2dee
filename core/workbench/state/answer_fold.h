#pragma once

#include "core/workbench/state/answer_collector.h"
#include "core/workbench/state/offsets_overview.h"

#include <memory>

namespace brokerscope {

// Folds the batches of an internal topic to its answers, without rows. Memory is proportional to the keys. Borrows
// the reader and the topic. Not thread safe.
class AnswerFold {
public:
    AnswerFold(const TopicRecordReader& reader, const InternalTopicFacts& topic, const Limits& limits);
    ~AnswerFold();

    // The batches of each partition come in the order of their offsets; partitions may alternate. Where a reading
    // does not begin at the start of a partition, its first entry must say so by TopicEntry::first or ::segment.
    void take(const TopicEntry& entry);
    // Ends the fold. Call it once, before answers() and overview().
    void finish();

    TopicAnswers answers(const AnswerOptions& options) const;
    // Empty for any topic but __consumer_offsets. AnswerOptions::mostRows and ::groups do not limit it.
    OffsetsOverview overview(const AnswerOptions& options) const;

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace brokerscope
