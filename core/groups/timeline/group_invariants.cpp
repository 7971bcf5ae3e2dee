#include "core/groups/timeline/group_invariants.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

struct RuleWords {
    std::string_view name;
    std::string_view sentence;
};
constexpr std::array<RuleWords, 9> kRuleWords = {{
    {"oneOwner", "A partition has at most one owner at a time."},
    {"stateTransition", "A group makes only the state transitions that its protocol allows."},
    {"memberTransition", "A member awaiting unreleased partitions starts revoking only after a new target assignment."},
    {"epochBackwards", "Epochs and generations never decrease."},
    {"assignmentAhead", "The assignment epoch never exceeds the group epoch."},
    {"memberAhead", "A member epoch never exceeds the group epoch."},
    {"revokedNotOwned", "A member revokes only partitions that it owns."},
    {"unrevokedAdvanced", "A member with unrevoked partitions stays at its epoch."},
    {"assignedNotInTarget", "A stable member at the assignment epoch owns nothing outside its target assignment."},
}};

struct Transition {
    std::string_view from;
    std::string_view to;
};
constexpr std::array<Transition, 6> kClassicTransitions = {{
    {"Empty", "PreparingRebalance"},
    {"Stable", "PreparingRebalance"},
    {"CompletingRebalance", "PreparingRebalance"},
    {"PreparingRebalance", "CompletingRebalance"},
    {"PreparingRebalance", "Empty"},
    {"CompletingRebalance", "Stable"},
}};
constexpr std::array<std::string_view, 5> kClassicStates = {"Empty", "PreparingRebalance", "CompletingRebalance",
                                                            "Stable", "Dead"};

bool isKnownClassic(std::string_view state) {
    return std::ranges::find(kClassicStates, state) != kClassicStates.end();
}

}  // namespace

std::string_view groupRuleName(GroupRule rule) {
    return kRuleWords.at(static_cast<std::size_t>(rule)).name;
}

std::string_view groupRuleSentence(GroupRule rule) {
    return kRuleWords.at(static_cast<std::size_t>(rule)).sentence;
}

bool mayFollow(GroupType type, std::string_view from, std::string_view to) {
    if (from == to || from.empty() || to.empty() || to == "Dead") {
        return true;
    }
    if (from == "Dead") {
        return false;
    }
    // The states of the other types are computed from epochs: one operation may cross several.
    if (type != GroupType::Classic || !isKnownClassic(from) || !isKnownClassic(to)) {
        return true;
    }
    return std::ranges::any_of(kClassicTransitions,
                               [&](const Transition& known) { return known.from == from && known.to == to; });
}

bool mayFollow(Reconciliation from, Reconciliation to, bool isNewTarget) {
    return from != Reconciliation::Unreleased || to != Reconciliation::Unrevoked || isNewTarget;
}

}  // namespace brokerscope
