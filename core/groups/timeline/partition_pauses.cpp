#include "core/groups/timeline/partition_pauses.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/departures.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A poll shows that something happened since the previous one.
std::int64_t pollDoubtMs(const OwnershipInterval& interval) {
    return interval.evidence.source == EventSource::Describe ? interval.span.doubtMs : 0;
}

// The owner's commits may show that it was still reading long after the previous poll.
std::int64_t earliestRelease(const OwnershipInterval& unowned, const std::vector<UnreadPeriod>& ownerPauses) {
    const std::int64_t seenMs = unowned.span.fromMs;
    const std::int64_t previousPollMs = seenMs - pollDoubtMs(unowned);
    const auto pause = std::ranges::lower_bound(ownerPauses, seenMs, {}, &UnreadPeriod::toMs);
    if (pause == ownerPauses.end() || pause->fromMs > seenMs || pause->earliestMs == UnreadPeriod::kUnknown) {
        return previousPollMs;
    }
    return std::max(previousPollMs, pause->earliestMs);
}

bool isOfCoordinator(const StateInterval& state) {
    const EventSource source = state.evidence.source;
    return source == EventSource::Offsets || source == EventSource::Describe || source == EventSource::BrokerLog;
}

// To a poll, a partition is pending as soon as the target changes, although its owner may not know yet.
UnreadPeriod revocationPeriod(const OwnershipInterval& pending) {
    UnreadPeriod period = UnreadPeriod::exact(pending.span.fromMs, pending.span.toMs, UnreadCause::Revocation);
    period.member = pending.owner;
    if (pending.evidence.source == EventSource::Describe) {
        constexpr std::int64_t kUsualHeartbeatMs = 5'000;
        period.earliestMs -= pending.span.doubtMs;
        period.fromMs += std::min(kUsualHeartbeatMs, period.toMs - period.fromMs);
        period.sureFromMs = period.fromMs;
    }
    return period;
}

}  // namespace

PartitionPauses::PartitionPauses(const TimelineSnapshot& timeline, const MemberPauses& members)
    : m_timeline(timeline)
    , m_members(members)
    , m_seesAllMembers(std::ranges::any_of(timeline.lanes.states, isOfCoordinator)) {}

std::vector<UnreadPeriod> PartitionPauses::of(PartitionIndex partition) const {
    const Intervals& intervals = m_timeline.lanes.partitions[static_cast<std::size_t>(partition)].intervals;
    std::vector<UnreadPeriod> periods;
    MemberIndex owner = MemberIndex::None;
    std::int64_t firstOwnedMs = kStillGoing;
    for (std::size_t at = 0; at < intervals.size(); ++at) {
        const OwnershipInterval& interval = intervals[at];
        if (interval.span.certainty == Certainty::Thinned || isUndated(interval.span.fromMs)) {
            continue;
        }
        std::optional<UnreadPeriod> between;
        if (interval.owner == MemberIndex::None) {
            between = unownedPeriod(intervals, at, owner);
        } else {
            const bool isDirect = owner != MemberIndex::None && owner != interval.owner &&
                                  intervals[at - 1].owner == owner &&
                                  intervals[at - 1].span.toMs == interval.span.fromMs;
            const bool isExplained = !periods.empty() && periods.back().toMs == interval.span.fromMs &&
                                     periods.back().fromMs < periods.back().toMs;
            between = isDirect && !isExplained ? directHandover(interval) : std::nullopt;
        }
        if (between) {
            between->member = owner;
            periods.push_back(*between);
        }
        if (interval.owner != MemberIndex::None) {
            owner = interval.owner;
            firstOwnedMs = std::min(firstOwnedMs, interval.span.fromMs);
            addOwnerPauses(intervals, at, periods);
        }
    }
    periods = joinedPeriods(std::move(periods));
    std::int64_t readFromMs = firstOwnedMs;
    for (UnreadPeriod& period : periods) {
        period.partition = partition;
        if (period.earliestMs != UnreadPeriod::kUnknown) {
            period.earliestMs = std::min(std::max(period.earliestMs, readFromMs), period.fromMs);
        }
        readFromMs = period.toMs;
        judge(period);
    }
    std::erase_if(periods, [](const UnreadPeriod& period) { return period.earliestMs == period.toMs; });
    return periods;
}

