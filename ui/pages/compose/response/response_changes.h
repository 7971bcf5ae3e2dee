#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/tabs/current_tab.h"

#include <QTimer>
#include <QWidget>

class QPlainTextEdit;

namespace brokerscope {

class ComparisonView;
class TitledPanel;

// What was changed in the response of the current tab, and the fault rule that makes the same changes. It follows the
// edits while it is shown, and works in the background. GUI thread. It borrows the tab.
class ResponseChanges : public QWidget {
    Q_OBJECT

public:
    ResponseChanges(CurrentTab& current, QWidget* parent);

    void followEdit();
    void requestRule();  // ruleMade() or ruleRefused() follows, unless something is edited meanwhile
    bool isCurrent() const { return !m_delay.isActive() && !m_work.isRunning(); }
    void clear();
    QString shownRule() const;  // or why there is none; empty: nothing was changed

Q_SIGNALS:
    void ruleMade(const QString& rule);
    void ruleRefused(const QString& reason);

private:
    struct Outcome;

    void createViews();
    void start();
    void showOutcome(const Outcome& outcome);

    CurrentTab& m_current;
    ComparisonView* m_comparison = nullptr;  // these three are created for the first tab that edits a response
    QPlainTextEdit* m_rule = nullptr;
    TitledPanel* m_rulePanel = nullptr;
    QTimer m_delay;
    LatestWork m_work;
    bool m_isRuleRequested = false;
};

}  // namespace brokerscope
