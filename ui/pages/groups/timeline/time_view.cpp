#include "ui/pages/groups/timeline/time_view.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/groups/timeline/time_axis.h"
#include "ui/parts/group_words.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <QInputDialog>
#include <algorithm>
#include <cmath>
#include <utility>

namespace brokerscope {
namespace {

// A live view shows all that there is, within these, until somebody chooses another span.
constexpr std::int64_t kFirstSpanMs = 60'000;
constexpr std::int64_t kGrownSpanMs = 66 * kFirstSpanMs;
constexpr double kRoomAround = 0.04;  // of the time that is shown whole, on both sides
constexpr int kNarrowGutter = 150;
constexpr int kWideGutter = 210;
constexpr int kNowWidth = 222;

constexpr double kNotch = 120;  // of a wheel, in eighths of a degree
constexpr double kZoomPerNotch = 1.25;
constexpr double kPanShare = 0.1;    // of the width, by key
constexpr double kPanPerNotch = 80;  // pixels
constexpr double kMinPanPixels = 0.01;
constexpr int kRowsPerNotch = 3;
constexpr int kDragBegins = 4;  // pixels

}  // namespace

TimeView::TimeView(QWidget* parent) : QAbstractScrollArea(parent), m_zone(QTimeZone::systemTimeZone()) {
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
}

void TimeView::setZone(const QTimeZone& zone) {
    m_zone = zone;
    viewport()->update();
}

TimelineFrame TimeView::basicFrame(bool hasNowColumn) const {
    TimelineFrame basic;
    basic.size = viewport()->size();
    basic.gutter = std::clamp(basic.size.width() / 6, kNarrowGutter, kWideGutter);
    basic.line = rowHeight() - 1;
    basic.nowWidth = hasNowColumn ? std::min(scaledToFont(kNowWidth), basic.size.width() / 3) : 0;
    basic.scroll = verticalScrollBar()->value();
    return basic;
}

void TimeView::restart(std::int64_t endMs, bool isLive) {
    if (m_scale.width() > 1) {
        m_scale.setWidth(frame().timeWidth());  // the Now column may have come or gone
    }
    m_nowMs = endMs;
    m_isLive = isLive;
    m_selected.reset();
    m_pending.reset();
    if (isLive) {
        m_scale.setFollowing(true, m_nowMs);
        growSpan();
        scaleChanged();
    } else {
        showAll();
    }
}

void TimeView::advanceTo(std::int64_t endMs) {
    m_nowMs = endMs;
    const bool wasFitted = m_fitted == m_scale;
    m_scale.advance(m_nowMs);
    if (wasFitted) {
        m_fitted = m_scale;
    }
    if (m_scale.isFollowing()) {
        if (m_scale.msPerPixel() == m_grownMsPerPixel) {
            growSpan();
        }
        Q_EMIT rangeChanged();
    }
    viewport()->update();
}

void TimeView::scaleChanged() {
    layOutRows();
    viewport()->update();
    Q_EMIT rangeChanged();
    if (m_scale.isFollowing() != std::exchange(m_wasFollowing, m_scale.isFollowing())) {
        Q_EMIT followingChanged(m_wasFollowing);
    }
    if (m_selected != std::exchange(m_reported, m_selected)) {
        Q_EMIT selectedPeriodChanged();
    }
}

void TimeView::setFollowing(bool following) {
    if (following) {
        m_selected.reset();  // it would hide the new events
    }
    m_scale.setFollowing(following, m_nowMs);
    scaleChanged();
}

void TimeView::growSpan() {
    const std::int64_t seenMs = m_nowMs - dataBeginMs();
    // By whole minutes, so that what is shown stands still between.
    const std::int64_t minutes = (seenMs + (seenMs / 10)) / kFirstSpanMs;
    m_scale.setSpan(std::clamp((minutes + 1) * kFirstSpanMs, kFirstSpanMs, kGrownSpanMs));
    m_grownMsPerPixel = m_scale.msPerPixel();
}

std::int64_t TimeView::spanMs() const {
    return static_cast<std::int64_t>(m_scale.width() * m_scale.msPerPixel());
}

void TimeView::showSpan(std::int64_t ms) {
    m_grownMsPerPixel = 0;
    m_scale.setSpan(ms);
    scaleChanged();
}

void TimeView::showRange(std::int64_t fromMs, std::int64_t toMs) {
    if (fromMs >= 0 && fromMs < toMs) {
        m_scale.show(fromMs, toMs);
        scaleChanged();
    }
}

void TimeView::showAll() {
    const std::int64_t first = dataBeginMs();
    const auto room = static_cast<std::int64_t>(static_cast<double>(m_nowMs - first) * kRoomAround);
    m_scale.show(first - room, m_nowMs + room);
    m_fitted = m_isLive ? std::nullopt : std::optional(m_scale);
    scaleChanged();
}

void TimeView::zoomToSelection() {
    if (m_selected) {
        const auto room =
            static_cast<std::int64_t>(static_cast<double>(m_selected->toMs - m_selected->fromMs) * kRoomAround);
        showRange(m_selected->fromMs - room, m_selected->toMs + room);
    }
}

void TimeView::askForTime() {
    const QString prompt = tr("Time, such as 14:05:30, 2027-01-04 14:05 or milliseconds since 1970:");
    QString text;
    for (QString problem = prompt; !problem.isEmpty();) {
        bool isAccepted = false;
        text = QInputDialog::getText(this, tr("Go to time"), problem, QLineEdit::Normal, text, &isAccepted);
        problem = isAccepted ? goToTime(text) : QString();
        if (!problem.isEmpty()) {
            problem += u'\n' + prompt;
        }
    }
}

QString TimeView::goToTime(const QString& text) {
    const std::optional<std::int64_t> timeMs = parseMoment(text, m_nowMs, m_zone);
    if (!timeMs) {
        return tr("That is not a time.");
    }
    if (*timeMs < dataBeginMs() - kFirstSpanMs || *timeMs > m_nowMs) {
        return tr("The timeline covers only %1 to %2.")
            .arg(momentText(dataBeginMs(), m_zone), momentText(m_nowMs, m_zone));
    }
    const std::int64_t halfMs = std::min(spanMs() / 2, kFirstSpanMs);
    m_selected = {.fromMs = *timeMs, .toMs = *timeMs};
    showRange(*timeMs - halfMs, *timeMs + halfMs);
    return {};
}

ChosenRange TimeView::chosenRange() const {
    const bool isFitted = m_scale.isFollowing() ? m_scale.msPerPixel() == m_grownMsPerPixel : m_fitted == m_scale;
    ChosenRange range{.isFollowing = m_scale.isFollowing(), .selected = m_selected};
    if (!isFitted && m_scale.width() > 1) {
        range.shown = {.fromMs = m_scale.fromMs(), .toMs = m_scale.fromMs() + spanMs()};
    }
    return m_pending.value_or(range);
}

void TimeView::setChosenRange(const ChosenRange& range) {
    m_selected = range.selected;
    if (m_scale.width() <= 1) {
        m_pending = range;
    } else if (range.shown && range.isFollowing) {
        m_scale.setFollowing(true, m_nowMs);
        showSpan(range.shown->toMs - range.shown->fromMs);
    } else if (range.shown && (m_isLive || (range.shown->toMs >= dataBeginMs() && range.shown->fromMs <= m_nowMs))) {
        showRange(range.shown->fromMs, range.shown->toMs);
    } else {
        restart(m_nowMs, m_isLive);
        m_selected = range.selected;
        scaleChanged();
    }
}

TimePeriod TimeView::period() const {
    if (m_selected && m_selected->fromMs < m_selected->toMs) {
        return *m_selected;
    }
    if (m_scale.width() <= 1 || m_fitted == m_scale) {
        return {.fromMs = INT64_MIN, .toMs = INT64_MAX};
    }
    return {.fromMs = m_scale.fromMs(), .toMs = m_scale.isFollowing() ? INT64_MAX : m_scale.toMs()};
}

void TimeView::pan(double pixels) {
    const double maxPixels = m_scale.xOf(m_nowMs) + TimeScale::kFollowRoom - m_scale.width();
    const double minPixels = m_scale.xOf(dataBeginMs()) - TimeScale::kFollowRoom;
    pixels = std::clamp(pixels, std::min(0.0, minPixels), std::max(0.0, maxPixels));
    if (std::abs(pixels) >= kMinPanPixels) {
        m_scale.pan(pixels);
    }
}

void TimeView::hover(std::int64_t timeMs) {
    if (std::exchange(m_hoveredMs, timeMs) != timeMs) {
        viewport()->update();
        Q_EMIT pointerMoved(timeMs);
    }
}

std::int64_t TimeView::timeInDataAt(int x) const {
    return std::min(m_scale.msAt(std::clamp(x - frame().gutter, 0, m_scale.width())), m_nowMs);
}

void TimeView::paintMarkers(const TimeAxis& axis) const {
    const Palette& colours = axis.palette();
    if (m_selected) {
        const auto [fromMs, toMs] = *m_selected;
        QString text = axis.timeText(fromMs);
        if (toMs > fromMs) {
            text = tr("%1 (%2 to %3)").arg(spanText(toMs - fromMs), text, axis.timeText(toMs));
        }
        axis.paintPeriod(fromMs, toMs);
        axis.paintRulerLabel(fromMs, toMs, text, colours.accent, colours.onAccent);
    }
    if (m_hoveredMs >= 0 && !m_isDragging) {
        axis.paintMoment(m_hoveredMs, colours.muted);
        axis.paintRulerLabel(m_hoveredMs, m_hoveredMs, axis.timeText(m_hoveredMs), colours.text, colours.surface);
    }
}

void TimeView::reveal(std::int64_t fromMs, std::int64_t toMs) {
    if (!m_scale.shows(fromMs) || !m_scale.shows(toMs)) {
        const std::int64_t room = std::max(spanMs(), 2 * (toMs - fromMs)) - (toMs - fromMs);
        m_scale.show(fromMs - (room / 2), toMs + (room / 2));
    }
    scaleChanged();
}

int TimeView::timeLeft() const {
    return viewport()->x() + frame().gutter;
}

int TimeView::timeRight() const {
    return timeLeft() + frame().timeWidth();
}

int TimeView::xOf(std::int64_t ms) const {
    return frame().gutter + m_scale.pixelOf(ms);
}

void TimeView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(viewport());
    paintPicture(painter);
}

