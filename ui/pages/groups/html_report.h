#pragma once

#include "core/findings/finding.h"
#include "core/groups/timeline_snapshot.h"

#include <QByteArray>

namespace brokerscope {

// One self-contained page without scripts: findings, the picture of the timeline, and the rebalances in local time.
QByteArray htmlReport(const TimelineSnapshot& timeline, const std::vector<Finding>& findings, const QByteArray& png);

}  // namespace brokerscope
