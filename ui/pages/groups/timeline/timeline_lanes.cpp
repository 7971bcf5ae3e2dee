#include "ui/pages/groups/timeline/timeline_lanes.h"

#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/partition_order.h"
#include "core/groups/timeline/unread_partitions.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/timeline/member_rows.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace brokerscope {
namespace {

bool isErrorMark(const LaneMark& mark) {
    return mark.kind == LaneMark::Kind::Refused || mark.kind == LaneMark::Kind::StaleCommit ||
           mark.kind == LaneMark::Kind::BackwardCommit || mark.kind == LaneMark::Kind::OffsetReset ||
           mark.kind == LaneMark::Kind::OffsetsSet;
}

// Entries are added, and taken back, at the end alone: where the last one is shared, all are.
template <class List>
bool isSameTail(const List& now, const List& then) {
    return now.size() == then.size() && (now.empty() || &now.back() == &then.back());
}

void appendJoined(std::vector<LaneSpan>& spans, const LaneSpan& span) {
    if (!spans.empty() && spans.back().toMs >= span.fromMs) {
        spans.back().toMs = std::max(spans.back().toMs, span.toMs);
    } else {
        spans.push_back(span);
    }
}

// The measure has each of them once for each of the member's partitions.
void addAbsences(const TimelineSnapshot& timeline, std::vector<MemberHistory>& histories) {
    const auto unread = unreadPartitions(timeline);
    for (const UnreadPeriod& period : unread->endingIn(0, kStillGoing)) {
        const auto member = static_cast<std::size_t>(period.member);
        if (period.cause != UnreadCause::Absence || period.fromMs >= period.toMs || member >= histories.size()) {
            continue;
        }
        std::vector<MemberSilence>& silences = histories[member].silences;
        if (silences.empty() || silences.back().toMs < period.fromMs) {
            silences.push_back({.fromMs = period.fromMs, .toMs = period.toMs, .isAbsence = true});
        }
    }
}

std::vector<MemberHistory> memberHistories(const TimelineSnapshot& timeline) {
    std::vector<MemberHistory> histories;
    bool hasStaticMembers = false;
    for (const MemberLane& member : timeline.lanes.members) {
        hasStaticMembers = hasStaticMembers || !member.instanceId.empty();
        MemberHistory& history = histories.emplace_back();
        for (const MemberInterval& interval : member.intervals) {
            appendJoined(history.stays, interval.span);
        }
    }
    if (hasStaticMembers) {
        addAbsences(timeline, histories);
    }
    for (const GroupIncident& incident : timeline.incidents) {
        const auto member = static_cast<std::size_t>(incident.member);
        if (!isFailedDeparture(incident) || member >= histories.size()) {
            continue;
        }
        histories[member].failuresMs.push_back(incident.timeMs);
        if (incident.silentSinceMs >= 0) {
            histories[member].silences.push_back({.fromMs = incident.silentSinceMs, .toMs = incident.timeMs});
        }
    }
    return histories;
}

}  // namespace

void TimelineLanes::setTimeline(SharedTimeline timeline) {
    m_timeline = std::move(timeline);
    m_tracks.clear();
    m_signs.clear();
    m_hasSigns = false;
    m_partitionOrder.clear();
    m_tasks = m_timeline != nullptr ? lanesOfTasks(*m_timeline) : decltype(m_tasks)();
    m_names.clear();
    m_histories.clear();
    m_owned.reset();
}

bool TimelineLanes::update(SharedTimeline timeline) {
    if (timeline == nullptr || m_timeline == nullptr) {
        const bool changed = timeline != m_timeline;
        setTimeline(std::move(timeline));
        return changed;
    }
    if (timeline->revision == m_timeline->revision &&
        isSameTail(timeline->lanes.partitions, m_timeline->lanes.partitions)) {
        return false;
    }
    std::erase_if(m_tracks, [&](const auto& entry) { return !isSameLane(rowOf(entry.first), *timeline); });
    const bool sameSigns = isSameTail(m_timeline->lanes.marks, timeline->lanes.marks) &&
                           isSameTail(m_timeline->violations, timeline->violations) &&
                           m_timeline->lanes.partitions.size() == timeline->lanes.partitions.size();
    if (!sameSigns) {
        m_signs.clear();
        m_hasSigns = false;
    }
    m_names.clear();
    m_histories.clear();
    m_owned.reset();
    m_timeline = std::move(timeline);
    m_tasks = lanesOfTasks(*m_timeline);
    return true;
}

// What two timelines share did not change between them.
bool TimelineLanes::isSameLane(LaneRow row, const TimelineSnapshot& other) const {
    const auto isShared = [at = row.index](const auto& now, const auto& then) {
        return at < now.size() && at < then.size() && &now[at] == &then[at];
    };
    switch (row.kind) {
        case LaneKind::Member:
            return isShared(m_timeline->lanes.members, other.lanes.members);
        case LaneKind::Partition:
            return isShared(m_timeline->lanes.partitions, other.lanes.partitions);
        default:
            return false;
    }
}

