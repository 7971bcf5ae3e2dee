#pragma once

#include "ui/pages/groups/drawing/time_scale.h"
#include "ui/pages/groups/timeline/lane_layout.h"

#include <QPoint>
#include <QRect>
#include <QSize>

#include <cstdint>
#include <optional>

namespace brokerscope {

class TimelineLanes;

// Where the parts of a timeline are in its widget, in device-independent pixels:
//
//   day      | ruler                                    | Now
//            | events of brokers, if there are any      |
//            | flags of events                          |
//            | how many partitions were not read        |
//            | the state, a row that does not scroll    |
//   names of | bars of the other rows, from `scroll` on | how each row is
//   rows     |                                          | at present
//   legend
struct TimelineFrame {
    static constexpr int RightRoom = 4;
    static constexpr int NowInset = 8;

    QSize size;
    int gutter = 150;
    int scroll = 0;  // of the rows below the first
    int line = 26;   // height of the ruler, the flags and the legend
    int nowWidth = 0;
    bool hasLegend = false;
    bool hasBrokers = false;
    bool hasFlags = true;
    int unreadHeight = 0;

    int rowsTop() const { return line + brokers().height() + flags().height() + unreadHeight; }
    QRect ruler() const { return {gutter, 0, timeWidth(), line}; }
    QRect brokers() const { return {gutter, line, timeWidth(), hasBrokers ? line : 0}; }
    QRect flags() const { return {gutter, line + brokers().height(), timeWidth(), hasFlags ? line : 0}; }
    QRect unread() const { return {gutter, rowsTop() - unreadHeight, timeWidth(), unreadHeight}; }
    QRect rows() const {
        return {0, rowsTop(), size.width(), std::max(0, size.height() - rowsTop() - (hasLegend ? line : 0))};
    }
    QRect legend() const { return {0, rowsTop() + rows().height(), size.width(), line}; }
    QRect timeArea() const { return {gutter, rowsTop(), timeWidth(), rows().height()}; }
    int timeWidth() const { return std::max(1, size.width() - gutter - RightRoom - nowWidth); }
    QRect nowColumn() const { return {size.width() - nowWidth, 0, nowWidth, rows().bottom() + 1}; }
    QRect nowCell(const QRect& row) const {
        return {size.width() - nowWidth + NowInset, row.top(), nowWidth - (2 * NowInset), row.height()};
    }
    // A whole row, gutter included.
    QRect rowRect(const LaneLayout& layout, int number) const {
        return {0, rowsTop() + layout.top(number) - (number == 0 ? 0 : scroll), size.width(), layout.height(number)};
    }
};

// What lies under a point.
struct TimelineHit {
    enum class Part : std::uint8_t { Ruler, Unread, Names, Bars };

    Part part = Part::Bars;
    std::optional<LaneRow> row;
    std::int64_t timeMs = 0;  // over the names: that of the left edge
    int interval = -1;        // position in the row's intervals; of several in one pixel an urgent one, else the first
    int intervals = 0;        // how many that pixel stands for
    int sign = -1;            // position among the row's signs, errors before others
    bool isError = false;     // it is an error sign
    int rebalance = -1;       // position in rebalances(), over ruler and bars

    bool operator==(const TimelineHit&) const = default;
};

// Nothing outside of the widget and on the legend. The flags count as the ruler, the Now column as the names.
std::optional<TimelineHit> hitTest(QPoint point, const TimelineFrame& frame, const LaneLayout& layout,
                                   const TimeScale& scale, TimelineLanes& lanes);
// Makes it a hit on that lane, at the pixel `x` of the scale.
void hitLane(TimelineHit& hit, LaneRow row, int x, const TimeScale& scale, TimelineLanes& lanes);

}  // namespace brokerscope
