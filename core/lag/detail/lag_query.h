#pragma once

#include "core/groups/timeline_snapshot.h"
#include "core/lag/detail/log_probes.h"

namespace brokerscope {

// How much one reading may ask of the brokers beyond offsets.
struct ProbeBudget {
    std::uint64_t bytes = 0;
    std::size_t lookups = 0;
};
inline constexpr ProbeBudget kPollBudget{2'097'152, 6'000};
inline constexpr ProbeBudget kOneOffBudget{67'108'864, 30'000};

// Builds the options for a reading that LagAnalysis can explain. Groups are served in the order in which they are
// added.
class LagQuery {
public:
    // `nowMs` is the time of the reading.
    LagQuery(std::int64_t nowMs, ProbeBudget budget) : m_nowMs(nowMs), m_probes{{}, budget.bytes, budget.lookups} {}

    // Its offsets, in all partitions of the topics that it reads.
    void add(const TimelineSnapshot& group);
    // Its log starts and oldest unread records too.
    void probe(const std::string& group) { m_probes.pastTimes.try_emplace(group); }
    // The same, and the past log ends that its rates, its doubtful departures or its past lag need.
    void probeRates(const std::string& group);
    void probeDepartures(const TimelineSnapshot& group);
    void probePastLag(const TimelineSnapshot& group);

    GroupOffsetsOptions options() const;

private:
    std::int64_t m_nowMs;
    GroupOffsetsOptions m_options;
    LogProbeOptions m_probes;
};

}  // namespace brokerscope
