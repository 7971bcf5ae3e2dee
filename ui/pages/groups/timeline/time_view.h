#pragma once

#include "ui/pages/groups/timeline/timeline_frame.h"

#include <QAbstractScrollArea>
#include <QTimeZone>

#include <optional>

namespace brokerscope {

class TimeAxis;

// [fromMs, toMs] in ms since 1970.
struct TimePeriod {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;

    bool operator==(const TimePeriod&) const = default;
};

// What the user has chosen of the time axis, to be shown by another view or for other data.
struct ChosenRange {
    std::optional<TimePeriod> shown = {};  // nothing: the view fits its data
    bool isFollowing = false;
    std::optional<TimePeriod> selected = {};
};

// Rows on a time axis: the scale, and the gestures that move it.
//
//   mouse   wheel over the bars: zoom about the pointer; over the names, or with Alt: rows; with Shift: time. Drag:
//   pan,
//           up to the ends of the data; on the ruler: select and measure a period
//   keys    Left and Right pan, + and - zoom, Home and End go to the first and last moment, l follows, a shows all, z
//           zooms to the selected period, Escape clears it, g asks for a time
//
// GUI thread.
class TimeView : public QAbstractScrollArea {
    Q_OBJECT

public:
    const TimeScale& scale() const { return m_scale; }
    // Of the labels; the system's at first.
    void setZone(const QTimeZone& zone);

    void setFollowing(bool following);
    void showSpan(std::int64_t ms);
    void showAll();
    void showRange(std::int64_t fromMs, std::int64_t toMs);
    void zoomToSelection();
    void askForTime();
    // See parseMoment(). Returns why it cannot be shown; empty: it is marked, and in view.
    QString goToTime(const QString& text);

    ChosenRange chosenRange() const;
    void setChosenRange(const ChosenRange& range);  // one that has none of the data is ignored
    const std::optional<TimePeriod>& selectedPeriod() const { return m_selected; }
    TimePeriod period() const;  // the selected one, else what is in view
    // Where the time area begins and ends in the widget.
    int timeLeft() const;
    int timeRight() const;
    int xOf(std::int64_t ms) const;  // in the viewport
    // Paints what is in view, on a ground of the size of the viewport.
    virtual void paintPicture(QPainter& painter) = 0;

Q_SIGNALS:
    void followingChanged(bool following);
    // Another stretch of time is shown, or at another place.
    void rangeChanged();
    void selectedPeriodChanged();      // see selectedPeriod()
    void pointerMoved(qint64 timeMs);  // -1: it is not over the time axis

protected:
    explicit TimeView(QWidget* parent);

    virtual TimelineFrame frame() const = 0;
    virtual std::int64_t dataBeginMs() const = 0;
    virtual void layOutRows() = 0;  // the scale, the size or the font has changed
    virtual void clickAt(QPoint point) = 0;
    virtual QString toolTipAt(QPoint point) = 0;
    // False: it has no meaning.
    virtual bool runKey(const QKeyEvent& event);

    // With the size, the gutter and the scroll position.
    TimelineFrame basicFrame(bool hasNowColumn) const;
    const QTimeZone& zone() const { return m_zone; }
    std::int64_t nowMs() const { return m_nowMs; }
    // Last of all: the selected period, and the time at the pointer.
    void paintMarkers(const TimeAxis& axis) const;
    // For new data, which ends at `endMs`. A live view follows, and another shows all of it.
    void restart(std::int64_t endMs, bool isLive);
    void advanceTo(std::int64_t endMs);
    void reveal(std::int64_t fromMs, std::int64_t toMs);  // at the present zoom, if that fits
    void scaleChanged();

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
    void growSpan();
    std::int64_t spanMs() const;
    void pan(double pixels);
    void hover(std::int64_t timeMs);
    std::int64_t timeInDataAt(int x) const;

    TimeScale m_scale;
    QTimeZone m_zone;
    std::int64_t m_nowMs = 0;
    double m_grownMsPerPixel = 0;  // as growSpan() left the scale; another one was chosen
    std::int64_t m_hoveredMs = -1;
    std::optional<TimePeriod> m_selected;  // of no length: a moment that was entered
    std::optional<TimePeriod> m_reported;  // at the last selectedPeriodChanged()
    std::optional<TimeScale> m_fitted;     // as showAll() left it for data that has ended
    std::optional<ChosenRange> m_pending;  // until the view has a size
    bool m_isLive = false;
    std::optional<QPoint> m_pressed;
    std::int64_t m_pressedMs = 0;
    int m_draggedX = 0;
    bool m_isDragging = false;
    bool m_wasFollowing = false;  // at the last followingChanged()
};

}  // namespace brokerscope
