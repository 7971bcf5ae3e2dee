#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/pages/groups/timeline/timeline_frame.h"
#include "ui/pages/groups/timeline/timeline_view.h"

#include <QString>
#include <QTimeZone>

namespace brokerscope {

// What is told about the thing under the pointer: epoch, state, assignment, since when, and how that is known. Plain
// text of a few lines; empty: nothing is there. `nowMs` ends what is still going on.
QString timelineTip(const SharedTimeline& timeline, const TimelineHit& hit, std::int64_t nowMs, const QTimeZone& zone);

// "refused: Heartbeat, error 27", "coordinator moved to broker 2".
QString markText(const LaneMark& mark);

// The labels and tooltips of a view, which must outlive them.
TimelineWords timelineWords(const TimelineView& view, const std::function<std::int64_t()>& nowMs);

}  // namespace brokerscope
