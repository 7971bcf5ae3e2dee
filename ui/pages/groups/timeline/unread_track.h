#pragma once

#include "core/groups/timeline/unread_partitions.h"

#include <QRect>

namespace brokerscope {

class TimeAxis;

// How many partitions of a group were not read, as a chart over time. A picture costs a search for each pixel column,
// whatever the number of steps. Immutable.
class UnreadTrack {
public:
    struct Level {
        std::int32_t partitions = 0;
        std::int32_t harmful = 0;
    };

    explicit UnreadTrack(std::shared_ptr<const UnreadPartitions> unread);  // not null

    const UnreadPartitions& unread() const { return *m_unread; }
    std::int32_t maximum() const;                              // the top of the scale
    Level peak(std::int64_t fromMs, std::int64_t toMs) const;  // both ends belong to the period
    Level latest() const;

    // Bars rise from the bottom of `line`: red for harmful pauses and grey for others, which get at least a pixel.
    // Below them, it hatches the part of `observed` in which the sources may hide pauses.
    void paint(const TimeAxis& axis, const QRect& line, const LaneSpan& observed) const;

private:
    Level peakOfSteps(std::size_t first, std::size_t end) const;
    std::size_t stepsUntil(std::int64_t timeMs) const;

    std::shared_ptr<const UnreadPartitions> m_unread;
    std::vector<Level> m_peaks;  // a segment tree, whose second half is the steps
};

}  // namespace brokerscope
