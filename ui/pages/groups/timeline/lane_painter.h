#pragma once

#include "ui/pages/groups/timeline/band_labels.h"
#include "ui/pages/groups/timeline/timeline_scene.h"

#include <vector>

namespace brokerscope {

struct PixelRun;

// Paints the rows of a scene, one after the other.
class LanePainter {
public:
    LanePainter(QPainter& painter, const TimelineScene& scene);

    // `number` of the layout; a row out of view costs nothing to leave out and is the caller's to leave out.
    void paintRow(int number);
    void finish() { m_band.paint(m_painter); }  // after the last row

private:
    struct OwnedBar {
        MemberIndex owner;
        QRect rect;
    };

    void paintName(LaneRow row, const QRect& rect);
    void paintHeading(LaneRow row, const QRect& rect);
    void paintStates(const QRect& rect);
    void paintMember(LaneRow row, const QRect& rect);
    bool isCalm(LaneRow row) const;
    void paintMemberRun(LaneRow row, const PixelRun& run, const QRect& bar);
    void paintEnds(LaneRow row, const QRect& rect);
    // The text stands between `x` and `roomTo`, on either side.
    void paintEnd(const QRect& rect, int x, const QString& text, const QColor& colour, int roomTo);
    void paintPartition(LaneRow row, const QRect& rect);
    // Strips at the bottom of a task's row, also for warm-ups. Returns their height.
    int paintStandbys(LaneRow row, const QRect& rect);
    void paintOwnerBorders(LaneRow row, const QRect& line);
    void paintOwnership(LaneRow row, const PixelRun& run, const QRect& bar);
    void paintSigns(LaneRow row, const QRect& rect);
    QRect paintSilent(const QRect& bar, MemberIndex member, const QColor& colour);  // returns the part before
    void paintSilenceLabels(LaneRow row, const QRect& rect);
    void paintLabel(const QRect& bar, const QStringList& texts, const QColor& ground);  // the first that fits
    QRect stretchOf(const LaneSpan& span, const QRect& line) const;
    // Pixels [left, right) of the widget as a bar of `height` in the middle of `row`.
    QRect barOf(const PixelRun& run, const QRect& row, int height) const;
    int rightEdge() const;  // of what there is to show, in the scale's pixels

    QPainter& m_painter;
    const TimelineScene& m_scene;
    std::vector<PixelRun> m_runs;
    BandLabels m_band;
    std::vector<OwnedBar> m_barsAbove;
    bool m_isInBand = false;  // the row that is being painted
};

}  // namespace brokerscope
