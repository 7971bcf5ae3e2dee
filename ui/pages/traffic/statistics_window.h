#pragma once

#include "core/exchange/exchange_statistics.h"
#include "ui/models/base/pool_work.h"

#include <QWidget>

#include <memory>
#include <vector>

class QTableView;

namespace brokerscope {

class LatencyPanel;
class TextTable;
class TitledPanel;
class TrafficModel;

// What the rows of Traffic amount to, together and by API, the most frequent first; below, the latencies of the chosen
// line. Counted on a thread of the pool when it is asked for, as a job of the main window. A window of its own. GUI
// thread. The model must outlive it, the registry also the work of the pool.
class StatisticsWindow : public QWidget {
    Q_OBJECT

public:
    using Lines = std::vector<std::pair<QString, ExchangeStatistics>>;

    StatisticsWindow(const SchemaRegistry& registry, const TrafficModel& model, QWidget* parent = nullptr);

    void count();
    QTableView& table() const { return *m_table; }

private:
    void showLines(std::shared_ptr<const Lines> lines);

    const SchemaRegistry& m_registry;
    const TrafficModel& m_model;
    LatestWork m_counting;
    std::shared_ptr<const Lines> m_lines;
    TextTable* m_rows;
    QTableView* m_table;
    TitledPanel* m_panel;
    LatencyPanel* m_latencies;
};

}  // namespace brokerscope
