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
    // Before answers() and overview(). More batches of a cluster's __consumer_offsets may follow.
    void finish();

    TopicAnswers answers(const AnswerOptions& options) const;
    // Empty for any topic but __consumer_offsets. AnswerOptions::mostRows and ::groups do not limit it.
    OffsetsOverview overview(const AnswerOptions& options) const;

    std::int64_t firstSuperseded(std::int32_t partition) const;  // as in RecordSizes
    // Drops a partition, so that it can be taken again from its start. False: that failed, and the fold is useless.
    bool forget(std::int32_t partition);

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace brokerscope
