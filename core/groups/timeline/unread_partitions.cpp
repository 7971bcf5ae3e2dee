#include "core/groups/timeline/unread_partitions.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/partition_pauses.h"
#include "core/groups/timeline/rebalance_runs.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A saved workspace may claim any number.
constexpr std::size_t kMaxUnnamedPeriods = 100'000;

// In a client's traffic or log, a rebalance without a visible trigger shows that there are other members.
bool hidesOwners(const Rebalance& rebalance, const GroupLanes& lanes) {
    if (rebalance.hasUnknownOwners || rebalance.hasRawAssignments || rebalance.isUnseen ||
        isUndated(rebalance.span.fromMs) || lanes.partitions.empty()) {
        return true;
    }
    const std::size_t at = firstEndingAfter(lanes.states, rebalance.span.fromMs);
    const EventSource source = at < lanes.states.size() ? lanes.states[at].evidence.source : EventSource::Timeline;
    const bool isOfMembers = source == EventSource::Exchange || source == EventSource::ClientLog;
    const bool areAllMovesSeen =
        rebalance.type != GroupType::Classic && std::ranges::none_of(rebalance.moved, [](const MovedPartition& move) {
            return move.from == MemberIndex::None || move.to == MemberIndex::None;
        });
    return isOfMembers && !areAllMovesSeen && !rebalance.triggers.empty() &&
           rebalance.triggers.front().reason == GroupReason::Unknown &&
           rebalance.triggers.front().member == MemberIndex::None;
}

std::vector<LaneSpan> unknownSpans(const TimelineSnapshot& timeline, std::int64_t knownFromMs) {
    for (const PartitionLane& lane : timeline.lanes.partitions) {
        if (!lane.intervals.empty() && lane.intervals.front().span.certainty == Certainty::Thinned) {
            knownFromMs = std::max(knownFromMs, lane.intervals.front().span.toMs);
        }
    }
    std::vector<LaneSpan> spans;
    if (knownFromMs > 0) {
        spans.push_back({.fromMs = 0, .toMs = knownFromMs});
    }
    for (const BlindInterval& gap : timeline.lanes.blind) {
        if (gap.isTotal) {
            spans.push_back(gap.span);
        }
    }
    for (const Rebalance& rebalance : timeline.rebalances) {
        if (hidesOwners(rebalance, timeline.lanes)) {
            spans.push_back(rebalance.span);
        }
    }
    std::ranges::sort(spans, {}, &LaneSpan::fromMs);
    std::vector<LaneSpan> joined;
    for (const LaneSpan& span : spans) {
        if (!joined.empty() && joined.back().toMs >= span.fromMs) {
            joined.back().toMs = std::max(joined.back().toMs, span.toMs);
        } else {
            joined.push_back(span);
        }
    }
    return joined;
}

}  // namespace

UnreadPartitions::UnreadPartitions(const TimelineSnapshot& timeline)
    : m_ofPartitions(timeline.lanes.partitions.size()) {
    const MemberPauses members = memberPauses(timeline);
    const PartitionPauses pauses(timeline, members);
    std::set<MemberIndex> silentOwners;
    for (const std::uint32_t lane : primaryLanes(timeline)) {
        if (timeline.lanes.partitions[lane].role != TaskRole::Active) {
            continue;
        }
        ++m_partitionCount;
        m_ofPartitions[lane] = pauses.of(PartitionIndex{lane});
        for (const UnreadPeriod& period : m_ofPartitions[lane]) {
            if (period.cause == UnreadCause::Silence) {
                silentOwners.insert(period.member);
            }
        }
    }
    for (const GroupIncident& incident : timeline.incidents) {
        if (incident.isLogged && isFailedDeparture(incident) && incident.silentSinceMs >= 0 &&
            !silentOwners.contains(incident.member) && m_unnamed.size() + incident.partitions <= kMaxUnnamedPeriods) {
            UnreadPeriod period = UnreadPeriod::exact(incident.silentSinceMs, incident.timeMs, UnreadCause::Silence);
            period.earliestMs = UnreadPeriod::kUnknown;
            period.member = incident.member;
            period.isHarmful = true;
            m_unnamed.insert(m_unnamed.end(), incident.partitions, period);
        }
    }
    m_unknown = unknownSpans(timeline, members.knownFromMs);
    index();
}

UnreadPartitions::UnreadPartitions(const UnreadPartitions& base, std::span<const UnreadPeriod> further)
    : m_ofPartitions(base.m_ofPartitions)
    , m_unnamed(base.m_unnamed)
    , m_unknown(base.m_unknown)
    , m_partitionCount(base.m_partitionCount) {
    std::set<std::size_t> changed;
    for (const UnreadPeriod& period : further) {
        if (const auto lane = static_cast<std::size_t>(period.partition); lane < m_ofPartitions.size()) {
            m_ofPartitions[lane].push_back(period);
            changed.insert(lane);
        } else {
            m_unnamed.push_back(period);
        }
    }
    for (const std::size_t lane : changed) {
        m_ofPartitions[lane] = joinedPeriods(std::move(m_ofPartitions[lane]));
    }
    index();
}

