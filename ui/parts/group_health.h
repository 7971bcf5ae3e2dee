#pragma once

#include "core/investigation/group_assessment.h"
#include "ui/widgets/status_kind.h"

#include <QString>

namespace brokerscope {

inline constexpr qreal kStaleOpacity = 0.55;  // see GroupHealth::isStale

// "1,200", or "≥ 1,200" for a total that leaves out partitions.
QString totalLagText(std::int64_t lag, bool isPartial);
QString lagStateText(LagState state);                              // "stuck", "no owner"
QString healthSummary(const GroupHealth& health);                  // "stuck · 6 min behind"
QString overviewSummary(const GroupHealth& health);                // "2 members · lag 4", or its present problem
StatusKind healthKind(const GroupHealth& health);                  // Neutral unless it has a problem now
QString earlierSummary(const QString& title, std::int64_t ageMs);  // "Outage · 5 min ago"

// The heading of how things are at the right edge of the time axis: "Now", "When paused" or "At the end".
QString presentTitle(bool isLive, bool isPaused);

}  // namespace brokerscope