void TimeView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    // What is shown stays shown: the span fills the new width.
    const std::int64_t span = spanMs();
    const std::int64_t from = m_scale.fromMs();
    const bool isFirst = m_scale.width() <= 1;
    const bool wasFitted = m_fitted == m_scale;
    m_scale.setWidth(frame().timeWidth());
    if (m_scale.isFollowing() && (isFirst || m_scale.msPerPixel() == m_grownMsPerPixel)) {
        growSpan();
    } else if (m_scale.isFollowing()) {
        m_scale.setSpan(span);
    } else if (isFirst || wasFitted) {
        showAll();
    } else {
        m_scale.show(from, from + span);
    }
    if (const auto pending = std::exchange(m_pending, std::nullopt)) {
        setChosenRange(*pending);
    }
    layOutRows();
    Q_EMIT rangeChanged();
}

void TimeView::changeEvent(QEvent* event) {
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange) {
        layOutRows();
    }
}

bool TimeView::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::Leave) {
        hover(-1);
    } else if (const auto* help = event->type() == QEvent::ToolTip ? dynamic_cast<QHelpEvent*>(event) : nullptr) {
        QToolTip::showText(help->globalPos(), visibleText(toolTipAt(help->pos()), true), viewport());
        return true;
    }
    return QAbstractScrollArea::viewportEvent(event);
}

