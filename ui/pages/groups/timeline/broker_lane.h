#pragma once

#include "core/text/groups/event_sentences.h"
#include "ui/pages/groups/timeline/time_axis.h"

namespace brokerscope {

// The events of brokers on a time axis. They come newest first; those that last end at `nowMs`.

// A band through all rows for each, so that anyone sees what coincides. It goes below the bars.
void paintBrokerBands(const TimeAxis& axis, std::span<const InvestigationEvent> events, std::int64_t nowMs);
// Their own row, with captions.
void paintBrokerLane(const TimeAxis& axis, std::span<const InvestigationEvent> events, std::int64_t nowMs);
// The messages of those at a pixel of the scale, one per line.
QString brokerEventsAt(std::span<const InvestigationEvent> events, const TimeScale& scale, int pixel);

}  // namespace brokerscope
