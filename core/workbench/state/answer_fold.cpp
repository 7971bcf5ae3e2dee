#include "core/workbench/state/answer_fold.h"

#include "core/storage/history/make_topic_state.h"

namespace brokerscope {

struct AnswerFold::Parts {
    Parts(const TopicRecordReader& reader, const InternalTopicFacts& topic, const Limits& limits)
        : collector(reader, topic, limits)
        , hasStates(makeTopicState(reader, topic, 0, limits) != nullptr)
        , records(limits)
        , fold([this](std::int32_t partition) { return collector.makeState(partition); }, {}, limits,
               {[this](const TopicState& state, const RecordView& view, const BatchContext& batch) {
                    collector.take(state.partition(), view, batch);
                },
                {}}) {}

    // For a topic whose records make no state.
    void count(const TopicEntry& entry) {
        if (!records.open(entry.entry)) {
            ++unread;
            return;
        }
        const BatchContext batch = BatchContext::of(records.header());
        while (records.next()) {
            if (records.record().offset >= entry.first && records.record().offset < entry.end) {
                collector.take(entry.partition, records.record(), batch);
            }
        }
    }

    AnswerCollector collector;
    bool hasStates;
    RecordReader records;
    TopicStateFold fold;
    std::uint64_t unread = 0;
};

AnswerFold::AnswerFold(const TopicRecordReader& reader, const InternalTopicFacts& topic, const Limits& limits)
    : m_parts(std::make_unique<Parts>(reader, topic, limits)) {}

AnswerFold::~AnswerFold() = default;

void AnswerFold::take(const TopicEntry& entry) {
    if (!m_parts->hasStates) {
        m_parts->count(entry);
        return;
    }
    m_parts->collector.beginBatch(entry, m_parts->fold);
    m_parts->fold.take(entry);
}

void AnswerFold::finish() {
    m_parts->fold.finish();
}

TopicAnswers AnswerFold::answers(const AnswerOptions& options) const {
    TopicAnswers all = m_parts->collector.answers(m_parts->fold, options);
    all.unread += m_parts->unread;
    return all;
}

OffsetsOverview AnswerFold::overview(const AnswerOptions& options) const {
    return m_parts->collector.overview(m_parts->fold, options);
}

std::int64_t AnswerFold::firstSuperseded(std::int32_t partition) const {
    return m_parts->collector.firstSuperseded(partition);
}

// Faults are not counted by partition.
bool AnswerFold::forget(std::int32_t partition) {
    m_parts->fold.takeState(partition);
    return m_parts->collector.forget(partition) && m_parts->fold.faults().count() == 0;
}

}  // namespace brokerscope
