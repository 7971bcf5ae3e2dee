#pragma once

#include "ui/pages/groups/timeline/timeline_scene.h"

namespace brokerscope {

struct UnreadLine;

// Paints the rows in which colour shows trouble: folds of members, topics and their partitions. The scene is folded.
class FoldPainter {
public:
    FoldPainter(QPainter& painter, const TimelineScene& scene);

    // `rect` is the whole row.
    void paintFold(LaneRow row, const QRect& rect) const;
    void paintTopic(LaneRow row, const QRect& rect) const;
    void paintPartition(LaneRow row, const QRect& rect) const;

private:
    void paintName(LaneRow row, const QRect& rect, std::size_t count) const;
    // Each of these paints within `line`, whose left and right edges cut the bars.
    void paintStays(MemberIndex member, const QRect& line, const QColor& colour) const;
    void paintSilences(MemberIndex member, const QRect& line) const;
    void paintFailures(MemberIndex member, const QRect& line) const;
    void paintGrowth(std::uint32_t partition, const QRect& line) const;
    void paintSpans(std::span<const LaneSpan> spans, const QRect& line, const QColor& colour) const;
    void paintPartitions(std::span<const std::uint32_t> lanes, std::span<const UnreadLine> unread,
                         const QRect& area) const;
    QRect barsOf(const QRect& row) const;  // the part for bars, up to the present
    QRect stretchOf(std::int64_t fromMs, std::int64_t toMs, const QRect& line) const;

    QPainter& m_painter;
    const TimelineScene& m_scene;
    const FoldedRows& m_rows;
};

// The member or partition of a fold or topic whose row is `rect`, at `y`. Where partitions share a line, it prefers one
// that was not read then. `row` itself: there is none.
LaneRow laneInFold(LaneRow row, const QRect& rect, int y, std::int64_t timeMs, const TimelineScene& scene);

}  // namespace brokerscope