void TimeView::wheelEvent(QWheelEvent* event) {
    const QPoint delta = event->angleDelta();
    const bool sideways = std::abs(delta.x()) > std::abs(delta.y());
    const bool overNames = event->position().x() < frame().gutter || event->position().x() > timeRight();
    if (sideways || event->modifiers().testFlag(Qt::ShiftModifier)) {
        pan(-(sideways ? delta.x() : delta.y()) / kNotch * kPanPerNotch);
    } else if (overNames || event->modifiers().testFlag(Qt::AltModifier)) {
        QScrollBar& bar = *verticalScrollBar();
        bar.setValue(bar.value() -
                     static_cast<int>((delta.y() + delta.x()) / kNotch * kRowsPerNotch * bar.singleStep()));
    } else {
        // At the present moment the view goes on following; anywhere else what is under the pointer stays.
        if (event->position().x() < xOf(m_nowMs) - TimeScale::kFollowRoom) {
            m_scale.setFollowing(false, m_nowMs);
        }
        m_scale.zoom(std::pow(kZoomPerNotch, delta.y() / kNotch), event->position().x() - frame().gutter);
    }
    event->accept();
    scaleChanged();
}

void TimeView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) {
        event->ignore();
        return;
    }
    m_pressed = event->pos();
    m_pressedMs = timeInDataAt(event->pos().x());
    m_draggedX = event->pos().x();
    m_isDragging = false;
}

