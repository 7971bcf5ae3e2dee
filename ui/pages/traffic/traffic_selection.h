#pragma once

#include "ui/models/base/reading_context.h"
#include "ui/pages/traffic/comparison/comparison_pane.h"

#include <QStackedWidget>

class QTableView;

namespace brokerscope {

class ExchangePane;
class TrafficModel;
class TrafficSources;
struct TrafficRun;

// Shows what is selected in Traffic: one exchange, or the comparison of two exchanges, runs or clients. It also folds
// the runs on a click or a key. The table, its model and the sources must outlive it. GUI thread.
class TrafficSelection : public QStackedWidget {
    Q_OBJECT

public:
    TrafficSelection(ReadingContext context, const TrafficSources& sources, TrafficModel& model, QTableView& table,
                     QWidget* parent);

    ExchangePane& exchange() const { return *m_exchange; }
    ComparisonPane* comparison() const;                                      // null: none is shown
    void showExchange(const std::shared_ptr<const Exchange>& exchange);      // also one that is not listed; null: none
    std::vector<std::shared_ptr<const Exchange>> selectedExchanges() const;  // by the time of their requests

Q_SIGNALS:
    void pathHovered(const QString& text);
    void comparisonStarted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    std::vector<int> selectedRows(std::size_t most) const;
    void selectCurrent();
    void follow();
    bool compareRows(const QModelIndex& first, const QModelIndex& second);
    void compareClients();
    void compareSequences(ComparedTraffic left, ComparedTraffic right);
    ComparedTraffic sideOf(const TrafficRun& run) const;
    ComparisonPane& showComparison();
    bool foldByKey(int key);
    bool showRunMenu(const QContextMenuEvent& event);

    ReadingContext m_context;
    const TrafficSources& m_sources;
    TrafficModel& m_model;
    QTableView& m_table;
    ExchangePane* m_exchange;
    ComparisonPane* m_comparison = nullptr;  // made at first use
};

}  // namespace brokerscope
