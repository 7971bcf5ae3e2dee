#include "core/investigation/detail/group_assessment.h"

#include "core/investigation/detail/investigation_snapshot.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kRecentVerdictMs = 120'000;
// A group flaps while it has rebalanced in each of so many last periods: a rolling restart is over sooner.
constexpr int kFlappingPeriods = 5;
constexpr std::int64_t kFlappingPeriodMs = 120'000;

std::map<std::string, std::string> warningsByGroup(const InvestigationSnapshot& snapshot, std::int64_t sinceMs) {
    std::map<std::string, std::string> titles;
    if (snapshot.findings == nullptr) {
        return titles;
    }
    for (const Finding& finding : *snapshot.findings) {
        if (finding.severity < Severity::Warning || finding.timeMs < sinceMs) {
            continue;
        }
        if (finding.subject.group) {
            titles.emplace(*finding.subject.group, finding.title);
        }
        for (const std::string& group : finding.affectedGroups) {
            titles.emplace(group, finding.title);
        }
    }
    return titles;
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

}  // namespace

GroupHealth::Section GroupHealth::section() const {
    if (isLagProblem(verdict) || rebalanceIntervalMs >= 0 || !finding.empty()) {
        return Section::Attention;
    }
    if (!listing.row.problem.empty()) {
        return Section::NoVerdict;
    }
    if (listing.row.state == "Empty" || listing.row.state == "Dead" || listing.row.state == kDeletedGroup) {
        return Section::Empty;
    }
    return verdict == LagState::Ok ? Section::Healthy : Section::NoVerdict;
}

std::int64_t flappingIntervalMs(const TimelineSnapshot& timeline, std::int64_t nowMs) {
    const RebalanceList& all = timeline.rebalances;
    std::int64_t count = 0;
    for (int period = 1; period <= kFlappingPeriods; ++period) {
        const auto first = std::ranges::lower_bound(all, nowMs - period * kFlappingPeriodMs, {},
                                                    [](const Rebalance& rebalance) { return rebalance.span.fromMs; });
        if (all.end() - first <= count) {
            return -1;
        }
        count = all.end() - first;
    }
    return kFlappingPeriods * kFlappingPeriodMs / count;
}

std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, std::optional<std::int64_t> liveNowMs) {
    const std::vector<SharedTimeline> timelines = snapshot.timelinesByName();
    const auto warnings = warningsByGroup(snapshot, liveNowMs ? *liveNowMs - kRecentFindingMs : INT64_MIN);
    const std::int64_t nowMs = liveNowMs.value_or(snapshot.lastMs);
    std::vector<GroupHealth> groups;
    for (GroupListing& listing : snapshot.groupsWithLag()) {
        GroupHealth health{.listing = std::move(listing)};
        const std::string& name = health.listing.group;
        const LagHistory lags = snapshot.lagOf(name);
        if (!lags.empty() && lags.back().status != nullptr && snapshot.cluster.failure.empty()) {
            health.verdict = lags.back().status->worst;
            health.behindMs = lags.back().status->ageMs;
            health.stalledMs = longestStallMs(*lags.back().status);
            if (liveNowMs && nowMs - lags.back().timeMs >= kRecentVerdictMs) {
                health.verdictAgeMs = nowMs - lags.back().timeMs;
            }
        }
        if (const auto warning = warnings.find(name); warning != warnings.end()) {
            health.finding = warning->second;
        }
        const auto timeline = std::ranges::lower_bound(timelines, name, {}, &TimelineSnapshot::group);
        if (timeline != timelines.end() && (*timeline)->group == name) {
            health.rebalances = static_cast<int>((*timeline)->rebalances.size());
            health.rebalanceIntervalMs = flappingIntervalMs(**timeline, nowMs);
        }
        groups.push_back(std::move(health));
    }
    return groups;
}

}  // namespace brokerscope