std::uint64_t TimelineLanes::keyOf(LaneRow row) {
    return static_cast<std::uint64_t>(row.kind) << 32U | row.index;
}

LaneRow TimelineLanes::rowOf(std::uint64_t key) {
    return {static_cast<LaneKind>(key >> 32U), static_cast<std::uint32_t>(key)};
}

const LaneTracks& TimelineLanes::tracks(LaneRow row) {
    const std::uint64_t key = keyOf(row);
    if (const auto found = m_tracks.find(key); found != m_tracks.end()) {
        return found->second;
    }
    if (m_tracks.size() >= kMostKept) {
        m_tracks.clear();
    }
    LaneTracks tracks;
    if (m_timeline != nullptr) {
        const GroupLanes& lanes = m_timeline->lanes;
        const auto never = [](const auto&) { return false; };
        if (row.kind == LaneKind::State) {
            tracks = LaneTracks(lanes.states, never);
        } else if (row.kind == LaneKind::Member && row.index < lanes.members.size()) {
            tracks = LaneTracks(lanes.members[row.index].intervals, never);
        } else if (row.kind == LaneKind::Partition && row.index < lanes.partitions.size()) {
            tracks = LaneTracks(lanes.partitions[row.index].intervals, [](const OwnershipInterval& interval) {
                return interval.ownership == Ownership::Unowned;
            });
        }
    }
    return m_tracks.emplace(key, std::move(tracks)).first->second;
}

std::span<const LaneSign> TimelineLanes::errors(LaneRow row) {
    makeSigns();
    const auto found = m_signs.find(keyOf(row));
    return found == m_signs.end() ? std::span<const LaneSign>() : found->second.errors;
}

void TimelineLanes::addCommitSigns(LaneRow partition) {
    const PartitionLane& lane = m_timeline->lanes.partitions[partition.index];
    const auto hasLane = [&lane](const AssignedTopic& topic) {
        return topic.name == lane.topic && std::ranges::binary_search(topic.partitions, lane.partition);
    };
    const auto& marks = m_timeline->lanes.marks;
    for (std::uint32_t at = 0; at < marks.size(); ++at) {
        const LaneMark& mark = marks[at];
        if (mark.partitions != nullptr && !isErrorMark(mark) && std::ranges::any_of(*mark.partitions, hasLane)) {
            addSign(partition, {.timeMs = mark.timeMs, .position = at}, false);
        }
    }
}

std::span<const LaneSign> TimelineLanes::signs(LaneRow row) {
    makeSigns();
    if (row.kind == LaneKind::Partition && m_timeline != nullptr && m_timeline->lanes.members.empty() &&
        m_rowsWithCommits.insert(row.index).second) {
        addCommitSigns(row);
    }
    const auto found = m_signs.find(keyOf(row));
    return found == m_signs.end() ? std::span<const LaneSign>() : found->second.others;
}

void TimelineLanes::addSign(LaneRow row, LaneSign sign, bool isError) {
    Signs& signs = m_signs[keyOf(row)];
    (isError ? signs.errors : signs.others).push_back(sign);
}

void TimelineLanes::makeSigns() {
    if (m_hasSigns || m_timeline == nullptr) {
        return;
    }
    m_hasSigns = true;
    m_rowsWithCommits.clear();
    const auto& marks = m_timeline->lanes.marks;
    for (std::size_t i = 0; i < marks.size(); ++i) {
        const LaneRow row = marks[i].member == MemberIndex::None
                                ? LaneRow{}
                                : LaneRow{LaneKind::Member, static_cast<std::uint32_t>(marks[i].member)};
        addSign(row, {marks[i].timeMs, static_cast<std::uint32_t>(i), false}, isErrorMark(marks[i]));
    }
    const auto& violations = m_timeline->violations;
    for (std::size_t i = 0; i < violations.size(); ++i) {
        const Violation& one = violations[i];
        LaneRow row;
        if (one.partition != PartitionIndex::None) {
            row = shownRow({LaneKind::Partition, static_cast<std::uint32_t>(one.partition)});
        } else if (one.member != MemberIndex::None) {
            row = {LaneKind::Member, static_cast<std::uint32_t>(one.member)};
        }
        addSign(row, {one.timeMs, static_cast<std::uint32_t>(i), true}, true);
    }
    for (auto& [key, signs] : m_signs) {
        std::ranges::stable_sort(signs.errors, {}, &LaneSign::timeMs);
        std::ranges::stable_sort(signs.others, {}, &LaneSign::timeMs);
    }
}

TimelineLanes::Rows TimelineLanes::memberOrder(std::int64_t fromMs, std::int64_t toMs) const {
    if (m_timeline == nullptr) {
        return {};
    }
    const auto& members = m_timeline->lanes.members;
    Rows order(members.size());
    std::iota(order.begin(), order.end(), 0U);
    std::erase_if(order, [&](std::uint32_t index) {
        const auto& intervals = members[index].intervals;
        return intervals.empty() || intervals.front().span.fromMs > toMs || intervals.back().span.toMs < fromMs;
    });
    return order;
}

