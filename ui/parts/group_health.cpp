#include "ui/parts/group_health.h"

#include "core/lag/detail/progress_verdicts.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/group_words.h"

#include <QCoreApplication>

namespace brokerscope {
namespace {

struct HealthTexts {
    Q_DECLARE_TR_FUNCTIONS(HealthTexts)
};

constexpr std::int64_t kUpToDateMs = 10'000;  // two commits at the default interval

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

QString healthSummary(const GroupHealth& health) {
    if (!health.listing.row.problem.empty()) {
        return HealthTexts::tr("no current data");
    }
    QStringList parts;
    if (isLagProblem(health.verdict)) {
        parts.append(lagStateText(health.verdict));
    } else if (health.rebalanceIntervalMs >= 0) {
        return HealthTexts::tr("rebalancing every %1").arg(briefSpanText(health.rebalanceIntervalMs));
    } else if (!health.finding.empty()) {
        return QString::fromStdString(health.finding);
    } else if (health.listing.row.state == kDeletedGroup) {
        return HealthTexts::tr("deleted");
    } else if (health.verdict == LagState::Unknown && health.stalledMs >= kMinBehindMs && health.verdictAgeMs < 0) {
        return HealthTexts::tr("no progress for %1").arg(briefSpanText(health.stalledMs));
    } else if (health.listing.row.members > 0) {
        parts.append(countText(static_cast<std::uint64_t>(health.listing.row.members), HealthTexts::tr("member"),
                               HealthTexts::tr("members")));
    }
    parts.append(health.verdictAgeMs < 0 ? progressSummary(health)
                                         : HealthTexts::tr("as of %1 ago").arg(briefSpanText(health.verdictAgeMs)));
    parts.removeAll(QString());
    return parts.isEmpty() ? HealthTexts::tr("not described yet") : parts.join(QStringLiteral(" · "));
}

}  // namespace brokerscope
