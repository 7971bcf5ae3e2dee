#include "ui/charts/line_chart.h"

#include "ui/charts/plot_library.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

#include <QEvent>
#include <QPainter>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

namespace brokerscope {
namespace {

constexpr int kChartHeight = 38;
constexpr int kRoomAbove = 6;
constexpr int kRoomBelow = 4;
constexpr int kTitleLeft = 12;
constexpr double kHeadroom = 1.1;
constexpr double kFootroom = 0.04;  // a line at zero is seen, and is no gap
constexpr double kSecond = 1000;    // QCustomPlot counts time in seconds
constexpr qreal kFillStrength = 0.16;

QString shownNumber(double value) {
    QString digits = QString::number(static_cast<std::int64_t>(value));
    for (qsizetype at = digits.size() - 3; at > 0; at -= 3) {
        digits.insert(at, QChar(0x202f));
    }
    return digits;
}

// Includes the points outside the view whose line reaches into it.
double maxValueIn(const QCPGraph& graph, const QCPRange& view) {
    const QCPGraphDataContainer& points = *graph.data();
    if (points.isEmpty() || points.at(0)->key > view.upper || points.at(points.size() - 1)->key < view.lower) {
        return 0;
    }
    const bool slopesToNextPoint = graph.lineStyle() == QCPGraph::lsLine;
    // fmax skips the NaN of an unknown value.
    return std::accumulate(points.findBegin(view.lower), points.findEnd(view.upper, slopesToNextPoint), 0.0,
                           [](double max, const QCPGraphData& point) { return std::fmax(max, point.value); });
}

}  // namespace

LineChart::LineChart(const QString& title, QWidget* parent)
    : QWidget(parent)
    , m_title(title)
    , m_plot(new QCustomPlot(this))
    , m_graph(m_plot->addGraph())
    , m_inferred(m_plot->addGraph())
    , m_pointer(new QCPItemStraightLine(m_plot)) {
    m_pointer->setVisible(false);
    m_pointer->setAntialiased(false);
    setMouseTracking(true);
    setAccessibleName(title);
    m_plot->setFocusPolicy(Qt::NoFocus);
    m_plot->setMinimumSize(1, 1);  // it cannot paint on nothing, and paints when it is resized
    m_plot->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_plot->xAxis->setVisible(false);
    m_plot->yAxis->setVisible(false);
    m_plot->axisRect()->setAutoMargins(QCP::msNone);
    m_plot->setNoAntialiasingOnDrag(true);
    m_plot->setPlottingHint(QCP::phImmediateRefresh, false);  // it would paint the whole window a second time
    m_graph->setLineStyle(QCPGraph::lsStepLeft);
    m_graph->setAntialiased(false);
    m_graph->setAntialiasedFill(false);
    m_plot->axisRect()->setMargins(QMargins(0, kRoomAbove, 0, kRoomBelow));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(1, 1, 1, 1);
    column->addWidget(m_plot);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    updateColours();
}

void LineChart::clear() {
    m_graph->data()->clear();
    m_inferred->data()->clear();
    m_lowerBounds.clear();
    setToolTip({});
    m_latest.clear();
    updateRange();
}

void LineChart::append(std::int64_t timeMs, std::int64_t value) {
    const double known = value < 0 ? std::numeric_limits<double>::quiet_NaN() : static_cast<double>(value);
    m_graph->addData(static_cast<double>(timeMs) / kSecond, known);
    QCPGraphDataContainer& points = *m_graph->data();
    if (points.size() > kMostPoints) {
        points.removeBefore(points.at(points.size() - kMostPoints)->key);
        m_lowerBounds.erase(m_lowerBounds.begin(), m_lowerBounds.lower_bound(points.at(0)->key));
    }
    m_latest = value < 0 ? QString() : shownNumber(known);
    setAccessibleDescription(m_latest);
    // Many come at once, and the range looks at all in view.
    if (!m_isStale) {
        m_isStale = true;
        QTimer::singleShot(0, this, [this] { updateRange(); });
    }
}

void LineChart::appendInferred(std::int64_t timeMs, std::int64_t value) {
    m_inferred->addData(static_cast<double>(timeMs) / kSecond, static_cast<double>(value));
    setToolTip(tr("A dashed part is inferred, and nothing was read in a blank one."));
    updateRange();
}

void LineChart::markLowerBound(std::int64_t timeMs) {
    const double key = static_cast<double>(timeMs) / kSecond;
    m_lowerBounds.insert(key);
    const QCPGraphDataContainer& points = *m_graph->data();
    if (!points.isEmpty() && points.at(points.size() - 1)->key == key) {
        m_latest = tr("≥ %1").arg(shownNumber(points.at(points.size() - 1)->value));
        setAccessibleDescription(m_latest);
    }
}

void LineChart::setTrend(const QString& trend) {
    m_trend = trend;
    update();
}

void LineChart::showValueAt(qint64 timeMs) {
    m_pointedMs = timeMs;
    m_pointer->setVisible(timeMs >= 0);
    m_pointer->point1->setCoords(static_cast<double>(timeMs) / kSecond, 0);
    m_pointer->point2->setCoords(static_cast<double>(timeMs) / kSecond, 1);
    replotShown();
    update();
}

QString LineChart::valueText() const {
    if (m_pointedMs < 0) {
        return m_latest.isEmpty() ? tr("unknown") : m_latest;
    }
    const double key = static_cast<double>(m_pointedMs) / kSecond;
    for (const QCPGraph* graph : {m_graph, m_inferred}) {
        const auto later = graph->data()->findEnd(key, false);
        if (later == graph->data()->constBegin()) {
            continue;
        }
        if (const double value = std::prev(later)->value; !std::isnan(value)) {
            const bool isLowerBound = m_lowerBounds.contains(std::prev(later)->key);
            return (graph == m_graph ? tr("%1 at the pointer") : tr("about %1 at the pointer"))
                .arg(isLowerBound ? tr("≥ %1").arg(shownNumber(value)) : shownNumber(value));
        }
        break;
    }
    return tr("unknown at the pointer");
}

void LineChart::mouseMoveEvent(QMouseEvent* event) {
    const QPoint point = m_plot->mapFromParent(event->pos());
    const bool isOnPlot = point.x() >= 0 && point.x() < m_plot->width();
    showValueAt(isOnPlot ? static_cast<qint64>(m_plot->xAxis->pixelToCoord(point.x()) * kSecond) : -1);
}

void LineChart::leaveEvent(QEvent* /*event*/) {
    showValueAt(-1);
}

void LineChart::showTime(std::int64_t fromMs, std::int64_t toMs, int left, int right) {
    if (left != m_left || right != m_right) {
        m_left = left;
        m_right = right;
        layout()->setContentsMargins(left, 1, right, 1);
    }
    m_plot->xAxis->setRange(static_cast<double>(fromMs) / kSecond, static_cast<double>(toMs) / kSecond);
    updateRange();
}

void LineChart::updateRange() {
    m_isStale = false;
    const double highest = top();
    m_plot->yAxis->setRange(-highest * kFootroom, highest * kHeadroom);
    m_scale = tr("0 to %1").arg(shownNumber(highest));
    replotShown();
    update();
}

int LineChart::pointCount() const {
    return m_graph->dataCount();
}

double LineChart::top() const {
    const QCPRange view = m_plot->xAxis->range();
    return std::max({1.0, maxValueIn(*m_graph, view), maxValueIn(*m_inferred, view)});
}

void LineChart::updateColours() {
    const Palette& colours = Palette::of(palette());
    m_plot->setBackground(QBrush(colours.surface));
    m_graph->setPen(QPen(colours.accent, 1));
    m_graph->setBrush(QBrush(colours.blend(colours.accent, kFillStrength)));
    m_inferred->setPen(QPen(colours.accent, 1, Qt::DashLine));
    m_inferred->setBrush(QBrush(colours.blend(colours.accent, kFillStrength / 2)));
    m_pointer->setPen(QPen(colours.muted, 1));
    const QPen grid(colours.blend(colours.border, 0.6), 1);
    m_plot->xAxis->grid()->setVisible(false);
    m_plot->yAxis->grid()->setPen(grid);
    m_plot->yAxis->grid()->setZeroLinePen(QPen(colours.border, 1));
    replotShown();
}

// A plot that was never laid out has nothing to paint on.
void LineChart::replotShown() {
    if (m_plot->isVisible() && !window()->isMinimized()) {
        m_plot->replot(QCustomPlot::rpQueuedReplot);
    }
}

void LineChart::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_plot->replot(QCustomPlot::rpQueuedReplot);
}