const QString& TimelineLanes::memberName(MemberIndex member) {
    const auto [entry, isNew] = m_names.try_emplace(member);
    if (isNew && m_timeline != nullptr) {
        const std::string name = shortMemberName(m_timeline->lanes, member);
        const bool hasPrefix = name.size() > m_namePrefix.size() && name.starts_with(m_namePrefix);
        entry->second = visibleText(QString::fromStdString(hasPrefix ? name.substr(m_namePrefix.size()) : name));
    }
    return entry->second;
}

QString TimelineLanes::memberSuffix(MemberIndex member) {
    const QString& name = memberName(member);
    return name.mid(std::max<qsizetype>(0, name.lastIndexOf(u'·')));
}

void TimelineLanes::setNamePrefix(const std::string& prefix) {
    if (std::exchange(m_namePrefix, prefix) != prefix) {
        m_names.clear();
    }
}

const MemberHistory& TimelineLanes::history(MemberIndex member) {
    static const MemberHistory none;
    if (m_histories.empty() && m_timeline != nullptr) {
        m_histories = memberHistories(*m_timeline);
    }
    const auto at = static_cast<std::size_t>(member);
    return at < m_histories.size() ? m_histories[at] : none;
}

const TimelineLanes::OwnedSpans& TimelineLanes::ownedBy(MemberIndex member) {
    if (m_owned && m_owned->first == member) {
        return m_owned->second;
    }
    OwnedSpans& owned = m_owned.emplace(member, OwnedSpans()).second;
    const std::vector<LaneSpan>& stays = history(member).stays;
    if (stays.empty()) {
        return owned;
    }
    const LaneSpan life{.fromMs = stays.front().fromMs, .toMs = stays.back().toMs};
    for (std::uint32_t lane = 0; lane < m_timeline->lanes.partitions.size(); ++lane) {
        const auto& intervals = m_timeline->lanes.partitions[lane].intervals;
        auto held = std::ranges::partition_point(intervals, [&](auto& one) { return one.span.fromMs < life.fromMs; });
        for (; held != intervals.end() && held->span.fromMs < life.toMs; ++held) {
            if (held->owner == member) {
                appendJoined(owned[lane], held->span);
            }
        }
    }
    return owned;
}

const TimelineLanes::Rows& TimelineLanes::partitionOrder() {
    if (m_timeline != nullptr) {
        orderPartitions(m_timeline->lanes.partitions, m_partitionOrder);
    }
    if (!m_tasks.empty()) {
        std::erase_if(m_partitionOrder, [this](std::uint32_t lane) { return !taskLanes(lane).empty(); });
        Rows tasks;
        std::ranges::transform(m_tasks, std::back_inserter(tasks),
                               [](const auto& task) { return task.second.front(); });
        m_partitionOrder.insert(m_partitionOrder.begin(), tasks.begin(), tasks.end());
    }
    return m_partitionOrder;
}

std::span<const std::uint32_t> TimelineLanes::taskLanes(std::uint32_t lane) const {
    if (m_tasks.empty() || lane >= m_timeline->lanes.partitions.size()) {
        return {};
    }
    const auto task = GroupTasks(*m_timeline).ofLane(m_timeline->lanes.partitions[lane]);
    return task ? m_tasks.at(*task) : std::span<const std::uint32_t>();
}

LaneRow TimelineLanes::shownRow(LaneRow row) const {
    const auto shared = row.kind == LaneKind::Partition ? taskLanes(row.index) : std::span<const std::uint32_t>();
    return shared.empty() ? row : LaneRow{row.kind, shared.front()};
}

int rebalanceBefore(const RebalanceList& rebalances, std::int64_t ms) {
    const auto after =
        std::ranges::upper_bound(rebalances, ms, {}, [](const Rebalance& one) { return one.span.fromMs; });
    return static_cast<int>(after - rebalances.begin()) - 1;
}

int rebalanceAt(const RebalanceList& rebalances, std::int64_t ms, std::int64_t toleranceMs) {
    const int last = rebalanceBefore(rebalances, ms + toleranceMs);
    return last >= 0 && rebalances[static_cast<std::size_t>(last)].span.toMs > ms - toleranceMs ? last : -1;
}

int rebalanceWithNumber(const RebalanceList& rebalances, std::uint32_t number) {
    const auto found = std::ranges::lower_bound(rebalances, number, {}, &Rebalance::number);
    return found != rebalances.end() && found->number == number ? static_cast<int>(found - rebalances.begin()) : -1;
}

GroupReason departureReason(const IncidentList& incidents, MemberIndex member, std::int64_t endMs) {
    for (const GroupIncident& incident : std::ranges::equal_range(incidents, endMs, {}, &GroupIncident::timeMs)) {
        if (incident.kind == GroupIncident::Kind::Departure && incident.member == member) {
            return incident.reason;
        }
    }
    return GroupReason::Unknown;
}

}  // namespace brokerscope
