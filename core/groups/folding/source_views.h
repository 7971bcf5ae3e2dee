#pragma once

#include "core/groups/folding/blind_times.h"
#include "core/groups/folding/member_views.h"

namespace brokerscope {

// Puts what sources say together: what is newest counts, unless a better source said otherwise at a moment of which the
// event may only be the past, or unless it is of a lower epoch. Not thread safe.
class SourceViews {
public:
    SourceViews(TimelineState& state, TriggerFinder& triggers, RebalanceTracker& tracker)
        : m_state(state), m_triggers(triggers), m_tracker(tracker) {}

    void take(const GroupEvent& event);

private:
    void takeSaid(const GroupEvent& event, const GroupStatus& status);
    void takeSaid(const GroupEvent& event, const MemberStatus& status) { m_members.take(event, status); }
    void takeSaid(const GroupEvent& event, const MemberGone& gone) { m_presence.take(event, gone); }
    void takeSaid(const GroupEvent& event, const MemberRoster& roster) { m_presence.take(event, roster); }
    void takeSaid(const GroupEvent& event, const MemberStep& step) { m_members.take(event, step); }
    void takeSaid(const GroupEvent& event, const OffsetsCommitted& commit);
    void takeSaid(const GroupEvent& event, const MemberRefused& refused);
    void takeSaid(const GroupEvent& event, const CoordinatorSeen& seen);
    void takeSaid(const GroupEvent& event, const TopicsChanged& topics);
    void takeSaid(const GroupEvent& event, const ExpressionResolved& resolved);
    void takeSaid(const GroupEvent& event, const GroupSessions& sessions);
    void takeSaid(const GroupEvent& event, const GroupGone& gone);
    void takeSaid(const GroupEvent& event, const Unchanged& unchanged);
    void takeSaid(const GroupEvent& event, const IncidentLogged& logged);
    void takeSaid(const GroupEvent& event, const GroupReloaded& reloaded);
    void takeSaid(const GroupEvent& event, const SourceBlind& blind) { takeBlind(m_state, event, blind); }

    bool takeType(const GroupEvent& event);
    GroupType typeOnWire(const GroupEvent& event) const;
    bool wasMixedAllAlong(const GroupEvent& event) const;
    void forgetEpochs();
    bool isEpochUsed(const GroupEvent& event, const GroupStatus& status);
    std::string stateOfAll(const GroupStatus& status) const;
    void checkState(const GroupEvent& event, const std::string& word);
    bool isLateLook(const GroupEvent& event, const std::string& word) const;
    void noteJump(const GroupEvent& event, const std::string& word);
    void emptied(const GroupEvent& event, const std::string& word);
    void noteCauses(const GroupEvent& event, const GroupStatus& status);
    void takeEpochs(const GroupEvent& event, const GroupStatus& status);

    TimelineState& m_state;
    TriggerFinder& m_triggers;
    RebalanceTracker& m_tracker;
    MemberPresence m_presence{m_state, m_triggers, m_tracker};
    MemberViews m_members{m_state, m_triggers, m_tracker, m_presence};
};

}  // namespace brokerscope
