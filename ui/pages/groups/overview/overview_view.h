#pragma once

#include "core/groups/lag/group_activity.h"
#include "core/investigation/cluster_source.h"
#include "core/investigation/group_assessment.h"
#include "core/text/groups/event_sentences.h"
#include "ui/pages/groups/timeline/time_view.h"
#include "ui/pages/groups/timeline/unread_track.h"
#include "ui/widgets/behaviour/name_elider.h"

#include <set>

namespace brokerscope {

class PointerWatch;
class TimeAxis;

// The brokers and any number of groups on one time axis, a lane each. Only the lanes in view are looked at. Beyond the
// gestures of a TimeView, a click or Enter opens a group, and Up, Down, PgUp and PgDn choose one. GUI thread.
class OverviewView : public TimeView {
    Q_OBJECT

public:
    struct Lane {
        GroupHealth health;
        SharedTimeline timeline = {};  // null: nothing is known
        GroupLag lag = {};
        bool isStarred = false;
        // From when it is first in view.
        std::optional<std::vector<ActivitySpan>> spans = {};
        std::optional<UnreadTrack> unread = {};
        std::vector<std::int64_t> resetsMs = {};
    };
    struct Content {
        std::vector<Lane> lanes = {};                       // in their order
        std::vector<InvestigationEvent> brokerEvents = {};  // newest first
        std::vector<LaneSpan> brokersKnown = {};            // when a missing broker would have been noticed
        std::int64_t beginMs = 0;
        bool isLive = false;
        bool isPaused = false;
        PastRecordsStatus history = {};
    };

    explicit OverviewView(QWidget* parent = nullptr);

    // `isNewSource` also resets the scale. Otherwise the lanes keep their order while the pointer is on them.
    void setContent(Content content, std::int64_t endMs, bool isNewSource);
    using TimeView::advanceTo;

    const Content& content() const { return m_content; }
    std::set<std::string> visibleGroups() const;
    QRect laneRect(int lane) const;       // in the viewport, over its whole width
    QRect historyButton(int lane) const;  // likewise; empty: the lane has none
    void paintPicture(QPainter& painter) override;

Q_SIGNALS:
    // `timeMs` below 0: the present.
    void groupOpened(const QString& group, qint64 timeMs);
    void allHistoryWanted();

protected:
    TimelineFrame frame() const override;
    std::int64_t dataBeginMs() const override { return m_content.beginMs; }
    void layOutRows() override;
    void clickAt(QPoint point) override;
    QString toolTipAt(QPoint point) override;
    bool runKey(const QKeyEvent& event) override;

private:
    std::pair<int, int> lanesInView() const;  // [first, end)
    int laneAt(QPoint point) const;           // -1: none
    const std::vector<ActivitySpan>& spansOf(int lane);
    std::optional<ActivitySpan> spanAt(int lane, int x);
    void moveCurrent(int lanes);
    QString historyNote(int lane) const;  // empty: its past is read
    QString historyButtonText() const;    // empty: there is nothing to ask for
    QRect historyNoteRect(int lane) const;
    void paintHistoryNote(const TimeAxis& axis, int lane) const;
    void paintLane(const TimeAxis& axis, int lane);
    void paintHead(const TimeAxis& axis) const;

    PointerWatch* m_pointer;
    Content m_content;
    QStringList m_names;
    NameElider m_elider;
    int m_current = -1;  // the lane that the keyboard is on
};

}  // namespace brokerscope
