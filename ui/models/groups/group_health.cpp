#include "ui/models/groups/group_health.h"

#include "core/investigation/detail/investigation_snapshot.h"
#include "ui/models/base/value_format.h"
#include "ui/models/groups/group_timelines.h"
#include "ui/models/groups/group_words.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

struct HealthTexts {
    Q_DECLARE_TR_FUNCTIONS(HealthTexts)
};

constexpr std::int64_t kRecentVerdictMs = 120'000;
constexpr std::int64_t kUpToDateMs = 10'000;  // two commits at the default interval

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

QString progressSummary(const GroupHealth& health) {
    if (health.behindMs >= kUpToDateMs) {
        return HealthTexts::tr("%1 behind").arg(briefSpanText(health.behindMs));
    }
    if (health.verdict == LagState::Ok && (health.listing.row.members > 0 || health.listing.lag == 0)) {
        return health.listing.lag > 0 ? HealthTexts::tr("keeping up") : HealthTexts::tr("up to date");
    }
    if (health.listing.lag >= 0) {
        return HealthTexts::tr("lag %1").arg(grouped(health.listing.lag));
    }
    return QString::fromStdString(health.listing.row.state);
}

}  // namespace

bool isLagProblem(LagState state) {
    return state >= LagState::Growing;
}

bool isLagUrgent(LagState state) {
    return state >= LagState::Stuck;
}

QString lagStateText(LagState state) {
    switch (state) {
        case LagState::Unsubscribed:
            return HealthTexts::tr("unsubscribed");
        case LagState::Inactive:
            return HealthTexts::tr("no members");
        case LagState::Stopped:
            return HealthTexts::tr("stopped");
        case LagState::Unassigned:
            return HealthTexts::tr("no owner");
        default:
            return QString::fromStdString(std::string(lagVerdict(state)));
    }
}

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

QString GroupHealth::summary() const {
    if (!listing.row.problem.empty()) {
        return HealthTexts::tr("cannot be described");
    }
    QStringList parts;
    if (isLagProblem(verdict)) {
        parts.append(lagStateText(verdict));
    } else if (rebalanceIntervalMs >= 0) {
        return HealthTexts::tr("rebalancing every %1").arg(briefSpanText(rebalanceIntervalMs));
    } else if (!finding.empty()) {
        return QString::fromStdString(finding);
    } else if (listing.row.state == kDeletedGroup) {
        return HealthTexts::tr("deleted");
    } else if (listing.row.members > 0) {
        parts.append(countText(static_cast<std::uint64_t>(listing.row.members), HealthTexts::tr("member"),
                               HealthTexts::tr("members")));
    }
    parts.append(verdictAgeMs < 0 ? progressSummary(*this)
                                  : HealthTexts::tr("as of %1 ago").arg(briefSpanText(verdictAgeMs)));
    parts.removeAll(QString());
    return parts.isEmpty() ? HealthTexts::tr("not described yet") : parts.join(QStringLiteral(" · "));
}

std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, const GroupTimelines& timelines,
                                      std::optional<std::int64_t> liveNowMs) {
    constexpr std::int64_t kFlappingMs = GroupTimelines::kFlappingPeriods * GroupTimelines::kFlappingPeriodMs;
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
            if (liveNowMs && nowMs - lags.back().timeMs >= kRecentVerdictMs) {
                health.verdictAgeMs = nowMs - lags.back().timeMs;
            }
        }
        if (const auto warning = warnings.find(name); warning != warnings.end()) {
            health.finding = warning->second;
        }
        health.rebalances = timelines.rebalances(name);
        if (timelines.isFlapping(name, nowMs)) {
            health.rebalanceIntervalMs = kFlappingMs / timelines.rebalances(name, nowMs - kFlappingMs);
        }
        groups.push_back(std::move(health));
    }
    return groups;
}

}  // namespace brokerscope
