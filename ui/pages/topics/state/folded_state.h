#pragma once

#include "core/workbench/state/partition_history.h"
#include "ui/pages/topics/models/log_gaps.h"

#include <mutex>

namespace brokerscope {

// The state of one partition at one moment, folded from the stream of its batches. It is for moments that the rows do
// not cover. One thread at a time until finish(), then any. The registry must outlive it.
class FoldedState {
public:
    // The context's topic has states, and the moment names its partition.
    FoldedState(const TopicRowContext& context, const StateMoment& moment);

    bool take(const TopicEntry& entry);  // false: the moment has passed
    // The objects at the moment. Its offset is that of the last record that counts, -1 if there is none.
    RecordedState finish();

    const StateMoment& moment() const { return m_moment; }
    const TopicStateFold& fold() const { return m_fold; }
    std::shared_ptr<const LogGaps> gaps() const { return m_gaps; }  // as RowCoverage::gaps
    std::optional<StateObject> object(const StateObjectId& id) const;

private:
    StateMoment m_moment;
    TopicRecordReader m_reader;
    TopicStateFold m_fold;
    std::shared_ptr<LogGaps> m_gaps;
    mutable std::mutex m_mutex;
};

}  // namespace brokerscope
