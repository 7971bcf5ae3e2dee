#pragma once

#include "core/workbench/state/answer_fold.h"
#include "core/workbench/topics/batch_bytes.h"
#include "core/workbench/topics/topic_row_fields.h"

namespace brokerscope {

// Passes the batches of a topic's rows to an AnswerFold.
inline TopicAnswers answersOf(const std::vector<SharedTopicPiece>& pieces, const TopicRowContext& context,
                              const AnswerOptions& options = {}) {
    const TopicRecordReader reader(*context.registry);
    const InternalTopicFacts* topic = reader.topic(context.decodedAs);
    if (topic == nullptr) {
        return {};
    }
    AnswerFold fold(reader, *topic, context.limits);
    BatchBytes bytes;
    std::uint64_t unread = 0;
    for (const SharedTopicPiece& piece : pieces) {
        for (const TopicBatch& batch : piece->batches) {
            const auto stored = bytes.open(batch);
            if (BatchEntry entry; stored && BatchIterator(*stored).next(entry)) {
                fold.take({.partition = batch.partition,
                           .entry = entry,
                           .first = batch.baseOffset,
                           .checkpoint = batch.place.checkpoint});
            } else {
                ++unread;
            }
        }
    }
    fold.finish();
    TopicAnswers all = fold.answers(options);
    all.unread += unread;
    return all;
}

}  // namespace brokerscope
