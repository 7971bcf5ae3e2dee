#pragma once

#include "core/groups/lag/offset_history.h"

namespace brokerscope {

// Whether a group commits off by one in each topic of a reading; see commit_habit.h. A topic is examined when only its
// last record is uncommitted in some partition, and the conclusion holds until a commit reaches the log end.
class TopicHabits {
public:
    TopicHabits() = default;
    // Adds the look-ups that would settle an open habit to `needs`.
    TopicHabits(const GroupOffsets& reading, const GroupHistory& history, LagNeeds& needs);

    const std::map<std::string, std::int64_t>& offByOneTopics() const { return m_offByOne; }  // see GroupHistory

    // Takes the record at the committed offset as processed if the group commits off by one. Sets the two flags of
    // `verdict` about that.
    void apply(const PartitionOffsets& partition, const OffsetHistory& history, ProgressSeries& series,
               PartitionVerdict& verdict) const;

private:
    void examine(std::span<const PartitionOffsets> topic, const GroupHistory& history, LagNeeds& needs);

    std::map<std::string, std::int64_t> m_offByOne;
    std::set<std::string> m_undecided;
};

}  // namespace brokerscope
