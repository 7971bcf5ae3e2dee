#include "ui/pages/groups/stars/now_changes.h"

#include "core/text/formats/assignment_text.h"
#include "ui/parts/group_health.h"

#include <QCoreApplication>
#include <QStringList>

namespace brokerscope {
namespace {

struct NowChangeTexts {
    Q_DECLARE_TR_FUNCTIONS(NowChangeTexts)
};

bool showsRecovery(const GroupHealth& health, bool hadLagProblem) {
    if (health.section() == GroupHealth::Section::Now || !health.listing.row.problem.empty() ||
        health.verdictAgeMs >= 0) {
        return false;
    }
    if (health.verdict == LagState::Ok || health.verdict == LagState::Unverified) {
        return true;
    }
    // The lag of some groups is never known.
    return !hadLagProblem && health.listing.row.members > 0 && health.listing.row.state == "Stable";
}

}  // namespace

void NowChanges::State::observe(const GroupHealth& health, std::int64_t nowMs) {
    if (health.section() == GroupHealth::Section::Now) {
        hadLagProblem = hadLagProblem || isLagProblem(health.verdict) || (health.event && health.event->isTransient);
    }
    const bool differs =
        isUnderNow ? showsRecovery(health, hadLagProblem) : health.section() == GroupHealth::Section::Now;
    if (differs) {
        differsSinceMs = differsSinceMs.value_or(nowMs);
    } else {
        differsSinceMs.reset();
        hadLagProblem = hadLagProblem && isUnderNow;
    }
}

bool NowChanges::State::isDue(std::int64_t nowMs) const {
    const std::int64_t recoveryMs = isRelapse ? kRelapseMs : kRecoveryMs;
    return differsSinceMs && nowMs - *differsSinceMs >= (isUnderNow ? recoveryMs : kProblemMs);
}

void NowChanges::State::change(std::int64_t nowMs) {
    if (isUnderNow) {
        *this = {.recoveredMs = nowMs};
        return;
    }
    isUnderNow = true;
    isRelapse = recoveredMs && nowMs - *recoveredMs < kRelapseMs;
    differsSinceMs.reset();
}

std::vector<NowChange> NowChanges::update(std::span<const GroupHealth> groups,
                                          const std::function<bool(const std::string&)>& wanted, std::int64_t nowMs) {
    bool isAnyDue = false;
    for (const GroupHealth& health : groups) {
        State& state = m_states[health.listing.group];
        state.observe(health, nowMs);
        if (state.isDue(nowMs) && wanted(health.listing.group)) {
            isAnyDue = true;
        } else if (state.isDue(nowMs)) {
            state.change(nowMs);
        }
    }
    std::vector<NowChange> changes;
    if (!isAnyDue || (m_reportedMs && nowMs - *m_reportedMs < kQuietMs)) {
        return changes;
    }
    m_reportedMs = nowMs;
    for (const GroupHealth& health : groups) {
        State& state = m_states[health.listing.group];
        // What would be due within moments belongs to this notification.
        if (wanted(health.listing.group) && state.isDue(nowMs + kProblemMs)) {
            changes.push_back({.group = health.listing.group,
                               .isRecovery = state.isUnderNow,
                               .problem = state.isUnderNow ? QString() : healthSummary(health)});
            state.change(nowMs);
        }
    }
    return changes;
}

void NowChanges::interrupt() {
    for (auto& [group, state] : m_states) {
        state.differsSinceMs.reset();
    }
}

QString notifiedNamesText(const QStringList& names) {
    constexpr qsizetype kMaxNames = 4;
    const QString first = names.mid(0, kMaxNames).join(QStringLiteral(", "));
    return names.size() > kMaxNames
               ? NowChangeTexts::tr("%1 and %2 more").arg(first, QString::number(names.size() - kMaxNames))
               : first;
}

QString nowChangesText(std::span<const NowChange> changes) {
    QStringList troubled;
    QStringList recovered;
    QString problem;
    for (const NowChange& change : changes) {
        (change.isRecovery ? recovered : troubled).append(QString::fromStdString(escapedName(change.group)));
        problem += change.problem;
    }
    QStringList lines;
    if (troubled.size() == 1) {
        lines.append(NowChangeTexts::tr("%1 needs attention: %2")
                         .arg(troubled.front(), QString::fromStdString(escapedName(problem.toStdString()))));
    } else if (!troubled.isEmpty()) {
        lines.append(
            NowChangeTexts::tr("%L1 groups need attention: %2").arg(troubled.size()).arg(notifiedNamesText(troubled)));
    }
    if (recovered.size() == 1) {
        lines.append(NowChangeTexts::tr("%1 has recovered").arg(recovered.front()));
    } else if (!recovered.isEmpty()) {
        lines.append(NowChangeTexts::tr("%L1 groups have recovered: %2")
                         .arg(recovered.size())
                         .arg(notifiedNamesText(recovered)));
    }
    return lines.join(QStringLiteral(". "));
}

}  // namespace brokerscope
