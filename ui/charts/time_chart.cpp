#include "ui/charts/time_chart.h"

#include "ui/charts/axis_style.h"
#include <QDateTime>
#include <QMouseEvent>
#include <QVBoxLayout>
#include <cmath>

namespace brokerscope {
namespace {

constexpr double kTimeBarShare = 0.85;
constexpr double kErrorMarkHeight = 1.14;  // these two are multiples of the highest value
constexpr double kTimeChartHeight = 1.25;
constexpr double kChartMarkSize = 6;
constexpr int kTimeSelectionAlpha = 45;
constexpr qint64 kMaxTimeTicks = 8;
constexpr qint64 kChartSecondMs = 1'000;
constexpr qint64 kChartMinuteMs = 60'000;
constexpr qint64 kChartDayMs = 86'400'000;

}  // namespace

TimeChart::TimeChart(QWidget* parent)
    : QWidget(parent), m_plot(new QCustomPlot(this)), m_selection(new QCPItemRect(m_plot)) {
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::CrossCursor);
    m_plot->setFocusPolicy(Qt::NoFocus);
    m_plot->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_plot->axisRect()->setMinimumMargins({0, 1, fontMetrics().height() * 2, 0});
    m_plot->axisRect()->setMinimumSize(1, 1);
    m_selection->setLayer(QStringLiteral("overlay"));
    for (QCPItemPosition* corner : {m_selection->topLeft, m_selection->bottomRight}) {
        corner->setTypeY(QCPItemPosition::ptAxisRectRatio);
    }
    m_selection->setVisible(false);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_plot);
    plot();
}

void TimeChart::setData(Data periods) {
    m_data = std::move(periods);
    plot();
}

// Returns the highest value.
double TimeChart::addSeries(const QList<double>& middles) {
    const Palette& colours = Palette::of(palette());
    QList<double> heights(middles.size());
    QCPBars* below = nullptr;
    const auto add = [&](const QList<double>& values, const QColor& colour) {
        for (qsizetype at = 0; at < heights.size(); ++at) {
            heights[at] = m_data.isStacked ? heights[at] + values[at] : std::fmax(heights[at], values[at]);
        }
        if (m_data.isStacked) {
            auto* bars = new QCPBars(m_plot->xAxis, m_plot->yAxis);
            bars->setData(middles, values, true);
            bars->setWidth(kTimeBarShare * static_cast<double>(m_data.stepMs));
            bars->setPen(Qt::NoPen);
            bars->setBrush(colour);
            bars->setAntialiased(false);
            bars->setStackingGap(0);
            bars->moveAbove(std::exchange(below, bars));
        } else {
            QCPGraph* line = m_plot->addGraph();
            line->setData(middles, values, true);
            line->setPen(colour);
            line->setScatterStyle({QCPScatterStyle::ssDisc, kChartMarkSize / 2});
        }
    };
    for (const Series& series : std::as_const(m_data.series)) {
        add(series.values, colours.tintFor(series.tint));
    }
    if (m_data.isStacked) {
        add(m_data.errors, colours.error);
    }
    return heights.isEmpty() ? 0 : std::ranges::max(heights);
}

void TimeChart::plot() {
    const Palette& colours = Palette::of(palette());
    QList<double> middles;
    for (qsizetype at = 0; at < m_data.errors.size(); ++at) {
        middles.append((static_cast<double>(at) + 0.5) * static_cast<double>(m_data.stepMs));
    }
    m_plot->clearPlottables();
    const double highest = addSeries(middles);
    const double scale = highest > 0 ? highest : 1;
    // One error among thousands of requests is too thin a bar.
    QCPGraph* marks = m_plot->addGraph();
    marks->setLineStyle(QCPGraph::lsNone);
    marks->setScatterStyle({QCPScatterStyle::ssTriangleInverted, colours.error, colours.error, kChartMarkSize});
    for (qsizetype at = 0; at < middles.size(); ++at) {
        if (m_data.errors[at] > 0) {
            marks->addData(middles[at], kErrorMarkHeight * scale);
        }
    }
    m_plot->xAxis->setRange(0, static_cast<double>(middles.size() * m_data.stepMs));
    m_plot->yAxis->setRange(0, kTimeChartHeight * scale);
    setTicks(highest);
    m_plot->setBackground(QBrush(colours.surface));
    for (QCPAxis* axis : {m_plot->xAxis, m_plot->yAxis}) {
        styleAxis(*axis, colours);
        axis->grid()->setVisible(false);
    }
    QColor fill = colours.accent;
    fill.setAlpha(kTimeSelectionAlpha);
    m_selection->setBrush(fill);
    m_selection->setPen(colours.accent);
    setRange(m_range);
}

