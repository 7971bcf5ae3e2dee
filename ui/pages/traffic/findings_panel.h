#pragma once

#include "core/exchange/exchange_store.h"
#include "core/findings/finding.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <QFrame>

#include <map>

class QLabel;
class QTableView;

namespace brokerscope {

class TextTable;

// The findings of an exchange store, with the advice and the evidence of the selected one. The analysis runs on the
// thread pool, and each store keeps its own. GUI thread.
class FindingsPanel : public QFrame {
    Q_OBJECT

public:
    FindingsPanel(ReadingContext context, QWidget* parent);

    // Analyses the exchanges that are new since the last call for this store, and shows its findings.
    void analyse(const std::shared_ptr<const ExchangeStore>& store);
    const std::vector<Finding>& findings() const { return m_findings; }
    QLabel& evidenceLinks() const { return *m_evidence; }

Q_SIGNALS:
    void findingsChanged();
    void evidenceChosen(quint64 exchangeId);

private:
    struct Progress;

    void showFindings(std::vector<Finding> findings);
    void showSelected();

    ReadingContext m_context;
    std::weak_ptr<const ExchangeStore> m_store;
    std::map<std::weak_ptr<const ExchangeStore>, std::shared_ptr<Progress>, std::owner_less<>> m_progress;
    LatestWork m_work;  // one step at a time
    std::vector<Finding> m_findings;
    TextTable* m_model;
    QTableView* m_table;
    QLabel* m_advice;
    QLabel* m_evidence;
};

}  // namespace brokerscope
