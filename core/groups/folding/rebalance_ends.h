#pragma once

#include "core/groups/folding/rebalance_tracker.h"

namespace brokerscope {

// Decides from epochs and states where a rebalance begins and ends. Not thread safe.
class RebalanceEnds {
public:
    RebalanceEnds(TimelineState& state, TriggerFinder& triggers, RebalanceTracker& tracker)
        : m_state(state), m_triggers(triggers), m_tracker(tracker) {}

    // Before and after the changes of a moment go to the tracker.
    void beginByState();
    void end();

private:
    void learnEpoch();
    bool isWrittenAnew() const;
    bool isBetweenLooks() const;
    bool takeAwaitedEpoch();
    void beginMissed();
    void addNotLogged(const Said& said);
    bool isOvertaken() const;
    bool isClassicDone() const;
    bool isForming() const;
    bool isDone() const;
    bool awaitsSecondGeneration() const;

    TimelineState& m_state;
    TriggerFinder& m_triggers;
    RebalanceTracker& m_tracker;
};

// Something that was seen explains a higher epoch, or a call to rejoin.
bool expectsChange(const TimelineState& state, const TriggerFinder& triggers);

}  // namespace brokerscope