void TimeChart::setTicks(double maxValue) {
    const auto values = QSharedPointer<QCPAxisTickerText>::create();
    if (maxValue > 0) {
        values->addTicks({0, maxValue}, {QStringLiteral("0"), m_data.valueText(maxValue)});
    }
    m_plot->yAxis->setTicker(values);
    const qint64 lengthMs = m_data.errors.size() * m_data.stepMs;
    const qint64 periodsPerTick = m_data.errors.size() > 10 * kMaxTimeTicks ? 30 : 10;
    const qint64 tickMs = periodsPerTick * m_data.stepMs;
    const char* format = tickMs % kChartSecondMs != 0   ? "HH:mm:ss.zzz"
                         : tickMs % kChartMinuteMs != 0 ? "HH:mm:ss"
                                                        : "HH:mm";
    const auto times = QSharedPointer<QCPAxisTickerText>::create();
    for (qint64 at = (tickMs - m_data.fromMs % tickMs) % tickMs; at < lengthMs; at += tickMs) {
        times->addTick(static_cast<double>(at),
                       QDateTime::fromMSecsSinceEpoch(m_data.fromMs + at)
                           .toString(QLatin1String(lengthMs > kChartDayMs ? "yyyy-MM-dd HH:mm" : format)));
    }
    m_plot->xAxis->setTicker(times);
}

void TimeChart::setRange(Range range) {
    m_range = range;
    m_selection->setVisible(range.has_value());
    if (range) {
        m_selection->topLeft->setCoords(static_cast<double>(range->first - m_data.fromMs), 0);
        m_selection->bottomRight->setCoords(static_cast<double>(range->second - m_data.fromMs), 1);
    }
    m_plot->replot(QCustomPlot::rpQueuedReplot);
}

qint64 TimeChart::periodAt(qint64 timeMs) const {
    return m_data.fromMs + m_data.stepMs * std::clamp<qint64>((timeMs - m_data.fromMs) / m_data.stepMs, 0,
                                                              std::max<qint64>(0, m_data.errors.size() - 1));
}

qint64 TimeChart::timeAt(const QMouseEvent& event) const {
    return m_data.fromMs + qRound64(m_plot->xAxis->pixelToCoord(event.position().x()));
}

void TimeChart::selectTo(qint64 timeMs) {
    m_cursorMs = periodAt(timeMs);
    if (!m_data.errors.isEmpty()) {
        setRange(std::pair(std::min(m_anchorMs, m_cursorMs), std::max(m_anchorMs, m_cursorMs) + m_data.stepMs));
    }
}

void TimeChart::mousePressEvent(QMouseEvent* event) {
    m_anchorMs = periodAt(timeAt(*event));
    m_hasDragged = false;
}

void TimeChart::mouseMoveEvent(QMouseEvent* event) {
    if (event->buttons().testFlag(Qt::LeftButton)) {
        m_hasDragged = true;
        selectTo(timeAt(*event));
    }
}

// A click selects one period, or clears the range.
void TimeChart::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) {
        m_hasDragged || !m_range ? selectTo(timeAt(*event)) : setRange({});
        Q_EMIT rangeSelected(m_range);
    }
}

void TimeChart::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Left || event->key() == Qt::Key_Right) {
        const qint64 next = periodAt(m_cursorMs + (event->key() == Qt::Key_Left ? -m_data.stepMs : m_data.stepMs));
        if (!m_range || !event->modifiers().testFlag(Qt::ShiftModifier)) {
            m_anchorMs = next;
        }
        selectTo(next);
    } else if (event->key() == Qt::Key_Escape && m_range) {
        setRange({});
    } else {
        QWidget::keyPressEvent(event);
        return;
    }
    Q_EMIT rangeSelected(m_range);
}

void TimeChart::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) {
        plot();
    }
}

}  // namespace brokerscope
