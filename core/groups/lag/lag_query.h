#pragma once

#include "core/groups/lag/log_probes.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// Builds the options for a reading that LagAnalysis can explain. Groups are served in the order in which they are
// added.
class LagQuery {
public:
    // `nowMs` is the time of the reading. `limits` has no groups yet.
    LagQuery(std::int64_t nowMs, LogProbeOptions limits) : m_nowMs(nowMs), m_probes(std::move(limits)) {}

    // Its offsets, in all partitions of the topics that it reads.
    void add(const TimelineSnapshot& group);
    // Its log starts too, and its log ends at those times.
    void probe(const std::string& group, std::set<std::int64_t> times = {}) { m_probes.pastTimes[group].merge(times); }
    // The same, and the oldest unread records of those partitions; without any, of all.
    void probeRecords(const std::string& group, const std::set<TopicAndPartition>& partitions);
    // The same, and the records after those commits.
    void inspect(const std::string& group, std::set<CommitPlace> commits);
    // The same, and the past log ends that its rates, its doubtful departures or its past lag need.
    void probeRates(const std::string& group);
    void probeDepartures(const TimelineSnapshot& group);
    // False: the past lag of earlier groups has left too few look-ups for it.
    bool probePastLag(const TimelineSnapshot& group);

    GroupOffsetsOptions options() const;

private:
    std::int64_t m_nowMs;
    GroupOffsetsOptions m_options;
    LogProbeOptions m_probes;
    std::map<std::string, std::set<std::int64_t>> m_pastLagTimes;  // by topic: its groups share those look-ups
    std::size_t m_pastLagLookups = 0;
};

}  // namespace brokerscope
