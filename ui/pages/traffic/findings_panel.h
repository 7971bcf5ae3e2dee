#pragma once

#include "ui/pages/parts/finding_links.h"
#include "ui/pages/parts/store_findings.h"

#include <QFrame>

class QLabel;
class QTableView;

namespace brokerscope {

class TextTable;

// The findings of an exchange store, with the advice and the evidence of the selected one. GUI thread.
class FindingsPanel : public QFrame {
    Q_OBJECT

public:
    FindingsPanel(ReadingContext context, QWidget* parent);

    // Analyses the exchanges that are new since the last call for this store, and shows its findings.
    void analyse(const std::shared_ptr<const ExchangeStore>& store) { m_analysis->analyse(store); }
    const std::vector<Finding>& findings() const { return m_findings; }
    QLabel& evidenceLinks() const { return *m_evidence; }

    Finding selected() const;  // else the first; without a code: there is none
    FindingLinks& links() const { return *m_links; }

Q_SIGNALS:
    void findingsChanged();
    void evidenceChosen(quint64 exchangeId);

private:
    void showFindings(std::vector<Finding> findings);
    void showSelected();

    StoreFindings* m_analysis;
    std::vector<Finding> m_findings;
    TextTable* m_model;
    QTableView* m_table;
    QLabel* m_advice;
    QLabel* m_evidence;
    FindingLinks* m_links;
};

}  // namespace brokerscope