void PartitionPauses::addOwnerPauses(const Intervals& intervals, std::size_t at,
                                     std::vector<UnreadPeriod>& periods) const {
    const OwnershipInterval& owned = intervals[at];
    if (owned.ownership == Ownership::PendingRevocation) {
        periods.push_back(revocationPeriod(owned));
    }
    const std::vector<UnreadPeriod>& pauses = m_members.ofMembers[static_cast<std::size_t>(owned.owner)];
    for (auto pause = std::ranges::upper_bound(pauses, owned.span.fromMs, {}, &UnreadPeriod::toMs);
         pause != pauses.end() && pause->fromMs <= owned.span.toMs; ++pause) {
        UnreadPeriod period = *pause;
        // A member whose last sign was taking the partition has ended the pause before.
        const bool hasTakenIt = pause->cause == UnreadCause::Silence && pause->fromMs == owned.span.fromMs && at > 0 &&
                                intervals[at - 1].owner != owned.owner && owned.span.toMs > owned.span.fromMs;
        period.fromMs = std::max(period.fromMs, owned.span.fromMs + (hasTakenIt ? 1 : 0));
        period.toMs = std::min(period.toMs, owned.span.toMs);
        period.sureFromMs = std::clamp(period.sureFromMs, period.fromMs, period.toMs);
        period.sureToMs = std::clamp(period.sureToMs, period.fromMs, period.toMs);
        // The members of a share group read a partition together.
        const auto goesOnReading = [&](const OwnershipInterval& other) {
            return other.owner != owned.owner && other.owner != MemberIndex::None && other.span.fromMs < period.toMs &&
                   other.span.toMs > period.toMs;
        };
        const bool endsBefore = period.fromMs == owned.span.toMs && pause->toMs > owned.span.toMs;
        if (!endsBefore && (m_timeline.type != GroupType::Share || std::ranges::none_of(intervals, goesOnReading))) {
            periods.push_back(period);
        }
    }
}

std::optional<UnreadPeriod> PartitionPauses::unownedPeriod(const Intervals& intervals, std::size_t at,
                                                           MemberIndex owner) const {
    const OwnershipInterval& unowned = intervals[at];
    if (owner == MemberIndex::None || unowned.ownership != Ownership::Unowned) {
        return std::nullopt;
    }
    std::size_t end = at + 1;
    while (end < intervals.size() && intervals[end].owner == MemberIndex::None &&
           intervals[end].span.fromMs == intervals[end - 1].span.toMs) {
        ++end;
    }
    const std::int64_t endMs = intervals[end - 1].span.toMs;
    const bool isTaken = end < intervals.size() && intervals[end].span.fromMs == endMs;
    const bool wasEmpty = wasEmptyIn(unowned.span);
    if (!isTaken && endMs <= m_timeline.lastMs && !wasEmpty) {
        return std::nullopt;  // the group has stopped reading its topic
    }
    UnreadPeriod period = UnreadPeriod::exact(unowned.span.fromMs, unowned.span.toMs,
                                              wasEmpty ? UnreadCause::NoMembers : UnreadCause::Handover);
    if (!wasEmpty && mayHaveUnseenOwner(unowned, owner, isTaken ? intervals[end].owner : MemberIndex::None)) {
        period = UnreadPeriod::exact(unowned.span.fromMs, unowned.span.fromMs, UnreadCause::Handover);
        period.earliestMs = UnreadPeriod::kUnknown;
        return period;
    }
    period.earliestMs = earliestRelease(unowned, m_members.ofMembers[static_cast<std::size_t>(owner)]);
    if (isTaken && end == at + 1) {
        // Polls miss a first generation that the next member ends, although its member reads until its heartbeat.
        const bool mayHideGeneration =
            wasEmpty && m_timeline.type == GroupType::Classic && pollDoubtMs(intervals[end]) > 0;
        const std::int64_t doubtMs = pollDoubtMs(intervals[end]) + (mayHideGeneration ? kRebalanceNoticeMs : 0);
        period.sureToMs = std::max(period.fromMs, period.toMs - doubtMs);
    }
    return period;
}

