#include "ui/pages/groups/details/group_now.h"

#include "core/base/saturated.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/lag/group_activity.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/partial_lag.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/unread_period.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_labels.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/timeline/member_rows.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/group_health.h"
#include "ui/parts/group_words.h"

namespace brokerscope {
namespace {

constexpr std::size_t kMaxSearchedMarks = 4096;
constexpr std::int64_t kCurrentLagMs = 20'000;  // four polls

StatusKind kindOfLag(LagState state) {
    if (isLagUrgent(state)) {
        return StatusKind::Error;
    }
    return isLagProblem(state) ? StatusKind::Warning : StatusKind::Neutral;
}

// In whole seconds, so that the text does not flicker.
QString elapsedSince(std::int64_t thenMs, std::int64_t nowMs) {
    constexpr std::int64_t kSecondMs = 1000;
    const std::int64_t seconds = std::max<std::int64_t>(1, saturatedDifference(nowMs, thenMs) / kSecondMs);
    return briefSpanText(seconds * kSecondMs).remove(QLatin1String(".0"));
}

}  // namespace

GroupNow::GroupNow(const SharedTimeline& timeline, GroupLag lag, bool isLive, bool isPaused)
    : m_timeline(timeline)
    , m_lag(std::move(lag))
    , m_isLive(isLive)
    , m_isPaused(isPaused)
    , m_tasks(lanesOfTasks(*timeline)) {
    if (m_lag.partitions != nullptr) {
        joinLag();
        m_progress = memberProgress(m_lag);
    }
    if (const auto cause = growthCause(*timeline, m_lag); cause && cause->isSlow) {
        m_slow = cause->owner.members;
    }
    placeEpisodes();
    for (const auto& [lane, row] : m_lagByLane) {
        if (isLagProblem(row.verdict->state) || row.verdict->state == LagState::Restoring) {
            m_problems.push_back(lane);
        }
    }
    std::ranges::sort(m_problems, {}, [this](std::uint32_t lane) {
        const PartitionVerdict& verdict = *m_lagByLane.at(lane).verdict;
        return std::tuple(-static_cast<int>(verdict.state), verdict.oddity.empty(),
                          -std::max<std::int64_t>(0, verdict.ageMs), lane);
    });
    for (const SilentMember& silent : stillSilentMembers(*m_timeline, m_lag)) {
        m_silent.emplace(findMember(m_timeline->lanes, silent.memberId), silent);
    }
    const auto& marks = m_timeline->lanes.marks;
    for (std::size_t at = marks.size() - std::min(marks.size(), kMaxSearchedMarks); at < marks.size(); ++at) {
        if (const LaneMark& mark = marks[at]; mark.kind == LaneMark::Kind::Committed) {
            m_lastCommits[mark.member] = &mark;
        }
    }
}

void GroupNow::joinLag() {
    std::map<std::pair<std::string_view, std::int32_t>, std::uint32_t> lanes;
    for (std::uint32_t at = 0; at < m_timeline->lanes.partitions.size(); ++at) {
        if (const PartitionLane& lane = m_timeline->lanes.partitions[at]; !lane.isTask) {
            lanes[{lane.topic, lane.partition}] = at;
        }
    }
    auto joined = std::make_shared<TimelineSnapshot>(*m_timeline);
    for (std::size_t at = 0; at < m_lag.partitions->size(); ++at) {
        const LagRow row = lagRow(m_lag, at);
        const auto task = GroupTasks(*joined).ofPartition(row.offsets->topic, row.offsets->partition);
        const auto added = static_cast<std::uint32_t>(joined->lanes.partitions.size());
        if (task && m_tasks.contains(*task)) {
            addLag(m_tasks.at(*task).front(), row);
        } else if (const auto lane = lanes.find({row.offsets->topic, row.offsets->partition}); lane != lanes.end()) {
            addLag(lane->second, row);
        } else if (row.verdict->state != LagState::Unsubscribed) {
            addLag(added, row);
            joined->lanes.partitions.push_back({row.offsets->topic, {}, TaskRole::Active, row.offsets->partition, {}});
            if (task) {
                m_tasks[*task] = {added};
            }
        }
    }
    if (joined->lanes.partitions.size() > m_timeline->lanes.partitions.size()) {
        m_timeline = std::move(joined);  // otherwise the original stays, with what was derived from it
    }
}

void GroupNow::placeEpisodes() {
    std::map<std::pair<std::string_view, std::int32_t>, std::optional<std::uint32_t>> lanes;
    for (const LagEpisode& episode : episodesOf(m_lag)) {
        const StatusKind kind = episode.state == LagState::Growing ? StatusKind::Warning : StatusKind::Error;
        m_episodes.push_back(
            {.fromMs = episode.fromMs(),
             .toMs = episode.isOngoing() ? kStillGoing : episode.toMs(),
             .kind = kind,
             .caption =
                 tr("%1 for %2").arg(lagStateText(episode.state), QString::fromStdString(episode.lengthText()))});
        for (const LagEpisode::Part& part : episode.parts) {
            const auto [lane, isNew] = lanes.try_emplace({part.topic, part.partition});
            if (isNew) {
                lane->second = laneOf(part.topic, part.partition);
            }
            if (const std::optional<std::uint32_t> index = lane->second) {
                m_episodesByLane[*index].push_back(
                    {.fromMs = part.fromMs, .toMs = part.isConfirmed ? kStillGoing : part.toMs, .kind = kind});
            }
        }
    }
}

std::span<const LaneProblem> GroupNow::problemsOf(LaneRow row) const {
    if (row.kind == LaneKind::PartitionsHeading) {
        return m_episodes;
    }
    const auto found = row.kind == LaneKind::Partition ? m_episodesByLane.find(row.index) : m_episodesByLane.end();
    return found != m_episodesByLane.end() ? found->second : std::span<const LaneProblem>();
}

void GroupNow::addLag(std::uint32_t lane, LagRow row) {
    const auto [worst, isFirst] = m_lagByLane.emplace(lane, row);
    if (isFirst) {
        return;
    }
    const auto urgency = [](const LagRow& one) { return std::pair(one.verdict->state, one.offsets->lag); };
    if (urgency(row) > urgency(worst->second)) {
        std::swap(row, worst->second);
    }
    m_otherInputs.emplace(lane, row);
}

// Of all their inputs. A single one is shown even if it is negative.
QString GroupNow::lagText(std::span<const std::uint32_t> lanes) const {
    std::vector<LagRow> rows;
    for (const std::uint32_t lane : lanes) {
        const std::optional<LagRow> worst = lagOf(lane);
        if (worst && (lanes.size() == 1 || worst->verdict->state != LagState::Unsubscribed)) {
            rows.push_back(*worst);
            for (auto [other, end] = m_otherInputs.equal_range(lane); other != end; ++other) {
                rows.push_back(other->second);
            }
        }
    }
    std::optional<std::int64_t> total;
    bool isPartial = false;
    for (const LagRow& row : rows) {
        if (const std::optional<std::int64_t> lag = row.offsets->lag) {
            total = rows.size() == 1 ? *lag : saturatedSum(total.value_or(0), std::max<std::int64_t>(*lag, 0));
        }
        isPartial = isPartial || (rows.size() > 1 && isLeftOutOfLag(*row.offsets, row.verdict));
    }
    return total ? totalLagText(*total, isPartial) : QStringLiteral("–");
}

std::vector<GroupNow::TaskCopy> GroupNow::copiesOf(std::uint32_t lane, std::int64_t timeMs) const {
    const GroupLanes& lanes = m_timeline->lanes;
    const auto task = GroupTasks(*m_timeline).ofLane(lanes.partitions[lane]);
    std::vector<TaskCopy> copies;
    if (!task) {
        return copies;
    }
    for (const std::uint32_t index : m_tasks.at(*task)) {
        const TaskRole role = lanes.partitions[index].role;
        for (const OwnershipInterval& held : lanes.partitions[index].intervals) {
            if (held.span.contains(timeMs) && held.owner != MemberIndex::None &&
                (role != TaskRole::Active || index == lane)) {
                const MemberLane& member = lanes.members[static_cast<std::size_t>(held.owner)];
                copies.push_back(
                    {role, held.owner, timeMs == m_timeline->lastMs ? progressOf(member, *task) : RestoreProgress()});
            }
        }
    }
    return copies;
}

// The longest text first. Empty: nothing is being restored, as far as is reported.
QStringList GroupNow::taskActivity(std::uint32_t lane) const {
    const std::optional<LagRow> row = lagOf(lane);
    const bool isRestoring = row && row->verdict->state == LagState::Restoring;
    for (const TaskCopy& copy : copiesOf(lane, m_timeline->lastMs)) {
        if (copy.role == TaskRole::Warmup || (copy.role == TaskRole::Active && isRestoring)) {
            const QString activity = copy.role == TaskRole::Warmup ? tr("warm-up") : tr("restoring");
            if (!copy.progress.isBehind()) {
                return copy.role == TaskRole::Warmup ? QStringList{activity}
                                                     : QStringList{tr("probably restoring"), tr("restoring?")};
            }
            const double percent =
                100.0 * static_cast<double>(copy.progress.offset) / static_cast<double>(copy.progress.endOffset);
            return {tr("%1 %2%").arg(activity).arg(static_cast<int>(percent)), activity};
        }
    }
    return {};
}

std::optional<LagRow> GroupNow::lagOf(std::uint32_t partition) const {
    const auto found = m_lagByLane.find(partition);
    return found == m_lagByLane.end() ? std::nullopt : std::optional(found->second);
}

std::optional<std::uint32_t> GroupNow::laneOf(const std::string& topic, std::int32_t partition) const {
    if (const auto task = GroupTasks(*m_timeline).ofPartition(topic, partition); task && m_tasks.contains(*task)) {
        return m_tasks.at(*task).front();
    }
    const auto& lanes = m_timeline->lanes.partitions;
    for (auto at = static_cast<std::uint32_t>(lanes.size()); at-- > 0;) {
        if (lanes[at].partition == partition && lanes[at].topic == topic) {
            return at;
        }
    }
    return std::nullopt;
}

const TopicRecordPlace& GroupNow::worstOf(const std::vector<TopicRecordPlace>& records) const {
    for (const std::uint32_t lane : m_problems) {
        const LagRow& row = m_lagByLane.at(lane);
        const TopicRecordPlace next{row.offsets->topic, row.offsets->partition, row.verdict->unreadOffset};
        if (const auto found = std::ranges::find(records, next); found != records.end()) {
            return *found;
        }
    }
    return records.front();
}

const LaneMark* GroupNow::lastCommit(MemberIndex member) const {
    const auto found = m_lastCommits.find(member);
    return found == m_lastCommits.end() ? nullptr : found->second;
}

const SilentMember* GroupNow::silence(MemberIndex member) const {
    const auto found = m_silent.find(member);
    return found == m_silent.end() ? nullptr : &found->second;
}

const SilentMember* GroupNow::firstSilent() const {
    const auto found = std::ranges::find_if(m_silent, [](const auto& entry) { return !entry.second.isStuck; });
    return found == m_silent.end() ? nullptr : &found->second;
}

std::int64_t GroupNow::silentSinceMs(MemberIndex member) const {
    const SilentMember* silent = silence(member);
    return silent != nullptr ? silent->sinceMs : -1;
}

QString GroupNow::silenceText(MemberIndex member, std::int64_t nowMs) const {
    const SilentMember* silent = silence(member);
    return silent != nullptr ? QString::fromStdString(silenceSentence(*silent, nowMs)) : QString();
}

QString GroupNow::trend() const {
    std::int64_t perHour = 0;
    for (const auto& [lane, row] : m_lagByLane) {
        const PartitionVerdict& verdict = *row.verdict;
        if ((!isLagProblem(verdict.state) && verdict.catchUpMs < 0) || verdict.state == LagState::Dropping) {
            continue;
        }
        if (verdict.writtenPerHour < 0 || verdict.readPerHour < 0) {
            return {};
        }
        perHour = saturatedSum(perHour, verdict.writtenPerHour - verdict.readPerHour);
    }
    if (perHour < 0) {
        return tr("shrinking by %1").arg(QString::fromStdString(hourlyRateText(saturatedDifference(0, perHour))));
    }
    return perHour == 0 ? QString() : tr("growing by %1").arg(QString::fromStdString(hourlyRateText(perHour)));
}

LaneStatus GroupNow::ofRow(LaneRow row, std::int64_t nowMs) const {
    switch (row.kind) {
        case LaneKind::State:
            return ofGroup(nowMs);
        case LaneKind::Member:
            return ofMember(MemberIndex{row.index}, nowMs);
        case LaneKind::PartitionsHeading:
            return lagHeading(nowMs);
        case LaneKind::Partition:
            return ofPartition(row.index);
        default:
            return {};
    }
}

bool GroupNow::isUnobserved() const {
    return std::ranges::any_of(m_timeline->lanes.blind, [this](const BlindInterval& gap) {
        return gap.span.toMs > m_timeline->lastMs && (gap.isTotal || gap.source == EventSource::Describe);
    });
}

LaneStatus GroupNow::ofGroup(std::int64_t nowMs) const {
    const auto& states = m_timeline->lanes.states;
    if (isUnobserved() || states.empty() || states.back().state.empty()) {
        return {{tr("State unknown")}, isUnobserved() ? StatusKind::Warning : StatusKind::Neutral};
    }
    const StateInterval& last = states.back();
    if (last.span.toMs <= m_timeline->lastMs) {
        return {{tr("Deleted")}};
    }
    if (m_lag.status != nullptr && m_lag.status->commitsOnly) {
        const LaneMark* commit = m_isLive ? lastCommit(MemberIndex::None) : nullptr;
        return {
            {commit != nullptr ? tr("committed %1 ago").arg(elapsedSince(commit->timeMs, nowMs)) : tr("commits only")}};
    }
    const QString state = QString::fromStdString(last.state);
    if (m_timeline->rebalances.empty() || isUndated(last.span.fromMs) || last.span.fromMs >= nowMs) {
        return {{state}};
    }
    if (const LaneSpan& latest = m_timeline->rebalances.back().span; latest.toMs == kStillGoing) {
        const bool isLong = nowMs - latest.fromMs >= kMinHarmfulPauseMs;
        return {{tr("rebalancing for %1").arg(elapsedSince(latest.fromMs, nowMs)), state},
                isLong ? StatusKind::Warning : StatusKind::Neutral};
    }
    // Records and polls describe the same state differently.
    std::size_t first = states.size() - 1;
    const std::int64_t settledMs = last.state == "Empty" ? 0 : m_timeline->rebalances.back().span.toMs;
    while (first > 0 && states[first - 1].state == last.state && states[first].span.fromMs > settledMs) {
        --first;
    }
    return {{tr("%1 for %2").arg(state, elapsedSince(states[first].span.fromMs, nowMs)), state}};
}

LaneStatus GroupNow::ofMember(MemberIndex member, std::int64_t nowMs) const {
    const MemberLane& lane = m_timeline->lanes.members[static_cast<std::size_t>(member)];
    if (hasLeft(lane, *m_timeline)) {
        const std::int64_t endMs = lifeOf(lane).toMs;
        const auto reason = QString::fromStdString(
            std::string(reasonLabel(departureReason(m_timeline->incidents, member, endMs), true)));
        return {{m_isLive ? tr("%1 %2 ago").arg(reason, elapsedSince(endMs, nowMs)) : reason}};
    }
    const MemberInterval& last = lane.intervals.back();
    if (last.isAway) {
        return {{tr("away (static membership)")}};
    }
    if (last.assigned == nullptr || isUnobserved()) {
        return {{tr("assignment unknown")}};
    }
    QStringList assignments{assignedCountText(*last.assigned, *m_timeline)};
    if (partitionCount(*last.assigned) > 0) {
        assignments.prepend(assignmentShown(last.assigned, *m_timeline));
    }
    if (const SilentMember* silent = silence(member)) {
        const QString length = tr("silent for %1").arg(elapsedSince(silent->sinceMs, nowMs));
        return {{assignments.front() + QStringLiteral(" · ") + length, length}, StatusKind::Warning};
    }
    return withProgress(member, assignments);
}

// "orders 0-3 · 6/s · lag 12". Where there is little room, the figures matter more than the assignment.
LaneStatus GroupNow::withProgress(MemberIndex member, const QStringList& assignments) const {
    const auto found = m_progress.find(m_timeline->lanes.members[static_cast<std::size_t>(member)].memberId);
    if (found == m_progress.end()) {
        return {assignments};
    }
    const MemberProgress& progress = found->second;
    const QString separator = QStringLiteral(" · ");
    QString figures = tr("lag %1").arg(totalLagText(progress.lag, progress.isLagPartial));
    if (progress.readPerHour >= 0) {
        figures.prepend(QString::fromStdString(hourlyRateText(progress.readPerHour)) + separator);
    }
    if (m_slow.contains(member)) {
        return {{tr("slow") + separator + figures, figures}, StatusKind::Warning};
    }
    LaneStatus status;
    for (const QString& assignment : assignments) {
        status.texts.append(assignment + separator + figures);
    }
    status.texts.append(figures);
    return status;
}

LaneStatus GroupNow::ofMembers(std::span<const std::uint32_t> members, std::int64_t nowMs) const {
    int running = 0;
    int silent = 0;
    int slow = 0;
    std::int64_t silentSinceMs = nowMs;
    std::int64_t perHour = 0;
    std::map<std::string_view, int> departures;
    for (const std::uint32_t member : members) {
        const MemberLane& lane = m_timeline->lanes.members[member];
        if (hasLeft(lane, *m_timeline)) {
            ++departures[reasonLabel(departureReason(m_timeline->incidents, MemberIndex{member}, lifeOf(lane).toMs),
                                     true)];
        } else if (const SilentMember* one = silence(MemberIndex{member})) {
            ++silent;
            silentSinceMs = std::min(silentSinceMs, one->sinceMs);
        } else {
            ++running;
            slow += m_slow.contains(MemberIndex{member}) ? 1 : 0;
            if (const auto progress = m_progress.find(lane.memberId); progress != m_progress.end()) {
                const std::int64_t rate = progress->second.readPerHour;
                perHour = perHour < 0 || rate < 0 ? -1 : saturatedSum(perHour, rate);
            }
        }
    }
    QStringList parts;
    if (silent > 0) {
        parts.append(tr("%1 silent for %2").arg(grouped(silent), elapsedSince(silentSinceMs, nowMs)));
    }
    if (slow > 0) {
        parts.append(tr("%1 slow").arg(grouped(slow)));
    }
    if (running > slow) {
        parts.append((isUnobserved() ? tr("%1 when last seen") : tr("%1 running")).arg(grouped(running - slow)));
    }
    std::vector<std::pair<std::string_view, int>> reasons(departures.begin(), departures.end());
    std::ranges::stable_sort(reasons, std::greater(), [](const auto& reason) { return reason.second; });
    for (const auto& [reason, count] : reasons) {
        parts.append(grouped(count) + u' ' + QString::fromStdString(std::string(reason)));
    }
    if (perHour > 0) {
        parts.append(tr("%1 records/s").arg(QString::fromStdString(perSecondText(perHour))));
    }
    LaneStatus status{.kind = silent + slow > 0 ? StatusKind::Warning : StatusKind::Neutral};
    for (; !parts.isEmpty(); parts.removeLast()) {
        status.texts.append(parts.join(QStringLiteral(" · ")));
    }
    return status;
}

LaneStatus GroupNow::lagHeading(std::int64_t nowMs) const {
    if (m_lagByLane.empty()) {
        return m_lag.partitions == nullptr ? LaneStatus{{tr("Lag unknown")}} : LaneStatus();
    }
    LaneStatus status{.lag = tr("Lag"), .age = tr("Age")};
    if (saturatedDifference(nowMs, m_lag.timeMs) >= kCurrentLagMs) {
        status.texts = {tr("%1 old").arg(elapsedSince(m_lag.timeMs, nowMs))};
        status.kind = StatusKind::Warning;
    }
    return status;
}

LaneStatus GroupNow::ofPartition(std::uint32_t partition) const {
    const std::optional<LagRow> row = lagOf(partition);
    if (!row) {
        const auto& intervals = m_timeline->lanes.partitions[partition].intervals;
        const bool isKnown = !intervals.empty() && intervals.back().span.toMs > m_timeline->lastMs &&
                             intervals.back().ownership != Ownership::Unknown && m_timeline->type != GroupType::Share &&
                             !isUnobserved();
        return isKnown ? LaneStatus{{memberText(m_timeline->lanes, intervals.back().owner)}} : LaneStatus();
    }
    const PartitionVerdict& verdict = *row->verdict;
    LaneStatus status{.kind = kindOfLag(verdict.state), .lag = lagText({&partition, 1})};
    if (verdict.ageMs >= 0) {
        status.age = briefSpanText(verdict.ageMs);
    }
    const bool isOwnerSilent = !m_silent.empty() && m_silent.contains(findMember(m_timeline->lanes, verdict.ownerId));
    if (isOwnerSilent && verdict.hasUnread && !isLagProblem(verdict.state)) {
        status.texts = {tr("unread")};
        status.kind = StatusKind::Warning;
    } else if (const QStringList activity = taskActivity(partition);
               !activity.isEmpty() && !isLagProblem(verdict.state)) {
        status.texts = activity;
    } else if (verdict.state != LagState::Ok) {
        status.texts = {lagStateText(verdict.state)};
    }
    return status;
}

LaneStatus GroupNow::ofPartitions(std::span<const std::uint32_t> lanes) const {
    std::map<LagState, int> counts;
    std::int64_t ageMs = -1;
    for (const std::uint32_t lane : lanes) {
        const std::optional<LagRow> row = lagOf(lane);
        if (!row || row->verdict->state == LagState::Unsubscribed) {
            continue;
        }
        ++counts[row->verdict->state];
        ageMs = std::max(ageMs, row->verdict->ageMs);
    }
    if (counts.empty()) {
        return {};
    }
    const auto [worst, count] = *counts.rbegin();
    return {{grouped(count) + u' ' + lagStateText(worst), lagStateText(worst)},
            kindOfLag(worst),
            lagText(lanes),
            ageMs < 0 ? QString() : briefSpanText(ageMs)};
}

}  // namespace brokerscope