void LineChart::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        updateColours();
    }
}

void LineChart::paintEvent(QPaintEvent* /*event*/) {
    const Palette& colours = Palette::of(palette());
    QPainter painter(this);
    painter.fillRect(rect(), colours.border);
    painter.fillRect(rect().adjusted(1, 0, -1, -1), colours.surface);
    const QRect title(kTitleLeft, 0, std::max(0, m_left - kTitleLeft), height() / 2);
    painter.setFont(smallFont());
    painter.setPen(colours.muted);
    painter.drawText(title, Qt::AlignLeft | Qt::AlignBottom, m_title);
    painter.drawText(title.translated(0, title.height()), Qt::AlignLeft | Qt::AlignTop, m_scale);
    const QRect end(width() - m_right + kTitleLeft, 0, std::max(0, m_right - 2 * kTitleLeft), height());
    painter.drawText(end, Qt::AlignRight | Qt::AlignVCenter, m_pointedMs < 0 ? m_trend : QString());
    QFont bold = smallFont();
    bold.setBold(true);
    painter.setFont(bold);
    painter.setPen(colours.text);
    painter.drawText(end, Qt::AlignLeft | Qt::AlignVCenter, valueText());
}

QSize LineChart::sizeHint() const {
    return {400, kChartHeight};
}

}  // namespace brokerscope
