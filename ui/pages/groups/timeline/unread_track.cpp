#include "ui/pages/groups/timeline/unread_track.h"

#include "ui/pages/groups/drawing/bar_painter.h"
#include "ui/pages/groups/drawing/lane_tracks.h"
#include "ui/pages/groups/drawing/timeline_colours.h"
#include "ui/pages/groups/timeline/time_axis.h"
#include "ui/style/palette.h"

#include <QPainter>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kMinPauseHeight = 3;
constexpr int kMinHarmfulHeight = 5;
constexpr int kMinHarmfulWidth = 2;

UnreadTrack::Level higherLevel(UnreadTrack::Level first, UnreadTrack::Level second) {
    return {.partitions = std::max(first.partitions, second.partitions),
            .harmful = std::max(first.harmful, second.harmful)};
}

}  // namespace

UnreadTrack::UnreadTrack(std::shared_ptr<const UnreadPartitions> unread)
    : m_unread(std::move(unread)), m_peaks(m_unread->steps().size()) {
    for (const UnreadStep& step : m_unread->steps()) {
        m_peaks.push_back({.partitions = step.partitions, .harmful = step.harmful});
    }
    for (std::size_t node = m_peaks.size() / 2; node-- > 1;) {
        m_peaks[node] = higherLevel(m_peaks[2 * node], m_peaks[(2 * node) + 1]);
    }
}

UnreadTrack::Level UnreadTrack::peakOfSteps(std::size_t first, std::size_t end) const {
    if (first + 1 == end) {
        return m_peaks[(m_peaks.size() / 2) + first];
    }
    Level level;
    for (first += m_peaks.size() / 2, end += m_peaks.size() / 2; first < end; first /= 2, end /= 2) {
        if (first % 2 == 1) {
            level = higherLevel(level, m_peaks[first++]);
        }
        if (end % 2 == 1) {
            level = higherLevel(level, m_peaks[--end]);
        }
    }
    return level;
}

std::size_t UnreadTrack::stepsUntil(std::int64_t timeMs) const {
    const UnreadStep* steps = m_unread->steps().data();
    const auto isEarlier = [timeMs](const UnreadStep& step) { return step.timeMs <= timeMs; };
    return static_cast<std::size_t>(std::partition_point(steps, steps + m_unread->steps().size(), isEarlier) - steps);
}

std::int32_t UnreadTrack::maximum() const {
    return std::max(static_cast<std::int32_t>(m_unread->partitionCount()), peak(0, kStillGoing).partitions);
}

UnreadTrack::Level UnreadTrack::peak(std::int64_t fromMs, std::int64_t toMs) const {
    return peakOfSteps(std::max<std::size_t>(1, stepsUntil(fromMs)) - 1, stepsUntil(toMs));
}

UnreadTrack::Level UnreadTrack::latest() const {
    return m_peaks.empty() ? Level() : m_peaks.back();
}

void UnreadTrack::paint(const TimeAxis& axis, const QRect& line, const LaneSpan& observed) const {
    QPainter& painter = axis.painter();
    const TimeScale& scale = axis.scale();
    const int gutter = axis.frame().gutter;
    const int right = std::min(scale.width(), scale.pixelOf(observed.toMs) + 1);
    eachStretch(m_unread->unknown(), scale, std::max(0, scale.pixelOf(observed.fromMs)), right, [&](int from, int to) {
        paintHatch(painter, {gutter + from, line.top(), to - from, line.height()}, axis.palette().frame);
    });
    const std::vector<UnreadStep>& steps = m_unread->steps();
    const double pixelsEach = line.height() / std::max<double>(1, maximum());
    const auto barOf = [&](int x, int width, std::int32_t count, int minHeight) {
        const int height = std::max(minHeight, static_cast<int>(count * pixelsEach));
        return QRect(gutter + x, line.bottom() + 1 - height, width, height);
    };
    const QColor grey = pauseColour(axis.palette());
    std::vector<QRect> harmful;
    std::size_t begun = stepsUntil(scale.fromMs());
    for (int x = 0; x < right;) {
        // Up to the column of the next step, the level stays. That column shows the highest of its steps.
        const int next = begun < steps.size() ? std::min(right, scale.pixelOf(steps[begun].timeMs)) : right;
        const std::size_t first = std::max<std::size_t>(1, begun) - 1;
        if (next <= x) {
            const std::int64_t lastMs = scale.msAt(x + 1) - 1;
            ++begun;
            begun = begun < steps.size() && steps[begun].timeMs <= lastMs ? stepsUntil(lastMs) : begun;
        }
        const Level level = peakOfSteps(first, begun);
        const int width = std::max(1, next - x);
        if (level.partitions > level.harmful) {
            painter.fillRect(barOf(x, width, level.partitions, kMinPauseHeight), grey);
        }
        if (level.harmful > 0) {
            harmful.push_back(barOf(x, std::max(width, kMinHarmfulWidth), level.harmful, kMinHarmfulHeight));
        }
        x += width;
    }
    for (const QRect& bar : harmful) {
        painter.fillRect(bar, axis.palette().error);
    }
}

}  // namespace brokerscope
