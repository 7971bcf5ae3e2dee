#pragma once

#include "core/exchange/summary/exchange_statistics.h"
#include "ui/models/base/pool_work.h"

#include <QWidget>

#include <memory>
#include <vector>

class QComboBox;
class QTableView;

namespace brokerscope {

class LatencyPanel;
class TextTable;
class ElidedLabel;
class TrafficModel;

// What the rows of Traffic amount to, together and by group, the most frequent first, beside the latencies of the
// selected line. Counted on the pool, as a job of the main window, when it is shown, after a new filter, and on
// request. GUI thread. The model must outlive it, the registry also the work of the pool.
class StatisticsPanel : public QWidget {
    Q_OBJECT

public:
    using Lines = std::vector<std::pair<QString, ExchangeStatistics>>;

    StatisticsPanel(const SchemaRegistry& registry, const TrafficModel& model, QWidget* parent = nullptr);

    void count();
    QTableView& table() const { return *m_table; }
    QWidget& controls() const { return *m_controls; }  // for the owner to place
    QComboBox& grouping() const { return *m_grouping; }

private:
    void showLines(std::shared_ptr<const Lines> lines);

    const SchemaRegistry& m_registry;
    const TrafficModel& m_model;
    LatestWork m_counting;
    std::shared_ptr<const Lines> m_lines;
    TextTable* m_rows;
    QTableView* m_table;
    QWidget* m_controls;
    QComboBox* m_grouping;
    ElidedLabel* m_scope;
    LatencyPanel* m_latencies;
    bool m_isRefiltering = false;
};

}  // namespace brokerscope
