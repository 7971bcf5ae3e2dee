#include "core/groups/lag/topic_habits.h"

#include <algorithm>

namespace brokerscope {

TopicHabits::TopicHabits(const GroupOffsets& reading, const GroupHistory& history, LagNeeds& needs) {
    for (auto first = reading.partitions.begin(); first != reading.partitions.end();) {
        const auto end = std::find_if(first, reading.partitions.end(),
                                      [first](const PartitionOffsets& one) { return one.topic != first->topic; });
        examine({first, end}, history, needs);
        first = end;
    }
}

void TopicHabits::examine(std::span<const PartitionOffsets> topic, const GroupHistory& history, LagNeeds& needs) {
    const std::string& name = topic.front().topic;
    const auto tailOf = [&](const PartitionOffsets& one) {
        return history.of(name, one.partition).lastRecordTail(one);
    };
    const auto atLastRecord = std::ranges::find_if(topic, tailOf);
    const auto known = history.offByOneTopics.find(name);
    const bool wasOffByOne = known != history.offByOneTopics.end();
    if (!wasOffByOne && atLastRecord == topic.end()) {
        return;
    }
    const std::int64_t tail = atLastRecord != topic.end() ? tailOf(*atLastRecord) : known->second;
    std::vector<CommitEvidence> evidence;
    for (const PartitionOffsets& partition : topic) {
        evidence.push_back(history.of(name, partition.partition).commitEvidence(partition, tail));
    }
    const CommitHabit habit = commitHabit(evidence);
    if (habit == CommitHabit::NextOffset) {
        return;
    }
    if (habit == CommitHabit::OffByOne || wasOffByOne) {
        m_offByOne[name] = tail;
    } else {
        m_undecided.insert(name);
        needs.history = needs.history || history.commits.sinceMs < 0;
    }
    // Earlier commits may also refute what the present ones suggest.
    if (!wasOffByOne) {
        needs.pastEnds.merge(habitProbeTimes(history.of(name, atLastRecord->partition).recorded().points()));
    }
}

void TopicHabits::apply(const PartitionOffsets& partition, const OffsetHistory& history, ProgressSeries& series,
                        PartitionVerdict& verdict) const {
    verdict.mayCommitOffByOne =
        m_undecided.contains(partition.topic) && history.lastRecordTail(partition) > 0 && !series.isSuspect;
    const auto habit = m_offByOne.find(partition.topic);
    if (habit == m_offByOne.end() || partition.committed < 0) {
        return;
    }
    verdict.commitsOffByOne = true;
    if (series.unreadOffset != partition.committed || series.isInOpenTransaction) {
        return;
    }
    const std::int64_t tail = habit->second;
    const bool isHeld = partition.lastStable - tail == partition.committed && partition.lastStable < partition.logEnd;
    series.unreadOffset = partition.logEnd - tail > partition.committed ? partition.committed + 1 : -1;
    if (isHeld) {
        series.unreadOffset = partition.lastStable;
    }
    series.isInOpenTransaction = isHeld;
    series.isRecord = isHeld || tail == 1;
    series.isSuspect = false;
    series.arrivedAfterMs = -1;
    series.arrivedByMs = -1;
    series.likelyArrivalMs = -1;
}

}  // namespace brokerscope
