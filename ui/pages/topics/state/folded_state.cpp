#include "ui/pages/topics/state/folded_state.h"

#include "core/storage/consumer_offsets/group_type.h"
#include "core/storage/history/make_topic_state.h"

namespace brokerscope {

FoldedState::FoldedState(const TopicRowContext& context, const StateMoment& moment)
    : m_moment(moment)
    , m_reader(*context.registry)
    , m_fold([this, topic = m_reader.topic(context.decodedAs), limits = context.limits](
                 std::int32_t partition) { return makeTopicState(m_reader, *topic, partition, limits); },
             moment, context.limits) {
    if (context.decodedAs == kOffsetsTopic) {
        m_gaps = std::make_shared<LogGaps>(context.limits);
    }
}

bool FoldedState::take(const TopicEntry& entry) {
    if (m_gaps != nullptr) {
        m_gaps->take(entry);
    }
    return m_fold.take(entry);
}

RecordedState FoldedState::finish() {
    m_fold.finish();
    RecordedState result;
    if (const auto state = m_fold.states().find(*m_moment.partition); state != m_fold.states().end()) {
        result.offset = state->second->counts().lastOffset;
        result.objects = state->second->objects();
    }
    return result;
}

std::optional<StateObject> FoldedState::object(const StateObjectId& id) const {
    const std::scoped_lock lock(m_mutex);
    auto object = m_fold.states().at(*m_moment.partition)->object(id);
    if (object) {
        m_fold.addDoubts(*object, *m_moment.partition);
    }
    return object;
}

}  // namespace brokerscope
