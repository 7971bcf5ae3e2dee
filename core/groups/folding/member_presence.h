#pragma once

#include "core/groups/folding/rebalance_tracker.h"

namespace brokerscope {

// Of a classic group.
inline constexpr std::int32_t kFirstGeneration = 1;

// Decides when members join and depart, also where no source reports it. Not thread safe.
class MemberPresence {
public:
    MemberPresence(TimelineState& state, TriggerFinder& triggers, RebalanceTracker& tracker)
        : m_state(state), m_triggers(triggers), m_tracker(tracker) {}

    void take(const GroupEvent& event, const MemberGone& gone);
    void take(const GroupEvent& event, const MemberRoster& roster);

    MemberIndex find(const std::string& memberId) const;  // None: it is not in the group
    bool isLoaded(const GroupEvent& event) const;
    MemberIndex arrive(const GroupEvent& event, const MemberStatus& status);
    void welcome(const GroupEvent& event, MemberIndex index, const std::string& instance);
    void explainByReturn(MemberIndex index);
    void takeInstance(const GroupEvent& event, MemberIndex index, const std::string& instance, bool isNew);
    void noteLook(const GroupEvent& event);
    void depart(const GroupEvent& event, MemberIndex index, const MemberGone& gone,
                Certainty ofMoment = Certainty::Observed);
    void departSilent(const GroupEvent& event, MemberIndex index, const Assignment& gained);
    void departMissed(const GroupEvent& event, MemberIndex witness);
    void departExpired(const GroupEvent& event, std::int32_t generation);

private:
    bool isFirstLook(const GroupEvent& event) const;
    MemberIndex lane(const std::string& memberId);
    std::int64_t lastThereMs(const GroupEvent& event) const;
    TriggerFinder::Guess inferCause(const GroupEvent& event, const MemberCell& cell) const;
    bool isFormingAfterRecord() const;
    void departUnseen(const GroupEvent& event, const MemberGone& gone);

    TimelineState& m_state;
    TriggerFinder& m_triggers;
    RebalanceTracker& m_tracker;
};

}  // namespace brokerscope
