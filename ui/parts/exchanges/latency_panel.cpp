#include "ui/parts/exchanges/latency_panel.h"

#include "core/exchange/summary/exchange_statistics.h"
#include "ui/charts/histogram_chart.h"
#include "ui/parts/exchanges/exchange_texts.h"

namespace brokerscope {

QString latencyText(double ms) {
    return ms >= 0 && ms < 1 ? LatencyPanel::tr("%1 µs").arg(qRound(ms * 1000)) : millisText(ms);
}

LatencyPanel::LatencyPanel(QWidget* parent) : LatencyPanel(new HistogramChart(tr("responses")), parent) {}

LatencyPanel::LatencyPanel(HistogramChart* chart, QWidget* parent)
    : TitledPanel(tr("Latency"), chart, parent), m_chart(chart) {}

void LatencyPanel::showStatistics(const ExchangeStatistics& statistics) {
    QList<double> counts;
    QStringList edges;
    for (const LatencyBin& bin : statistics.histogram()) {
        if (edges.isEmpty()) {
            edges.append(latencyText(bin.fromMs));
        }
        edges.append(latencyText(bin.toMs));
        counts.append(static_cast<double>(bin.count));
    }
    const auto at = [&statistics](int percent) { return latencyText(*statistics.latencyMs(percent)); };
    const QString facts =
        counts.isEmpty() ? tr("no responses")
                         : tr("min %1 · p50 %2 · p95 %3 · p99 %4 · max %5").arg(at(0), at(50), at(95), at(99), at(100));
    setRemark(facts);
    m_chart->setAccessibleDescription(facts);
    m_chart->setBins(counts, edges);
}

}  // namespace brokerscope
