#include "core/investigation/group_assessment.h"

#include "core/groups/lag/progress_verdicts.h"
#include "core/investigation/investigation_snapshot.h"

#include <tuple>

namespace brokerscope {
namespace {

constexpr std::int64_t kRecentVerdictMs = 120'000;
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

// Nothing: it lasts, or nobody has seen it end.
std::optional<std::int64_t> ageOfEvent(const InvestigationEvent& event, std::int64_t toMs, std::int64_t nowMs,
                                       bool isStale) {
    if (toMs == kStillGoing || (event.isUnfinished && isStale)) {
        return std::nullopt;
    }
    const std::int64_t ageMs = std::max<std::int64_t>(nowMs - toMs, 0);
    const auto mayGoOn = [nowMs](const SharedFinding& finding) {
        return finding->severity >= Severity::Warning && !finding->isOngoing && !ageOfFinding(*finding, nowMs);
    };
    if ((ageMs < kMaybeOngoingMs || toMs <= 0) && std::ranges::any_of(event.findings, mayGoOn)) {
        return std::nullopt;
    }
    return ageMs;
}

// An event of the cluster never displaces a group's own problem, unless it explains that.
void chooseEvent(GroupHealth& health, const InvestigationEvents& events, std::int64_t nowMs, std::int64_t maxAgeMs) {
    const std::string& group = health.listing.group;
    const InvestigationEvent* chosen = nullptr;
    std::tuple<bool, std::int64_t, bool, int> best;
    const auto consider = [&](const InvestigationEvent& event, std::int64_t toMs) {
        const std::optional<std::int64_t> ageMs = ageOfEvent(event, toMs, nowMs, health.isStale);
        const std::tuple order(ageMs.has_value(), ageMs.value_or(0), event.group.empty(),
                               -static_cast<int>(event.severity));
        if (event.needsAttention && ageMs <= maxAgeMs && (chosen == nullptr || order < best)) {
            chosen = &event;
            best = order;
            health.eventAgeMs = ageMs;
        }
    };
    std::set<std::int64_t> explained;  // the starts of its own events
    for (const InvestigationEvent& cause : events.ofCluster) {
        if (!cause.needsAttention || !std::ranges::binary_search(cause.stoppedGroups, group)) {
            continue;
        }
        // For this group it lasts as long as the outage and its own effects.
        std::int64_t toMs = cause.outage.toMs;
        for (const InvestigationEvent& event : events.of(group)) {
            if (event.severity == Severity::Note &&
                std::ranges::binary_search(cause.effects, EventPlace{group, event.fromMs})) {
                explained.insert(event.fromMs);
                toMs = std::max(toMs, event.toMs);
            }
        }
        consider(cause, toMs);
    }
    for (const InvestigationEvent& event : events.of(group)) {
        if (!explained.contains(event.fromMs)) {
            consider(event, event.toMs);
        }
    }
    if (chosen != nullptr) {
        health.event = *chosen;
    }
}

// It is behind, and no reading since the event's end has been near the lag that it had before.
bool isCatchingUp(const GroupHealth& health, const LagHistory& lags, std::int64_t nowMs) {
    if (!health.event || !health.eventAgeMs || health.behindMs < kMinBehindMs || health.listing.row.members <= 0) {
        return false;
    }
    const auto first = std::ranges::upper_bound(lags, health.event->fromMs, {}, &GroupLag::timeMs);
    std::int64_t usualLag = 0;
    if (first != lags.begin()) {
        usualLag = std::max<std::int64_t>(std::prev(first)->lag, 0);
    }
    const auto after = std::ranges::upper_bound(first, lags.end(), nowMs - *health.eventAgeMs, {}, &GroupLag::timeMs);
    return std::none_of(after, lags.end(),
                        [usualLag](const GroupLag& lag) { return lag.lag >= 0 && lag.lag / 2 <= usualLag; });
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
    return isLagProblem(verdict) || (event && !eventAgeMs) || isCatchingUp;
}

GroupHealth::Section GroupHealth::section() const {
    if (hasProblem() || verdict == LagState::Restoring) {
        return Section::Now;
    }
    if (event) {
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
        inSection = isLagProblem(verdict) || (event && event->cost.isHarmful && !isCatchingUp) ? 1 : 2;
    } else if (section() == Section::Earlier) {
        inSection = std::min(eventAgeMs.value_or(0), kRanksPerSection - 1);
    }
    return static_cast<std::int64_t>(section()) * kRanksPerSection + inSection;
}

std::optional<std::int64_t> ageOfFinding(const Finding& finding, std::int64_t nowMs) {
    const std::int64_t endMs = finding.episodes.empty() ? finding.timeMs : finding.episodes.back().toMs;
    const std::int64_t ageMs = std::max<std::int64_t>(nowMs - endMs, 0);
    const bool mayBeOngoing = ageMs < kMaybeOngoingMs || endMs <= 0 || !finding.blockingRecords.empty();
    return finding.isOngoing.value_or(mayBeOngoing) ? std::nullopt : std::optional(ageMs);
}

std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, std::optional<std::int64_t> liveNowMs) {
    const std::vector<SharedTimeline> timelines = snapshot.timelinesByName();
    const std::int64_t nowMs = liveNowMs.value_or(snapshot.lastMs);
    const std::int64_t maxAgeMs = liveNowMs ? kRecentFindingMs : INT64_MAX;
    const StaleReadings stale = liveNowMs ? staleReadings(snapshot) : StaleReadings();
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
        chooseEvent(health, *snapshot.events, nowMs, maxAgeMs);
        health.isCatchingUp = isCatchingUp(health, snapshot.lagOf(name), nowMs);
        const auto timeline = std::ranges::lower_bound(timelines, name, {}, &TimelineSnapshot::group);
        if (timeline != timelines.end() && (*timeline)->group == name) {
            health.rebalances = static_cast<int>((*timeline)->rebalances.size());
        }
        groups.push_back(std::move(health));
    }
    return groups;
}

}  // namespace brokerscope
