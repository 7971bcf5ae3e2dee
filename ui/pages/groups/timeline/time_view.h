#pragma once

#include "ui/pages/groups/timeline/timeline_frame.h"

#include <QAbstractScrollArea>
#include <QTimeZone>

#include <optional>

namespace brokerscope {

// Rows on a time axis: the scale, and the gestures that move it.
//
//   mouse   wheel over the bars: zoom about the pointer; over the names, or with Alt: rows; with Shift: time. Drag: pan
//   keys    Left and Right pan, + and - zoom, Home and End go to the first and last moment, l follows, a shows all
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
    std::int64_t hoveredMs() const { return m_hoveredMs; }  // -1: none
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

    TimeScale m_scale;
    QTimeZone m_zone;
    std::int64_t m_nowMs = 0;
    double m_grownMsPerPixel = 0;  // as growSpan() left the scale; another one was chosen
    std::int64_t m_hoveredMs = -1;
    std::optional<QPoint> m_pressed;
    int m_draggedX = 0;
    bool m_isDragging = false;
    bool m_wasFollowing = false;  // at the last followingChanged()
};

}  // namespace brokerscope
