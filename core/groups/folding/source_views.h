#pragma once

#include "core/groups/folding/rebalance_tracker.h"
#include "core/groups/folding/timeline_state.h"
#include "core/groups/folding/trigger_finder.h"

#include <optional>
#include <string>

namespace brokerscope {

// Of a classic group.
inline constexpr std::int32_t kFirstGeneration = 1;

// Puts what sources say together: what is newest counts, unless a better source said otherwise at a moment of which the
// event may only be the past, or unless it is of a lower epoch. Not thread safe.
class SourceViews {
public:
    SourceViews(TimelineState& state, TriggerFinder& triggers, RebalanceTracker& tracker)
        : m_state(state), m_triggers(triggers), m_tracker(tracker) {}

    void take(const GroupEvent& event);

private:
    void takeSaid(const GroupEvent& event, const GroupStatus& status);
    void takeSaid(const GroupEvent& event, const MemberStatus& status);
    void takeSaid(const GroupEvent& event, const MemberGone& gone);
    void takeSaid(const GroupEvent& event, const MemberRoster& roster);
    void takeSaid(const GroupEvent& event, const MemberStep& step);
    void takeSaid(const GroupEvent& event, const OffsetsCommitted& commit);
    void takeSaid(const GroupEvent& event, const MemberRefused& refused);
    void takeSaid(const GroupEvent& event, const CoordinatorSeen& seen);
    void takeSaid(const GroupEvent& event, const TopicsChanged& topics);
    void takeSaid(const GroupEvent& event, const ExpressionResolved& resolved);
    void takeSaid(const GroupEvent& event, const GroupSessions& sessions);
    void takeSaid(const GroupEvent& event, const GroupGone& gone);
    void takeSaid(const GroupEvent& event, const Unchanged& unchanged);
    void takeSaid(const GroupEvent& event, const SourceBlind& blind);

    bool isFirstLook(const GroupEvent& event) const;
    bool isLoaded(const GroupEvent& event) const;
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

    MemberIndex find(const std::string& memberId) const;
    MemberIndex arrive(const GroupEvent& event, const MemberStatus& status);
    void explainByReturn(MemberIndex index);
    void welcome(const GroupEvent& event, MemberIndex index, const std::string& instance);
    MemberIndex lane(const std::string& memberId);
    void takeInstance(const GroupEvent& event, MemberIndex index, const std::string& instance, bool isNew);
    bool isMemberUsed(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    std::optional<MemberStatus> notToldYet(const GroupEvent& event, const MemberStatus& status,
                                           MemberIndex index) const;
    void checkMember(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    void takeSign(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    void takeIdentity(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    void takeAssignment(const GroupEvent& event, const MemberStatus& status, MemberIndex index);
    std::int64_t lastThereMs(const GroupEvent& event) const;
    void departUnseen(const GroupEvent& event, const MemberGone& gone);
    void departSilent(const GroupEvent& event, MemberIndex index, const Assignment& gained);
    void departMissed(const GroupEvent& event, MemberIndex witness);
    void departExpired(const GroupEvent& event, std::int32_t generation);
    void depart(const GroupEvent& event, MemberIndex index, const MemberGone& gone,
                Certainty ofMoment = Certainty::Observed);
    void takeClassicStep(const GroupEvent& event, const MemberStep& step, MemberIndex index);
    void noteLook(const GroupEvent& event);
    void updateOpenGaps();
    bool isOnlyEye(std::size_t source) const;
    std::size_t behindOpenBlind(EventSource source) const;
    void endBlind(const GroupEvent& event, std::int64_t fromMs, const std::string& why);
    void addGap(const GroupEvent& event, std::int64_t fromMs, bool isTotal, const std::string& why);
    void noteGapBeforeSource(const GroupEvent& event);
    void hint(const GroupEvent& event, GroupReason reason, MemberIndex member, const std::string& words = {},
              bool isWeak = false);

    TimelineState& m_state;
    TriggerFinder& m_triggers;
    RebalanceTracker& m_tracker;
};

}  // namespace brokerscope