void UnreadPartitions::index() {
    m_byEnd = m_unnamed;
    for (const std::vector<UnreadPeriod>& periods : m_ofPartitions) {
        m_byEnd.insert(m_byEnd.end(), periods.begin(), periods.end());
    }
    std::ranges::stable_sort(m_byEnd, {}, &UnreadPeriod::toMs);
    std::map<std::int64_t, UnreadStep> changes;
    for (const UnreadPeriod& period : m_byEnd) {
        if (period.fromMs < period.toMs) {
            for (const auto& [timeMs, change] : {std::pair(period.fromMs, 1), std::pair(period.toMs, -1)}) {
                UnreadStep& step = changes[timeMs];
                step.partitions += change;
                step.harmful += period.isHarmful ? change : 0;
            }
        }
    }
    changes.erase(kStillGoing);
    UnreadStep step;
    for (const auto& [timeMs, change] : changes) {
        step = {timeMs, step.partitions + change.partitions, step.harmful + change.harmful};
        m_steps.push_back(step);
    }
}

std::span<const UnreadPeriod> UnreadPartitions::ofPartition(PartitionIndex partition) const {
    const auto lane = static_cast<std::size_t>(partition);
    return lane < m_ofPartitions.size() ? std::span(m_ofPartitions[lane]) : std::span<const UnreadPeriod>();
}

std::span<const UnreadPeriod> UnreadPartitions::endingIn(std::int64_t afterMs, std::int64_t untilMs) const {
    const auto first = std::ranges::upper_bound(m_byEnd, afterMs, {}, &UnreadPeriod::toMs);
    return {first, std::ranges::upper_bound(first, m_byEnd.end(), untilMs, {}, &UnreadPeriod::toMs)};
}

bool UnreadPartitions::isKnown(std::int64_t fromMs, std::int64_t toMs) const {
    const auto span = std::ranges::lower_bound(m_unknown, fromMs, {}, &LaneSpan::toMs);
    return span == m_unknown.end() || span->fromMs > toMs;
}

std::size_t UnreadPartitions::peakWithin(std::int64_t fromMs, std::int64_t toMs) const {
    auto step = std::ranges::upper_bound(m_steps, fromMs, {}, &UnreadStep::timeMs);
    std::int32_t peak = step == m_steps.begin() ? 0 : std::prev(step)->partitions;
    for (; step != m_steps.end() && step->timeMs <= toMs; ++step) {
        peak = std::max(peak, step->partitions);
    }
    return static_cast<std::size_t>(peak);
}

UnreadCost UnreadPartitions::costWithin(std::int64_t fromMs, std::int64_t toMs) const {
    UnreadSum sum;
    for (const UnreadPeriod& period : endingIn(fromMs, kStillGoing)) {
        if (period.fromMs <= toMs || (period.earliestMs != UnreadPeriod::kUnknown && period.earliestMs < toMs)) {
            sum.add(period, fromMs, toMs);
        }
    }
    if (!isKnown(fromMs, toMs) || m_partitionCount == 0) {
        sum.markIncomplete();
    }
    return sum.cost();
}

std::shared_ptr<const UnreadPartitions> unreadPartitions(const TimelineSnapshot& timeline) {
    return timeline.unread.get([&timeline] { return UnreadPartitions(timeline); });
}

UnreadCost rebalanceCost(const TimelineSnapshot& timeline, std::size_t position) {
    const auto unread = unreadPartitions(timeline);
    const LaneSpan& span = timeline.rebalances[position].span;
    const std::int64_t previousEndMs = position > 0 ? timeline.rebalances[position - 1].span.toMs : 0;
    UnreadSum sum;
    for (const UnreadPeriod& period : unread->endingIn(std::max(previousEndMs, span.fromMs - 1), span.toMs)) {
        sum.add(period, period.cause == UnreadCause::NoMembers ? span.fromMs : 0, timeline.lastMs);
    }
    if (span.toMs == kStillGoing || !unread->isKnown(span.fromMs, span.toMs)) {
        sum.markIncomplete();
    }
    return sum.cost();
}

void addDeparture(UnreadSum& sum, const TimelineSnapshot& timeline, const GroupIncident& departure) {
    const auto unread = unreadPartitions(timeline);
    const auto runs = rebalanceRuns(timeline);
    const std::size_t run = runs->positionAt(departure.timeMs);
    const std::int64_t untilMs = run < runs->list.size() ? runs->list[run].toMs : kStillGoing;
    for (const UnreadPeriod& period : unread->endingIn(departure.timeMs - 1, untilMs)) {
        if (period.member == departure.member && period.fromMs <= departure.timeMs && period.toMs != kStillGoing) {
            sum.add(period, 0, timeline.lastMs);
        }
    }
    for (const UnreadPeriod& period : unread->endingIn(kStillGoing - 1, kStillGoing)) {
        if (period.member == departure.member && period.fromMs <= departure.timeMs) {
            sum.add(period, 0, timeline.lastMs);
            sum.markIncomplete();
        }
    }
}

const UnreadPeriod* unreadPeriodAt(const UnreadPartitions& unread, PartitionIndex partition, std::int64_t timeMs) {
    const auto periods = unread.ofPartition(partition);
    const auto period = std::ranges::lower_bound(periods, timeMs, {}, &UnreadPeriod::toMs);
    return period != periods.end() && period->fromMs <= timeMs ? &*period : nullptr;
}

}  // namespace brokerscope
