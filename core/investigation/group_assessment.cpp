#include "core/investigation/group_assessment.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/causes/fatal_partition.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/lag/group_activity.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/timeline/rebalance_runs.h"
#include "core/groups/timeline/unread_period.h"
#include "core/investigation/investigation_snapshot.h"
#include <fmt/format.h>
#include <numeric>
#include <tuple>

namespace brokerscope {
namespace {

constexpr std::int64_t kRecentVerdictMs = 120'000;
// A group flaps while it has rebalanced in each of so many last periods: a rolling restart is over sooner.
constexpr int kFlappingPeriods = 5;
constexpr std::int64_t kFlappingPeriodMs = 120'000;
constexpr std::int64_t kMissedRebalances = 3;  // at its usual interval; then it has stopped flapping

constexpr std::int64_t kMaybeOngoingMs = 60'000;  // a finding is over once its subject has worked for that long

// A poll that was under way when the connection broke.
constexpr std::int64_t kMaxLateReadingMs = 10'000;

using StaleReadings = std::map<std::string, GroupLag>;  // by group

// The last reading with a verdict of each group that cannot be read now.
StaleReadings staleReadings(const InvestigationSnapshot& snapshot) {
    StaleReadings readings;
    for (const SharedTimeline& timeline : snapshot.timelines) {
        const GroupLag lag = snapshot.latestLag(timeline->group);
        const auto beganAfterReading = [&lag](const BlindInterval& gap) {
            return gap.source == EventSource::Describe && gap.span.toMs == kStillGoing &&
                   gap.span.fromMs >= lag.timeMs - kMaxLateReadingMs;
        };
        if (isDeletedGroup(*timeline)) {
            continue;
        }
        if (lag.beforeGap != nullptr) {
            readings.emplace(timeline->group, *lag.beforeGap);
        } else if (lag.status != nullptr && (!snapshot.cluster.failure.empty() ||
                                             std::ranges::any_of(timeline->lanes.blind, beganAfterReading))) {
            readings.emplace(timeline->group, lag);
        }
    }
    return readings;
}

struct GroupWarning {
    const Finding* finding = nullptr;
    std::optional<std::int64_t> ageMs = {};

