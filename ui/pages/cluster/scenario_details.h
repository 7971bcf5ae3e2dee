#pragma once

#include "core/workbench/collections/scenario_result.h"
#include "ui/models/base/reading_context.h"
#include "ui/parts/exchanges/exchange_documents.h"

#include <QWidget>

class QComboBox;
class QLabel;

namespace brokerscope {

class Inspector;
class SegmentedControl;

// A scenario's rule, what the broker did, and the request and response of each step. GUI thread.
class ScenarioDetails : public QWidget {
    Q_OBJECT

public:
    ScenarioDetails(ReadingContext reading, QWidget* parent);

    // `scenario` is null if none is selected, and `result` if it has not been run.
    void showScenario(const Scenario* scenario, const ScenarioResult* result);

private:
    void showStep();
    void showSide();

    ReadingContext m_reading;
    QLabel* m_text;
    QComboBox* m_steps;
    SegmentedControl* m_side;
    Inspector* m_inspector;
    ExchangeDocuments m_documents;
    ScenarioResult m_result;
};

}  // namespace brokerscope
