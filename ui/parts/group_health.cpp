#include "ui/parts/group_health.h"

#include "core/groups/lag/progress_verdicts.h"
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
        const bool isLowerBound = health.listing.isLagPartial;
        return (isLowerBound ? HealthTexts::tr("≥ %1 behind") : HealthTexts::tr("%1 behind"))
            .arg(briefSpanText(health.behindMs));
    }
    if (health.verdict == LagState::Ok &&
        (health.listing.row.members > 0 || health.commitsOnly || health.listing.lag == 0)) {
        return health.listing.lag > 0 ? HealthTexts::tr("keeping up") : HealthTexts::tr("up to date");
    }
    if (health.listing.lag >= 0) {
        return HealthTexts::tr("lag %1").arg(totalLagText(health.listing.lag, health.listing.isLagPartial));
    }
    return QString::fromStdString(health.listing.row.state);
}

}  // namespace

QString earlierSummary(const QString& title, std::int64_t ageMs) {
    constexpr std::int64_t kJustNowMs = 10'000;
    if (ageMs < kJustNowMs) {
        return HealthTexts::tr("%1 · just now").arg(title);
    }
    return HealthTexts::tr("%1 · %2 ago").arg(title, briefSpanText(ageMs));
}

QString presentTitle(bool isLive, bool isPaused) {
    if (isPaused) {
        return HealthTexts::tr("When paused");
    }
    return isLive ? HealthTexts::tr("Now") : HealthTexts::tr("At the end");
}

StatusKind healthKind(const GroupHealth& health) {
    if (!health.hasProblem()) {
        return health.verdict == LagState::Restoring ? StatusKind::Info : StatusKind::Neutral;
    }
    const bool isUrgent = health.event && !health.eventAgeMs &&
                          (health.event->cost.isHarmful || health.event->severity == Severity::Error);
    return isUrgent || isLagUrgent(health.verdict) ? StatusKind::Error : StatusKind::Warning;
}

QString overviewSummary(const GroupHealth& health) {
    const GroupListing& listing = health.listing;
    if (health.section() <= GroupHealth::Section::Earlier || health.isStale || !listing.row.problem.empty() ||
        listing.row.members <= 0) {
        return healthSummary(health);
    }
    const bool hasLag = listing.lag >= 0 && health.verdictAgeMs < 0;
    return countText(static_cast<std::uint64_t>(listing.row.members), HealthTexts::tr("member"),
                     HealthTexts::tr("members")) +
           QStringLiteral(" · ") +
           (hasLag ? HealthTexts::tr("lag %1").arg(totalLagText(listing.lag, listing.isLagPartial))
                   : HealthTexts::tr("lag unknown"));
}

QString totalLagText(std::int64_t lag, bool isPartial) {
    return isPartial ? HealthTexts::tr("≥ %1").arg(grouped(lag)) : grouped(lag);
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
        case LagState::Unverified:
            return HealthTexts::tr("drops not visible");
        default:
            return QString::fromStdString(std::string(lagCondition(state)));
    }
}

QString healthSummary(const GroupHealth& health) {
    if (!health.listing.row.problem.empty() && !health.isStale) {
        return HealthTexts::tr("no current data");
    }
    const QString title = QString::fromStdString(health.event.transform(&InvestigationEvent::title).value_or(""));
    if (health.event && !health.eventAgeMs) {
        return title;
    }
    if (health.isCatchingUp) {
        return HealthTexts::tr("%1 · %2").arg(progressSummary(health), title);
    }
    QStringList parts;
    const bool isNoteworthy =
        health.verdict == LagState::Restoring || (health.verdict == LagState::Unverified && !health.event);
    if (isLagProblem(health.verdict) || isNoteworthy) {
        parts.append(lagStateText(health.verdict));
    } else if (health.eventAgeMs) {
        // As on its flag, so that its age stays in view.
        const QString caption = QString::fromStdString(health.event.value_or(InvestigationEvent()).caption);
        return earlierSummary(caption.isEmpty() ? title : caption, *health.eventAgeMs);
    } else if (health.listing.row.state == kDeletedGroup) {
        return HealthTexts::tr("deleted");
    } else if (health.verdict == LagState::Unknown && health.stalledMs >= kMinBehindMs && health.verdictAgeMs < 0) {
        return HealthTexts::tr("no progress for %1").arg(briefSpanText(health.stalledMs));
    } else if (health.commitsOnly) {
        parts.append(HealthTexts::tr("commits only"));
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
