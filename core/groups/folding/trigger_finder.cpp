#include "core/groups/folding/trigger_finder.h"

#include "core/groups/folding/departure_cause.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace brokerscope {
namespace {

// By GroupReason. {} is the member's name.
constexpr std::array<std::string_view, 17> kTriggerWords = {
    "{} left or timed out",
    "{} joined",
    "{} left the group",
    "{} timed out",
    "{} exceeded max.poll.interval.ms",
    "{} was fenced",
    "{} rejoined as a static member",
    "{} changed its subscription",
    "topic metadata changed",
    "the group configuration changed",
    "the assignor changed",
    "the coordinator moved or was unavailable",
    "the group protocol changed",
    "the leader {} rejoined",
    "{} rejoined",
    "probing rebalance",
    "{} timed out",
};

// A member comes or goes.
constexpr std::array kRaisingReasons{GroupReason::Joined, GroupReason::Left, GroupReason::SessionTimeout,
                                     GroupReason::PollTimeout, GroupReason::Fenced};

}  // namespace

void TriggerFinder::hint(TriggerHint hint) {
    auto& hints = m_state.group.hints;
    if (hints.size() < kMostHints) {
        // A migration is named before the join or leave of the same moment that brought it about.
        const auto place = hint.reason == GroupReason::Migration ? hints.begin() : hints.end();
        hints.insert(place, std::move(hint));
    }
}

std::string TriggerFinder::words(const TriggerHint& hint) const {
    std::string name;
    if (hint.member != MemberIndex::None) {
        const MemberLane& lane = m_state.lane(hint.member);
        name = lane.instanceId.empty() ? lane.memberId : lane.instanceId;
        if (name.empty() || (!lane.clientId.empty() && lane.instanceId.empty() &&
                             lane.memberId.find(lane.clientId) == std::string::npos)) {
            name = lane.clientId + (name.empty() ? "" : " (" + name + ")");
        }
    }
    if (hint.reason == GroupReason::Unknown && name.empty()) {
        return hint.evidence.line && !hint.words.empty()
                   ? (hint.evidence.source == EventSource::BrokerLog ? "the coordinator's reason: "
                                                                     : "unknown trigger: ") +
                         hint.words
                   : "unknown trigger";
    }
    const std::string_view known = kTriggerWords.at(static_cast<std::size_t>(hint.reason));
    const std::string sentence = fmt::format(fmt::runtime(known), name);
    return hint.words.empty() ? sentence : fmt::format("{}: {}", sentence, hint.words);
}

void TriggerFinder::sign(MemberIndex member, std::int64_t timeMs) {
    MemberCell& cell = m_state.touch(member);
    if (cell.lastSignMs >= 0) {
        noteSilence(m_state, cell, timeMs);
    }
    if (timeMs > cell.lastSignMs) {
        cell.firstSignMs = cell.signs == 0 ? timeMs : cell.firstSignMs;
        cell.lastSignMs = timeMs;
        ++cell.signs;
    }
    lived(member, timeMs);
}

void TriggerFinder::lived(MemberIndex member, std::int64_t timeMs) {
    MemberCell& cell = m_state.touch(member);
    cell.aliveMs = std::max(cell.aliveMs, timeMs);
}

TriggerFinder::Guess TriggerFinder::whyGone(const MemberCell& cell, std::int64_t fromMs, std::int64_t toMs) const {
    return inferDeparture(m_state, cell, fromMs, toMs);
}

bool TriggerFinder::explainsNow(const TriggerHint& hint) const {
    return !hint.isWeak && hint.timeMs >= m_state.momentMs - kLookBackMs;
}

bool TriggerFinder::hasStrongHints() const {
    return std::ranges::any_of(m_state.group.hints, [this](const TriggerHint& hint) { return explainsNow(hint); });
}

bool TriggerFinder::raisesEpoch() const {
    return std::ranges::any_of(m_state.group.hints, [this](const TriggerHint& hint) {
        return hint.timeMs == m_state.momentMs && hint.evidence.source == EventSource::Exchange &&
               std::ranges::find(kRaisingReasons, hint.reason) != kRaisingReasons.end();
    });
}

std::vector<RebalanceTrigger> TriggerFinder::take() {
    auto& hints = m_state.group.hints;
    std::erase_if(hints, [this](const TriggerHint& hint) { return hint.timeMs < m_state.momentMs - kLookBackMs; });
    const bool hasStrong = hasStrongHints();
    std::vector<RebalanceTrigger> triggers;
    for (const TriggerHint& hint : hints) {
        if (!hint.isWeak || !hasStrong) {
            triggers.push_back(
                {hint.reason, hint.member, hint.timeMs, hint.certainty, hint.evidence, words(hint), hint.lastAliveMs});
        }
    }
    hints.clear();
    std::ranges::stable_sort(triggers, {}, &RebalanceTrigger::timeMs);
    // What polling found may be long past, and have had its rebalance.
    std::ranges::stable_partition(
        triggers, [](const RebalanceTrigger& trigger) { return trigger.evidence.source != EventSource::Metadata; });
    return triggers;
}

bool TriggerFinder::asksForSeveralAssignors() const {
    std::string first;
    for (const MemberIndex index : m_state.present) {
        const std::string& assignor = m_state.member(index).now.assignor;
        if (first.empty()) {
            first = assignor;
        } else if (!assignor.empty() && assignor != first) {
            return true;
        }
    }
    return false;
}

void TriggerFinder::hint(const GroupEvent& event, GroupReason reason, MemberIndex member, const std::string& words,
                         bool isWeak) {
    const Certainty certainty = isWeak ? Certainty::Inferred : Certainty::Observed;
    hint({reason, member, event.timeMs, certainty, event.evidence, words, isWeak});
}

}  // namespace brokerscope
