#include "ui/charts/histogram_chart.h"
#include "ui/charts/axis_style.h"

#include "ui/charts/plot_library.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

#include <QEvent>
#include <QVBoxLayout>

#include <algorithm>
#include <numeric>

namespace brokerscope {
namespace {

constexpr QSize kLeastHistogram(240, 160);
constexpr qsizetype kMostEdgeLabels = 7;
constexpr double kBarShare = 0.9;  // of its bin
constexpr double kRoomAboveBars = 1.08;

}  // namespace

HistogramChart::HistogramChart(const QString& counted, QWidget* parent)
    : QWidget(parent), m_plot(new QCustomPlot(this)), m_bars(new QCPBars(m_plot->xAxis, m_plot->yAxis)) {
    setAccessibleName(counted);
    m_plot->setFocusPolicy(Qt::NoFocus);
    m_plot->setMinimumSize(kLeastHistogram);
    m_bars->setWidth(kBarShare);
    m_bars->setPen(Qt::NoPen);
    const auto wholeNumbers = QSharedPointer<QCPAxisTickerFixed>::create();
    wholeNumbers->setScaleStrategy(QCPAxisTickerFixed::ssMultiples);
    m_plot->yAxis->setTicker(wholeNumbers);
    m_plot->yAxis->setLabel(counted);
    m_plot->xAxis->grid()->setVisible(false);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_plot);
    updateLook();
    setBins({}, {});
}

void HistogramChart::setBins(const QList<double>& counts, const QStringList& edges) {
    QList<double> middles(counts.size());
    std::iota(middles.begin(), middles.end(), 0.5);
    m_bars->setData(middles, counts, true);
    const auto ticker = QSharedPointer<QCPAxisTickerText>::create();
    for (qsizetype edge = 0; edge < edges.size(); edge += 1 + (edges.size() - 1) / kMostEdgeLabels) {
        ticker->addTick(static_cast<double>(edge), edges[edge]);
    }
    m_plot->xAxis->setTicker(ticker);
    m_plot->xAxis->setRange(-1, static_cast<double>(counts.size() + 1));
    m_plot->yAxis->setRange(0, kRoomAboveBars * (counts.isEmpty() ? 1 : std::ranges::max(counts)));
    m_plot->replot(QCustomPlot::rpQueuedReplot);
}

double HistogramChart::total() const {
    return std::accumulate(m_bars->data()->constBegin(), m_bars->data()->constEnd(), 0.0,
                           [](double sum, const QCPBarsData& bar) { return sum + bar.value; });
}

void HistogramChart::updateLook() {
    const Palette& colours = Palette::of(palette());
    m_plot->setBackground(QBrush(colours.surface));
    m_bars->setBrush(colours.accent);
    for (QCPAxis* axis : {m_plot->xAxis, m_plot->yAxis}) {
        styleAxis(*axis, colours);
    }
    m_plot->replot(QCustomPlot::rpQueuedReplot);
}

void HistogramChart::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) {
        updateLook();
    }
}

}  // namespace brokerscope
