#pragma once

#include "core/groups/assignors/assignment_prediction.h"
#include "ui/models/base/pool_work.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QSpinBox;
class QToolButton;

namespace brokerscope {

class TextTable;

// Explains a group's assignment, and shows who would get what with another assignor, other members or more partitions.
// It computes on the thread pool, and sends nothing. GUI thread.
class WhatIfPanel : public QWidget {
    Q_OBJECT

public:
    explicit WhatIfPanel(QWidget* parent);

    void clear();  // for another group
    void setGroup(const SharedTimeline& timeline, std::int64_t timeMs, const GroupLag& lag);

private:
    struct Outcome {
        SharedTimeline timeline = {};
        Result<ObservedAssignment> observed = {};
        QString explanation = {};
        Result<AssignmentPrediction> prediction = {};
    };

    QWidget* makeControls();
    void connectControls();
    void compute();
    void showOutcome(const Outcome& outcome);
    void showControls();
    void showMembers(const AssignmentPrediction& prediction);

    SharedTimeline m_timeline;
    std::int64_t m_timeMs = 0;
    GroupLag m_lag;
    AssignmentChange m_change;
    Outcome m_shown;
    std::vector<std::string> m_listedTopics;
    bool m_isStale = false;  // the input changed during the computation
    QLabel* m_explanation;
    QWidget* m_controls = nullptr;
    QComboBox* m_assignor;
    QSpinBox* m_members;
    QComboBox* m_topic;
    QSpinBox* m_partitions;
    QToolButton* m_reset;
    QLabel* m_result;
    TextTable* m_table;
    LatestWork m_work;
};

}  // namespace brokerscope
