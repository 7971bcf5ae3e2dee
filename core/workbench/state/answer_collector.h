#pragma once

#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/storage/consumer_offsets/commit_activity.h"
#include "core/storage/history/record_sizes.h"
#include "core/storage/history/topic_answers.h"
#include "core/workbench/state/offsets_survey.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope {

// The ready answers over what the records of an internal topic make (group_answers, commit_activity,
// hanging_transactions, record_sizes): collected while a TopicStateFold folds them, then told.
//
//   __consumer_offsets    PendingOffsets, LargestGroups, OffsetsAlone, MissingTopics, BackwardCommits, BusiestGroups,
//                         and last Resets, Removals, Compactions
//   __transaction_state   HangingTransactions, OpenTransactions
//   all of them           RecordTypes, ControlRecords
//
// Memory is proportional to state and keys. Borrows reader and topic; the fold borrows it. Not thread safe.
class AnswerCollector {
public:
    AnswerCollector(const TopicRecordReader& reader, const InternalTopicFacts& topic, const Limits& limits = {});

    // Whether it is worth asking a cluster for AnswerOptions::hanging.
    bool isOfTransactions() const;
    // For the fold: an empty state for a partition whose operations are watched; null as makeTopicState().
    std::unique_ptr<TopicState> makeState(std::int32_t partition);
    // Before the fold takes the entry. Without it, no bytes are known to be blocked, and no group is known to have no
    // members until a record says so.
    void beginBatch(const TopicEntry& entry, const TopicStateFold& fold);
    // A record that was applied to such a state, or of a topic without states.
    void take(std::int32_t partition, const RecordView& view, const BatchContext& batch);

    // Once all was folded and the fold is finished.
    TopicAnswers answers(const TopicStateFold& fold, const AnswerOptions& options) const;
    // Likewise. Empty for any topic but __consumer_offsets.
    OffsetsOverview overview(const TopicStateFold& fold, const AnswerOptions& options) const;

    // As RecordSizes::firstSuperseded().
    std::int64_t firstSuperseded(std::int32_t partition) const;
    // As CommitActivity::forget(). The fold must drop the partition's state too.
    bool forget(std::int32_t partition);

private:
    const TopicRecordReader& m_reader;
    const InternalTopicFacts& m_topic;
    Limits m_limits;
    bool m_hasGroups;
    CommitActivity m_activity;
    OffsetsSurvey m_survey;
    std::map<std::int32_t, RecordSizes> m_sizes;  // by partition
};

}  // namespace brokerscope
