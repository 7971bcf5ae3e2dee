#pragma once

#include "core/exchange/summary/exchange_statistics.h"
#include "ui/forms/whole_number_box.h"
#include "ui/pages/compose/series_window.h"

#include <QTimer>

namespace brokerscope {

class LatencyPanel;

// Sends a request again and again, pipelined if wished, and draws how long the answers take. All but the first count as
// the program's own: they are in Traffic, and push nothing out of the history. GUI thread.
class RepeatWindow : public SeriesWindow {
    Q_OBJECT

public:
    RepeatWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);

    WholeNumberBox& times() const { return *m_times; }
    WholeNumberBox& atOnce() const { return *m_atOnce; }
    LatencyPanel& latencies() const { return *m_latencies; }

private:
    std::size_t count() const override;
    std::size_t inFlight() const override;
    SendRequest request(std::size_t number) const override;
    bool hasEqualRequests() const override { return true; }
    void clearResults() override;
    void take(const SendResult& result) override;
    void showResults();

    ExchangeStatistics m_statistics;
    std::int64_t m_firstNs = 0;  // when the first was sent
    std::int64_t m_lastNs = 0;   // when the last answer came
    QTimer m_showing;
    WholeNumberBox* m_times;
    WholeNumberBox* m_atOnce;
    LatencyPanel* m_latencies;
};

}  // namespace brokerscope
