#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/traffic/models/traffic_series.h"
#include <QComboBox>
#include <QFrame>
#include <QPushButton>
#include <QTimer>

namespace brokerscope {

class SegmentedControl;
class TrafficModel;

QComboBox* makeGroupingBox(QWidget* parent);  // its index is a TrafficGrouping

// The exchanges that match Traffic's filter, over time. A range that is selected here narrows the list. It counts on
// the pool, only while it is visible, and for at most a tenth of the time. Borrows the registry and the model. GUI
// thread.
class TrafficChart : public QFrame {
    Q_OBJECT
public:
    TrafficChart(const SchemaRegistry& registry, TrafficModel& model, QWidget* parent = nullptr);

    TimeChart& plot() const { return *m_plot; }
    QComboBox& grouping() const { return *m_grouping; }
    QPushButton& rangeButton() const { return *m_range; }  // for the owner to place; it shows the range, and clears it
    bool isCurrent() const { return !m_isStale && !m_counting.isRunning(); }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void restart();
    void countIfDue();
    void showRange();

    const SchemaRegistry& m_registry;
    TrafficModel& m_model;
    TimeChart* m_plot;
    SegmentedControl* m_measure;
    QComboBox* m_grouping;
    Legend* m_legend;
    QPushButton* m_range;
    LatestWork m_counting;
    QTimer m_pause;
    bool m_isStale = true;
    bool m_isRefiltering = false;
};

}  // namespace brokerscope
