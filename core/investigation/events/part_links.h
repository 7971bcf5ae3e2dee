#pragma once

#include "core/groups/timeline/unread_partitions.h"
#include "core/investigation/events/event_part.h"

namespace brokerscope {

// How the findings of a code relate to the other parts of an event.
enum class FindingLink : std::uint8_t {
    None,
    Run,       // it is about the members or the rebalance at its time
    Series,    // it is about repeated rebalances, which it makes one event
    Lag,       // it is a verdict on partitions
    Offsets,   // it is about a reset, a backward commit or a changed topic
    Aftermath  // it follows a rebalance that went wrong
};
FindingLink findingLink(const Finding& finding);

// Decides which parts of one group are one event: those that overlap and concern the same partitions or members, and
// those of which one explains the other. A harmless rebalance joins no trouble that it merely passes through. It
// borrows the timeline.
class PartLinks {
public:
    // `findings` are those of the group. `lag` is its latest reading, a gap, or empty.
    PartLinks(const TimelineSnapshot& timeline, const GroupLag& lag, std::span<const SharedFinding> findings);

    // The first are the runs, at their own positions.
    const std::vector<EventPart>& parts() const { return m_parts; }
    // Equal for the parts of one event.
    std::size_t eventOf(std::size_t part);
    // The one part that is charged with this pause.
    std::size_t ownerOf(const UnreadPeriod& period) const;

private:
    using Positions = std::vector<std::size_t>;

    void join(std::size_t one, std::size_t other);
    void findHarmfulRuns();
    std::size_t runOf(const UnreadPeriod& period) const;
    Positions runsWithin(std::int64_t fromMs, std::int64_t toMs) const;
    bool belongsToLag(std::size_t run, const EventPart& lag) const;
    void linkLag(std::size_t lag);
    void linkReset(std::size_t mark);
    Positions partsOf(const Finding& finding, const FindingSpan& span) const;
    Positions runsBehindOffsets(std::int64_t fromMs, std::int64_t toMs, bool withRestarts) const;
    Positions troubledRunsOf(const FindingSpan& span, std::int64_t slackMs) const;
    Positions causesOf(const Finding& finding, const FindingSpan& span) const;
    void addEpisode(const SharedFinding& finding, std::span<const FindingSpan> spans);
    void addUnownedPauses(const UnreadPartitions& unread);

    const TimelineSnapshot& m_timeline;
    std::shared_ptr<const RebalanceRuns> m_runs;
    std::vector<EventPart> m_parts;
    Positions m_leaders;                                    // of each part: another one of its event, or itself
    Positions m_lagParts;                                   // positions
    std::vector<std::set<PartitionIndex>> m_runPartitions;  // that each run paused harmfully
    // By code, then by the end of an occurrence: its start and its part.
    std::map<std::string, std::multimap<std::int64_t, std::pair<std::int64_t, std::size_t>>> m_causes;
};

}  // namespace brokerscope
