#pragma once

#include "core/groups/folding/member_presence.h"

namespace brokerscope {

// Applies what sources report of one member: its identity, epoch, assignment and steps. Not thread safe.
class MemberViews {
public:
    MemberViews(TimelineState& state, TriggerFinder& triggers, RebalanceTracker& tracker, MemberPresence& presence)
        : m_state(state), m_triggers(triggers), m_tracker(tracker), m_presence(presence) {}

    void take(const GroupEvent& event, const MemberStatus& status);
    void take(const GroupEvent& event, const MemberStep& step);

private:
    bool isMemberUsed(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    std::optional<MemberStatus> notToldYet(const GroupEvent& event, const MemberStatus& status,
                                           MemberIndex index) const;
    void checkMember(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    void takeSign(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    void takeIdentity(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    void takeAssignment(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    void takeClassicStep(const GroupEvent& event, const MemberStep& step, MemberIndex index);

    TimelineState& m_state;
    TriggerFinder& m_triggers;
    RebalanceTracker& m_tracker;
    MemberPresence& m_presence;
};

}  // namespace brokerscope
