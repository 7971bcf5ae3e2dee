#pragma once

#include "ui/parts/exchanges/titled_panel.h"

namespace brokerscope {

class ExchangeStatistics;
class HistogramChart;

// The latencies of some exchanges: percentiles in the title, a histogram on a logarithmic axis below. GUI thread.
class LatencyPanel : public TitledPanel {
    Q_OBJECT

public:
    explicit LatencyPanel(QWidget* parent = nullptr);

    void showStatistics(const ExchangeStatistics& statistics);
    HistogramChart& chart() const { return *m_chart; }

private:
    LatencyPanel(HistogramChart* chart, QWidget* parent);

    HistogramChart* m_chart;
};

// As millisText(), but in µs below a millisecond, where answers of a broker nearby differ.
QString latencyText(double ms);

}  // namespace brokerscope
