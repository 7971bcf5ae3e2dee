#pragma once

#include "ui/pages/groups/timeline/lane_layout.h"
#include "ui/pages/groups/timeline/time_view.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_scene.h"
#include "ui/pages/groups/timeline/unread_lanes.h"

#include <optional>

namespace brokerscope {

class PointerWatch;

// One group's life on a time axis: its events, the partitions that were not read, and rows for state, members and
// partitions. Those of a large group are folded. Only what is in view is looked at. Beyond the gestures of a TimeView:
//
//   point   at a member: highlights its partitions
//   click   selects a row, a moment and the rebalance that led to it; a flag reports its event; a heading, or the name
//           of a fold or topic, opens and closes
//   keys    Up, Down, PgUp and PgDn choose a row, n and p (Shift+n) the next and previous rebalance, Enter opens the
//           evidence, Space opens and closes, c colours by owner
//
// It has frames of its own only during a rebalance or when it is zoomed in. GUI thread.
class TimelineView : public TimeView {
    Q_OBJECT

public:
    using Statuses = std::shared_ptr<const LaneStatuses>;  // of the same snapshot; null: no Now column

    explicit TimelineView(QWidget* parent = nullptr);

    // Null: nothing. Shows all of it, or follows where `isLive`.
    void setTimeline(const SharedTimeline& timeline, bool isLive, Statuses statuses = {});
    // The same group as it is now; time passed. What is still going ends at `endMs`.
    void refresh(const SharedTimeline& timeline, std::int64_t endMs, Statuses statuses = {});
    void setWords(TimelineWords words);
    // The group's events, newest first. Those with a caption get a flag. setTimeline() clears them.
    void setEvents(std::vector<InvestigationEvent> events);
    // The latest reading, which adds stuck and silent partitions to those not read. setTimeline() clears it.
    void setLag(const GroupLag& lag);
    // They get a row while there are any.
    void setBrokerEvents(std::vector<InvestigationEvent> events);
    const std::vector<InvestigationEvent>& brokerEvents() const { return m_brokerEvents; }

    const SharedTimeline& shown() const { return m_lanes.timeline(); }
    const std::vector<InvestigationEvent>& events() const { return m_events; }
    const GroupLag& lag() const { return m_unread.lag(); }
    const UnreadTrack& unread() const { return m_unread.track(); }  // a timeline is shown
    const FoldedRows* folded() const;                               // null: colour shows the owner
    const Statuses& statuses() const { return m_statuses; }
    const LaneLayout& rows() const { return m_layout; }
    const TimelineSelection& selection() const { return m_selection; }
    // Of the row that is chosen, at the moment that is chosen; nothing where there is none.
    std::optional<EventEvidence> evidence() const;
    // The selected rebalance, else the latest; null: there is none. Valid until the next refresh().
    const Rebalance* currentRebalance() const;
    // The selected moment, else the end of the selected rebalance.
    std::optional<std::int64_t> selectedMoment() const;

    void setPartitionsOpen(bool open);
    void setColourByOwner(bool isOn);  // a small group always is
    void setLegendVisible(bool isVisible);
    // 0: none. Comes into view.
    void selectRebalance(std::uint32_t number);
    // Shades that period, which may end at kStillGoing; (0, 0): none. Does not move the view, and emits nothing.
    void selectEvent(std::int64_t fromMs, std::int64_t toMs);
    void goToRebalance(int step);  // 1: the next one, -1: the one before
    void selectRow(LaneRow row);
    void selectMoment(std::int64_t timeMs, MemberIndex member);  // and the latest rebalance by then; member may be None
    QRect rowRect(LaneRow row) const;  // in the viewport; of a lane without a row, that of its fold or topic
    void paintPicture(QPainter& painter) override;

    QSize sizeHint() const override;  // as high as all rows are at their full size

Q_SIGNALS:
    void selectionChanged(const brokerscope::TimelineSelection& selection);
    void evidenceWanted();
    void eventClicked(const brokerscope::InvestigationEvent& event);  // its flag

protected:
    TimelineFrame frame() const override;
    std::int64_t dataBeginMs() const override;
    void layOutRows() override;
    void clickAt(QPoint point) override;
    QString toolTipAt(QPoint point) override;
    bool runKey(const QKeyEvent& event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    TimelineScene scene(const TimelineFrame& frame);
    const InvestigationEvent* eventAt(QPoint point) const;
    std::optional<int> rowNumberOf(LaneRow row) const;
    std::optional<TimelineHit> hitAt(QPoint point);
    void updateLayout(bool mayHoldFolds = false);
    void updateFolds(bool mayHold);
    int fitSections(int height);
    void orderPartitionRows();
    void updateSizes();
    void select(const TimelineSelection& selection);
    void choose(const TimelineHit& hit);
    void toggle(LaneRow heading);
    void moveRow(int rows);
    void ensureVisible(int row);
    void updateAccessibleText();

    PointerWatch* m_pointer;
    TimelineLanes m_lanes;
    mutable UnreadLanes m_unread;
    FoldedRows m_folds;
    LaneLayout m_layout;
    TimelineWords m_words;
    Statuses m_statuses;
    TimelineSelection m_selection;
    std::vector<InvestigationEvent> m_events;
    std::vector<InvestigationEvent> m_brokerEvents;
    TimePeriod m_selectedEvent;
    MemberIndex m_pointedMember = MemberIndex::None;
    int m_fullHeight = 0;
    bool m_isColouredByOwner = false;
    bool m_areFoldsHeld = false;  // while the pointer is on them, they get no new rows
    bool m_hasLegend = false;
    bool m_partitionsTouched = false;  // opened or closed by hand; then they are no band
};

}  // namespace brokerscope

Q_DECLARE_METATYPE(brokerscope::TimelineSelection)
