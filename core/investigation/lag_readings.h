#pragma once

#include "core/groups/lag/lag_analysis.h"
#include "core/groups/timeline_set.h"
#include "core/investigation/detectors/finding_analysis.h"
#include "core/investigation/investigation_snapshot.h"
#include "core/investigation/reading_periods.h"

namespace brokerscope {

// Takes an investigation's readings of offsets, judges them, and adds the lag to its next snapshot. Borrows its
// arguments. Not thread safe.
class LagReadings {
public:
    using Fold = std::function<void(std::vector<GroupEvent>)>;

    LagReadings(const SchemaRegistry& registry, LagAnalysis& lag, FindingAnalysis& analysis,
                InvestigationSnapshot& next, bool infersPastLags)
        : m_registry(registry), m_lag(lag), m_analysis(analysis), m_next(next), m_infersPastLags(infersPastLags) {}

    void addOffsets(const std::vector<TimedOffsets>& readings);
    void addGaps(const std::vector<TimedOffsets>& gaps);
    void addLags(std::vector<GroupLag> lags);
    // A recording's readings are judged as the watch judged them, each with the events that `fold` has added to
    // `timelines` by then. The last of a group waits for all the evidence.
    void replay(std::vector<GroupEvent> events, const std::vector<TimedOffsets>& readings, const TimelineSet& timelines,
                const Fold& fold);
    // Judges the latest reading of each group, and returns the timelines that it used. `positions`: of each group in
    // the snapshot's timelines.
    std::vector<SharedTimeline> judge(const std::map<std::string, std::size_t>& positions);

private:
    std::int64_t commitsSinceMs(const std::string& group) const;
    void addReading(const TimedOffsets& reading, std::vector<GroupLag>& superseded);

    const SchemaRegistry& m_registry;
    LagAnalysis& m_lag;
    FindingAnalysis& m_analysis;
    InvestigationSnapshot& m_next;
    bool m_infersPastLags;
    std::map<std::string, TimedOffsets> m_readings;           // the latest of each group, until it is judged
    std::map<std::string, std::vector<GroupLag>> m_pastLags;  // until their group has a history
    ReadingPeriods m_readingPeriods;
};

}  // namespace brokerscope
