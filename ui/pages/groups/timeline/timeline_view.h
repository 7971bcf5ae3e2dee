#pragma once

#include "ui/pages/groups/timeline/lane_layout.h"
#include "ui/pages/groups/timeline/time_scale.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_scene.h"

#include <QAbstractScrollArea>

#include <optional>

namespace brokerscope {

// One group's life on a time axis: rows for state, members and partitions. Only what is in view is looked at.
//
//   mouse   wheel over the bars: zoom about the pointer; over the names, or with Alt: rows; with Shift: time.
//           Drag: pan. Click: select a row, a moment and the rebalance that led to it; a flag of several rebalances
//           zooms in on them; a heading opens and closes
//   keys    Left and Right pan, + and - zoom, Up, Down, PgUp and PgDn choose a row, Home and End its first and last
//           moment, n and p (Shift+n) the next and previous rebalance, l follows, a shows all, Enter opens the
//           evidence, Space opens a heading, r gives each member a row of its own
//
// GUI thread.
class TimelineView : public QAbstractScrollArea {
    Q_OBJECT

public:
    using Statuses = std::shared_ptr<const LaneStatuses>;  // of the same snapshot; null: no Now column

    explicit TimelineView(QWidget* parent = nullptr);

    // Null: nothing. Shows all of it, or follows where `isLive`.
    void setTimeline(const SharedTimeline& timeline, bool isLive, Statuses statuses = {});
    // The same group as it is now; time passed. What is still going ends at `nowMs`.
    void refresh(const SharedTimeline& timeline, std::int64_t nowMs, Statuses statuses = {});
    void setWords(TimelineWords words);
    // Of the labels; the system's at first.
    void setZone(const QTimeZone& zone);

    const SharedTimeline& shown() const { return m_lanes.timeline(); }
    const TimeScale& scale() const { return m_scale; }
    const Statuses& statuses() const { return m_statuses; }
    const LaneLayout& rows() const { return m_layout; }
    const TimelineSelection& selection() const { return m_selection; }
    // Of the row that is chosen, at the moment that is chosen; nothing where there is none.
    std::optional<EventEvidence> evidence() const;
    // The selected rebalance, else the latest; null: there is none. Valid until the next refresh().
    const Rebalance* currentRebalance() const;
    // The selected moment, else the end of the selected rebalance.
    std::optional<std::int64_t> selectedMoment() const;

    void setFollowing(bool following);
    void showSpan(std::int64_t ms);
    void showAll();
    void showRange(std::int64_t fromMs, std::int64_t toMs);
    void setPartitionsOpen(bool open);
    void setRowPerMember(bool isOn);
    bool hasRowPerMember() const { return m_hasRowPerMember; }
    void setLegendVisible(bool isVisible);
    // 0: none. Comes into view.
    void selectRebalance(std::uint32_t number);
    void goToRebalance(int step);  // 1: the next one, -1: the one before
    void selectRow(LaneRow row);
    void selectMoment(std::int64_t timeMs, MemberIndex member);  // and the latest rebalance by then; member may be None
    // Where the time area begins and ends in the widget.
    int timeLeft() const;
    int timeRight() const;
    // The rectangle of a row in the viewport, and the x of a moment.
    QRect rowRect(LaneRow row) const;
    int xOf(std::int64_t ms) const;
    // Paints what is in view, on a ground of the size of the viewport.
    void paintPicture(QPainter& painter);

    QSize sizeHint() const override;

Q_SIGNALS:
    void selectionChanged(const brokerscope::TimelineSelection& selection);
    void followingChanged(bool following);
    void evidenceWanted();
    // Another stretch of time is shown, or at another place.
    void rangeChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    TimelineFrame frame() const;
    TimelineScene scene(const TimelineFrame& frame);
    std::int64_t dataBeginMs() const;
    bool chooseFlag(QPoint point);
    void updateMembers();
    std::optional<TimelineHit> hitAt(QPoint point);
    void updateLayout();
    void followSelectedPartition(const TimelineSnapshot& before);
    void orderPartitionRows();
    void growSpan();
    void updateSizes();
    void scaleChanged();
    void select(const TimelineSelection& selection);
    void choose(const TimelineHit& hit);
    void toggle(LaneRow heading);
    void moveRow(int rows);
    void moveMoment(bool toEnd);
    void ensureVisible(int row);
    void showToolTip(QPoint point, QPoint globalPoint);
    void updateAccessibleText();
    bool runKey(const QKeyEvent& event);

    TimelineLanes m_lanes;
    LaneLayout m_layout;
    TimeScale m_scale;
    TimelineWords m_words;
    Statuses m_statuses;
    QTimeZone m_zone;
    TimelineSelection m_selection;
    std::int64_t m_nowMs = 0;
    double m_grownMsPerPixel = 0;  // as growSpan() left the scale; another one was chosen
    std::int64_t m_hoveredMs = -1;
    std::optional<QPoint> m_pressed;
    int m_draggedX = 0;
    bool m_isDragging = false;
    bool m_hasRowPerMember = false;
    bool m_hasLegend = false;
    bool m_saidFollowing = false;      // what followingChanged() said last
    bool m_partitionsTouched = false;  // opened or closed by hand; then they are no band
};

}  // namespace brokerscope

Q_DECLARE_METATYPE(brokerscope::TimelineSelection)
