#pragma once

#include "core/text/groups/event_sentence.h"

#include <map>

namespace brokerscope {

// Words the runs of related rebalances of one timeline, which it borrows.
class RunEvents {
public:
    explicit RunEvents(const TimelineSnapshot& timeline) : m_timeline(timeline), m_runs(rebalanceRuns(timeline)) {}

    const std::vector<RebalanceRun>& runs() const { return m_runs->list; }
    // Of the run at that position, without its texts and comparisons.
    const EventSentence& outline(std::size_t position);
    EventSentence event(std::size_t position);
    // Whether the event of a run includes that mark of a reset.
    bool includes(const LaneMark& reset) const;

private:
    const LaneMark* resetIn(const RebalanceRun& run) const;
    void addComparisons(std::size_t position, EventSentence& event);

    const TimelineSnapshot& m_timeline;
    std::shared_ptr<const RebalanceRuns> m_runs;
    std::map<std::size_t, EventSentence> m_outlines;
};

// "Offsets were reset: orders-0 from 50 to 0." Empty: the mark is no reset.
std::string resetSentence(const LaneMark& mark);

}  // namespace brokerscope