void TimeView::mouseMoveEvent(QMouseEvent* event) {
    const QPoint point = event->pos();
    if (!m_pressed || !event->buttons().testFlag(Qt::LeftButton)) {
        const int x = point.x() - frame().gutter;
        hover(x >= 0 && x < m_scale.width() ? m_scale.msAt(x) : -1);
        viewport()->setCursor(frame().ruler().contains(point) ? Qt::IBeamCursor : Qt::ArrowCursor);
        return;
    }
    if (!m_isDragging && std::abs(point.x() - m_pressed->x()) < kDragBegins) {
        return;
    }
    m_isDragging = true;
    if (frame().ruler().contains(*m_pressed)) {
        const std::int64_t timeMs = timeInDataAt(point.x());
        m_selected = {.fromMs = std::min(m_pressedMs, timeMs), .toMs = std::max(m_pressedMs, timeMs)};
    } else {
        viewport()->setCursor(Qt::ClosedHandCursor);
        pan(std::exchange(m_draggedX, point.x()) - point.x());
    }
    scaleChanged();
}

void TimeView::mouseReleaseEvent(QMouseEvent* event) {
    if (!m_pressed || event->button() != Qt::LeftButton) {
        return;
    }
    m_pressed.reset();
    viewport()->unsetCursor();
    if (std::exchange(m_isDragging, false)) {
        hover(-1);
    } else if (m_selected && frame().ruler().contains(event->pos())) {
        m_selected.reset();
        scaleChanged();
    } else {
        clickAt(event->pos());
    }
}

bool TimeView::runKey(const QKeyEvent& event) {
    const double middle = m_scale.width() / 2.0;
    switch (event.key()) {
        case Qt::Key_Left:
            pan(-m_scale.width() * kPanShare);
            return true;
        case Qt::Key_Right:
            pan(m_scale.width() * kPanShare);
            return true;
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            m_scale.zoom(kZoomPerNotch, middle);
            return true;
        case Qt::Key_Minus:
            m_scale.zoom(1 / kZoomPerNotch, middle);
            return true;
        case Qt::Key_Home:
            m_scale.show(dataBeginMs(), dataBeginMs() + spanMs());
            return true;
        case Qt::Key_End:
            m_scale.show(m_nowMs - spanMs(), m_nowMs);
            return true;
        case Qt::Key_L:
            m_scale.setFollowing(!m_scale.isFollowing(), m_nowMs);
            return true;
        case Qt::Key_Z:
            zoomToSelection();
            return true;
        case Qt::Key_G:
            askForTime();
            return true;
        case Qt::Key_Escape:
            return std::exchange(m_selected, std::nullopt).has_value();
        case Qt::Key_A:
        case Qt::Key_0:
            showAll();
            return true;
        default:
            return false;
    }
}

void TimeView::keyPressEvent(QKeyEvent* event) {
    const bool isCommand = event->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    if (isCommand || !runKey(*event)) {
        QAbstractScrollArea::keyPressEvent(event);
        return;
    }
    scaleChanged();
}

void TimeView::focusInEvent(QFocusEvent* event) {
    QAbstractScrollArea::focusInEvent(event);
    viewport()->update();
}

void TimeView::focusOutEvent(QFocusEvent* event) {
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

}  // namespace brokerscope