// No source shows it without an owner.
std::optional<UnreadPeriod> PartitionPauses::directHandover(const OwnershipInterval& taken) const {
    if (taken.evidence.source == EventSource::Offsets || m_timeline.type == GroupType::Share) {
        return std::nullopt;
    }
    const std::int64_t takenMs = taken.span.fromMs;
    UnreadPeriod period = UnreadPeriod::exact(takenMs, takenMs, UnreadCause::Handover);
    const RebalanceList& rebalances = m_timeline.rebalances;
    const std::size_t at = firstEndingAfter(rebalances, takenMs - 1);
    if (taken.evidence.source == EventSource::Describe) {
        period.earliestMs -= taken.span.doubtMs;
    }
    // DescribeGroups shows no assignments during a rebalance.
    const bool hidesRelease = taken.evidence.source != EventSource::Describe || m_timeline.type == GroupType::Classic;
    if (hidesRelease && at < rebalances.size() && rebalances[at].span.fromMs < takenMs) {
        period.earliestMs = std::min(period.earliestMs, rebalances[at].span.fromMs - rebalances[at].span.doubtMs);
    }
    return period;
}

// A capture or a client's log may show only some members. A partition that stays away for longer than a healthy
// rebalance takes is then more likely with one of the others, unless that rebalance is seen to bring it back.
bool PartitionPauses::mayHaveUnseenOwner(const OwnershipInterval& unowned, MemberIndex before,
                                         MemberIndex after) const {
    const LaneSpan& span = unowned.span;
    if (m_seesAllMembers || m_timeline.protocolType == "connect" ||
        std::min(span.toMs, m_timeline.lastMs) - span.fromMs < kMinHarmfulPauseMs) {
        return false;
    }
    if (after != MemberIndex::None && std::ranges::any_of(incidentsIn(m_timeline, span), isFailedDeparture)) {
        return false;  // the group has waited for a dead member
    }
    const RebalanceList& rebalances = m_timeline.rebalances;
    std::size_t at = firstEndingAfter(rebalances, span.fromMs);
    while (at + 1 < rebalances.size() && rebalances[at].isInterrupted && rebalances[at].span.toMs < span.toMs) {
        ++at;
    }
    if (at == rebalances.size() || rebalances[at].span.fromMs > span.fromMs || rebalances[at].span.toMs < span.toMs) {
        return true;
    }
    return rebalances[at].mode != "eager" && (after == MemberIndex::None || after == before);
}

bool PartitionPauses::wasEmptyIn(const LaneSpan& span) const {
    const auto& states = m_timeline.lanes.states;
    for (std::size_t at = firstEndingAfter(states, span.fromMs);
         at < states.size() && states[at].span.fromMs < span.toMs; ++at) {
        if (states[at].state == "Empty") {
            return true;
        }
    }
    return false;
}

void PartitionPauses::judge(UnreadPeriod& period) const {
    // The lanes of a file end just after its last event.
    if (period.toMs > m_timeline.lastMs) {
        period.toMs = kStillGoing;
        period.sureToMs = kStillGoing;
    }
    for (const BlindInterval& gap : m_timeline.lanes.blind) {
        if (gap.isTotal && gap.span.fromMs < period.sureToMs && gap.span.toMs > period.sureFromMs) {
            period.sureToMs = std::max(period.sureFromMs, gap.span.fromMs);
        }
    }
    const std::int64_t lengthMs = std::min(period.toMs, m_timeline.lastMs) - period.fromMs;
    const std::int64_t sureMs = std::min(period.sureToMs, m_timeline.lastMs) - period.sureFromMs;
    const bool isPlanned = period.cause == UnreadCause::Absence || period.cause == UnreadCause::NoMembers;
    period.isHarmful = period.cause == UnreadCause::Silence ||
                       (!isPlanned && lengthMs >= kMinHarmfulPauseMs && 2 * sureMs >= lengthMs);
}

}  // namespace brokerscope
