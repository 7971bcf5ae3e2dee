#include "ui/pages/groups/stars/watch_gaps.h"

#include "core/base/strings/control_characters.h"
#include "core/text/formats/assignment_text.h"
#include "ui/pages/groups/stars/now_changes.h"

#include <QCoreApplication>
#include <QStringList>

namespace brokerscope {
namespace {

struct WatchGapTexts {
    Q_DECLARE_TR_FUNCTIONS(WatchGapTexts)
};

}  // namespace

std::vector<WatchGap> WatchGaps::update(std::span<const GroupHealth> groups, const std::string& failure,
                                        const std::function<bool(const std::string&)>& wanted, std::int64_t nowMs) {
    std::vector<WatchGap> unreported;
    bool isAnyDue = false;
    for (const GroupHealth& health : groups) {
        const std::string& group = health.listing.group;
        const std::string& reason = failure.empty() ? health.listing.row.problem : failure;
        const bool isInGap = !reason.empty();
        if (isInGap && !m_states.contains(group)) {
            continue;
        }
        State& state = m_states[group];
        if (isInGap == state.isInGap) {
            state.differsSinceMs.reset();
            continue;
        }
        state.differsSinceMs = state.differsSinceMs.value_or(nowMs);
        const bool isDue = nowMs - *state.differsSinceMs >= kLastingMs;
        if (isInGap && wanted(group)) {
            unreported.push_back({group, reason});
            isAnyDue = isAnyDue || isDue;
        } else if (isDue) {
            state = {.isInGap = isInGap};
        }
    }
    if (!isAnyDue) {
        return {};
    }
    // Gaps that began a little later belong to the same outage.
    for (const WatchGap& gap : unreported) {
        m_states[gap.group] = {.isInGap = true};
    }
    return unreported;
}

void WatchGaps::interrupt() {
    for (auto& [group, state] : m_states) {
        state.differsSinceMs.reset();
    }
}

QString watchGapsText(std::span<const WatchGap> gaps) {
    QStringList names;
    for (const WatchGap& gap : gaps) {
        names.append(QString::fromStdString(escapedName(gap.group)));
    }
    const QString reason = QString::fromStdString(escapedControls(gaps.front().reason, LineBreaks::Escaped));
    return WatchGapTexts::tr("%1 can no longer be watched: %2").arg(notifiedNamesText(names), reason);
}

}  // namespace brokerscope