    // The lowest is shown. A broker's event never displaces a group's own problem.
    auto order() const {
        return std::tuple(ageMs.has_value(), !finding->subject.group, ageMs, !namesSharedCause(*finding));
    }
};

// "crash loop on payments-7", "one slow member"
std::string causeSummary(const Finding& finding) {
    std::string summary = finding.title;
    if (!summary.empty()) {
        summary.front() = asciiLower(summary.front());
    }
    if (!finding.blockingRecords.empty()) {
        const TopicRecordPlace& record = finding.blockingRecords.back();
        constexpr std::size_t kMaxTopicLength = 10;  // the list would cut off the number after a longer one
        summary += record.topic.size() > kMaxTopicLength ? fmt::format(" on partition {}", record.partition)
                                                         : fmt::format(" on {}-{}", record.topic, record.partition);
    }
    return summary;
}

std::map<std::string, GroupWarning> warningsByGroup(const InvestigationSnapshot& snapshot, std::int64_t nowMs,
                                                    std::int64_t maxAgeMs, const StaleReadings& stale) {
    std::map<std::string, GroupWarning> warnings;
    if (snapshot.findings == nullptr) {
        return warnings;
    }
    for (const Finding& finding : *snapshot.findings) {
        GroupWarning warning{.finding = &finding, .ageMs = ageOfFinding(finding, nowMs)};
        // Nobody has seen it end.
        if (const auto last = stale.find(finding.subject.group.value_or(""));
            last != stale.end() && !ageOfFinding(finding, last->second.timeMs)) {
            warning.ageMs.reset();
        }
        if (finding.severity < Severity::Warning || warning.ageMs > maxAgeMs) {
            continue;
        }
        std::span<const std::string> groups = finding.affectedGroups;
        if (finding.subject.group) {
            groups = {&*finding.subject.group, 1};
        }
        for (const std::string& group : groups) {
            GroupWarning& shown = warnings.try_emplace(group, warning).first->second;
            shown = std::ranges::min(shown, warning, {}, &GroupWarning::order);
        }
    }
    return warnings;
}

void assessPresent(GroupHealth& health, const TimelineSnapshot& timeline, const GroupLag& lag, std::int64_t nowMs) {
    if (!health.listing.row.problem.empty() && !health.isStale) {
        return;
    }
    health.silentMembers = stillSilentMembers(timeline, lag);
    if (!health.silentMembers.empty()) {
        health.silentMs = nowMs - health.silentMembers.front().sinceMs;
    }
    if (!timeline.rebalances.empty() && timeline.rebalances.back().span.toMs == kStillGoing) {
        const std::int64_t lengthMs = nowMs - timeline.rebalances.back().span.fromMs;
        health.rebalancingMs = lengthMs >= kMinHarmfulPauseMs && !isUndated(timeline.lastMs) ? lengthMs : -1;
    }
}

// Something that is over, and keeps a group under Earlier.
struct PastEvent {
    std::string title;
    std::int64_t toMs = 0;
    std::int64_t fromMs = kStillGoing;  // of a run of rebalances
};

// "stopped for 97 s": in seconds up to two minutes, as in the table of events, and then in whole minutes.
std::string titleWithLength(std::string_view title, const Figure& ms) {
    constexpr std::int64_t kSecondMs = 1'000;
    constexpr std::int64_t kMinuteMs = 60'000;
    if (!ms.isKnown() || ms.value == 0) {
        return std::string(title);
    }
    std::string length = roundedDuration(ms.value);
    if (ms.value >= kMinuteMs && ms.value < 2 * kMinuteMs) {
        length = fmt::format("{} s", (ms.value + kSecondMs / 2) / kSecondMs);
    } else if (ms.value >= kMinuteMs && ms.bound != Figure::Bound::AtMost) {
        length = roundedDuration(ms.value - ms.value % kMinuteMs);
    }
    if (ms.bound != Figure::Bound::About) {
        length.insert(0, ms.bound == Figure::Bound::AtLeast ? "≥ " : "≤ ");
    }
    return fmt::format("{} for {}", title, length);
}

// A stall or a growth of lag during `run` is a part of that event.
std::optional<PastEvent> latestEpisode(const TimelineSnapshot* timeline, const GroupLag& lag,
                                       const std::optional<PastEvent>& run) {
    static const std::map<LagState, std::string_view> kTitles{{LagState::Stuck, "stuck"},
                                                              {LagState::Stopped, "stopped"},
                                                              {LagState::Blocked, "blocked"},
                                                              {LagState::Growing, "lag grew"}};
    const LagEpisode* latest = nullptr;
    for (const LagEpisode& episode : episodesOf(lag)) {
        if (kTitles.contains(episode.state) && !episode.isOngoing() && (!latest || episode.toMs() > latest->toMs())) {
            latest = &episode;
        }
    }
    if (latest == nullptr) {
        return std::nullopt;
    }
    const std::int64_t middleMs = std::midpoint(latest->fromMs(), latest->toMs());
    const bool isEffect = latest->state == LagState::Stuck || latest->state == LagState::Growing;
    if (isEffect && run && run->fromMs <= middleMs && middleMs <= run->toMs) {
        return std::nullopt;
    }
    const std::string_view title = kTitles.at(latest->state);
    const auto periods = timeline != nullptr ? unreadInEpisode(*timeline, *latest) : std::vector<UnreadPeriod>();
    if (periods.empty()) {
        const bool isLowerBound = latest->longestPart().isLowerBound || latest->isOpen();
        const Figure length{latest->toMs() - latest->fromMs(),
                            isLowerBound ? Figure::Bound::AtLeast : Figure::Bound::About};
        return PastEvent{titleWithLength(title, length), latest->toMs()};
    }
    UnreadSum sum;
    for (const UnreadPeriod& period : periods) {
        sum.add(period, 0, std::max(lag.timeMs, timeline->lastMs));
    }
    if (latest->isOpen()) {
        sum.markIncomplete();
    }
    return PastEvent{titleWithLength(title, sum.cost().longestMs), latest->toMs()};
}

// Of those with a warning. Nothing if its kind says less than the warning's title does.
std::optional<PastEvent> latestHarmfulRun(const TimelineSnapshot& timeline, const GroupLag& lag, std::int64_t sinceMs) {
    const auto runs = rebalanceRuns(timeline);
    for (std::size_t at = runs->list.size(); at-- > 0 && runs->list[at].toMs >= sinceMs;) {
        const RebalanceRun& run = runs->list[at];
        if (run.toMs != kStillGoing && (run.kind == EventKind::CrashLoop || fatalPartition(timeline, at, lag))) {
            return PastEvent{"crash loop", run.toMs, run.fromMs};
        }
        const UnreadCost cost = runCost(timeline, at);
        if (run.toMs == kStillGoing || (run.failures() == 0 && !cost.isHarmful)) {
            continue;
        }
        static const std::map<EventKind, std::string_view> kTitles{{EventKind::Deployment, "deployment"},
                                                                   {EventKind::Restart, "restart"}};
        if (run.kind == EventKind::Outage) {
            return PastEvent{titleWithLength("stopped", cost.longestMs), run.toMs, run.fromMs};
        }
        const auto title = kTitles.find(run.kind);
        return title != kTitles.end() ? std::optional(PastEvent{std::string(title->second), run.toMs, run.fromMs})
                                      : std::nullopt;
    }
    return std::nullopt;
}

// Offsets that are set for the first time are no reset, and their mark has no words.
std::optional<PastEvent> latestReset(const TimelineSnapshot& timeline, std::int64_t sinceMs) {
    const auto& marks = timeline.lanes.marks;
    for (std::size_t at = marks.size(); at-- > 0 && marks[at].timeMs >= sinceMs;) {
        const LaneMark& mark = marks[at];
        if (mark.kind == LaneMark::Kind::OffsetReset ||
            (mark.kind == LaneMark::Kind::OffsetsSet && !mark.words.empty())) {
            return PastEvent{"offsets reset", mark.timeMs};
        }
    }
    return std::nullopt;
}

// An event that is over takes the place of a warning or of another event, unless that is ongoing or came much later.
// `timeline` may be null.
void addLatestEvent(GroupHealth& health, const TimelineSnapshot* timeline, const GroupLag& lag, std::int64_t nowMs,
                    std::int64_t maxAgeMs) {
    if (!health.finding.empty() && !health.findingAgeMs) {
        return;
    }
    const auto add = [&](const std::optional<PastEvent>& event) {
        const std::int64_t ageMs = event ? std::max<std::int64_t>(0, nowMs - event->toMs) : 0;
        if (event && ageMs <= maxAgeMs && ageMs - kMaybeOngoingMs <= health.findingAgeMs.value_or(INT64_MAX)) {
            health.finding = event->title;
            health.findingAgeMs = ageMs;
        }
    };
    const std::int64_t sinceMs = nowMs - std::min(nowMs, maxAgeMs);
    std::optional<PastEvent> run;
    if (timeline != nullptr && !health.finding.empty()) {
        run = latestHarmfulRun(*timeline, lag, sinceMs);
    }
    add(run);
    add(latestEpisode(timeline, lag, run));
    if (timeline != nullptr) {
        add(latestReset(*timeline, sinceMs));
    }
}

std::int64_t longestStallMs(const LagStatus& status) {
    std::int64_t longestMs = -1;
    for (const PartitionVerdict& partition : status.partitions) {
        if (partition.state == status.worst) {
            longestMs = std::max(longestMs, partition.stalledMs);
        }
    }
    return longestMs;
}

void addVerdict(GroupHealth& health, const LagStatus& status) {
    health.verdict = status.worst;
    health.commitsOnly = status.commitsOnly;
    health.behindMs = status.ageMs;
    health.stalledMs = longestStallMs(status);
}

}  // namespace

bool GroupHealth::hasProblem() const {
    return isLagProblem(verdict) || rebalanceIntervalMs >= 0 || !silentMembers.empty() || rebalancingMs >= 0 ||
           (!finding.empty() && !findingAgeMs);
}

GroupHealth::Section GroupHealth::section() const {
    if (hasProblem() || verdict == LagState::Restoring) {
        return Section::Now;
    }
    if (!finding.empty()) {
        return Section::Earlier;
    }
    if (!listing.row.problem.empty() && !isStale) {
        return Section::NoVerdict;
    }
    if ((listing.row.state == "Empty" && !commitsOnly) || listing.row.state == "Dead" ||
        listing.row.state == kDeletedGroup) {
        return Section::Empty;
    }
    return verdict == LagState::Ok ? Section::Healthy : Section::NoVerdict;
}

std::int64_t GroupHealth::rank() const {
    constexpr std::int64_t kRanksPerSection = std::int64_t{1} << 56;
    std::int64_t inSection = 0;
    if (section() == Section::Now && !isLagUrgent(verdict)) {
        inSection = isLagProblem(verdict) || !silentMembers.empty() ? 1 : 2;
    } else if (section() == Section::Earlier) {
        inSection = std::min(findingAgeMs.value_or(0), kRanksPerSection - 1);
    }
    return static_cast<std::int64_t>(section()) * kRanksPerSection + inSection;
}

std::optional<std::int64_t> ageOfFinding(const Finding& finding, std::int64_t nowMs) {
    const std::int64_t endMs = finding.episodes.empty() ? finding.timeMs : finding.episodes.back().toMs;
    const std::int64_t ageMs = std::max<std::int64_t>(nowMs - endMs, 0);
    const bool mayBeOngoing = ageMs < kMaybeOngoingMs || endMs <= 0 || !finding.blockingRecords.empty();
    return finding.isOngoing.value_or(mayBeOngoing) ? std::nullopt : std::optional(ageMs);
}

std::int64_t flappingIntervalMs(const TimelineSnapshot& timeline, std::int64_t nowMs) {
    const RebalanceList& all = timeline.rebalances;
    if (all.empty() || nowMs - all.back().span.fromMs > kFlappingPeriodMs) {
        return -1;
    }
    // The periods end at the last rebalance, so that the mere passing of time never makes a group flap.
    const std::int64_t endMs = all.back().span.fromMs;
    std::int64_t count = 0;
    for (int period = 1; period <= kFlappingPeriods; ++period) {
        const auto first = std::ranges::lower_bound(all, endMs - period * kFlappingPeriodMs, {},
                                                    [](const Rebalance& rebalance) { return rebalance.span.fromMs; });
        if (all.end() - first <= count) {
            return -1;
        }
        count = all.end() - first;
    }
    const std::int64_t intervalMs = kFlappingPeriods * kFlappingPeriodMs / count;
    return nowMs - endMs > std::max(kMaybeOngoingMs, kMissedRebalances * intervalMs) ? -1 : intervalMs;
}

std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, std::optional<std::int64_t> liveNowMs) {
    const std::vector<SharedTimeline> timelines = snapshot.timelinesByName();
    const std::int64_t nowMs = liveNowMs.value_or(snapshot.lastMs);
    const std::int64_t maxAgeMs = liveNowMs ? kRecentFindingMs : INT64_MAX;
    const StaleReadings stale = liveNowMs ? staleReadings(snapshot) : StaleReadings();
    const auto warnings = warningsByGroup(snapshot, nowMs, maxAgeMs, stale);
    std::vector<GroupHealth> groups;
    for (GroupListing& listing : snapshot.groupsWithLag()) {
        GroupHealth health{.listing = std::move(listing)};
        const std::string& name = health.listing.group;
        health.isStale = stale.contains(name);
        health.lacksPast = snapshot.cluster.history.lacksPastOf(name);
        const GroupLag lag = health.isStale ? stale.at(name) : snapshot.latestLag(name);
        if (lag.status != nullptr) {
            addVerdict(health, *lag.status);
            if (health.isStale || (liveNowMs && nowMs - lag.timeMs >= kRecentVerdictMs)) {
                health.verdictAgeMs = std::max<std::int64_t>(0, nowMs - lag.timeMs);
            }
        }
        if (const auto warning = warnings.find(name); warning != warnings.end()) {
            health.finding = warning->second.finding->title;
            health.findingAgeMs = warning->second.ageMs;
            if (!health.findingAgeMs && namesSharedCause(*warning->second.finding)) {
                health.cause = causeSummary(*warning->second.finding);
            }
        }
        const auto timeline = std::ranges::lower_bound(timelines, name, {}, &TimelineSnapshot::group);
        const bool hasTimeline = timeline != timelines.end() && (*timeline)->group == name;
        addLatestEvent(health, hasTimeline ? timeline->get() : nullptr, lag, nowMs, maxAgeMs);
        if (hasTimeline) {
            health.rebalances = static_cast<int>((*timeline)->rebalances.size());
            health.rebalanceIntervalMs = flappingIntervalMs(**timeline, health.isStale ? lag.timeMs : nowMs);
            // What a file shows of other groups says nothing about this one.
            assessPresent(health, **timeline, lag,
                          health.isStale ? lag.timeMs : liveNowMs.value_or((*timeline)->lastMs));
        }
        groups.push_back(std::move(health));
    }
    return groups;
}

}  // namespace brokerscope
