#pragma once

#include "ui/parts/finding_links.h"

#include <QFrame>

class QBoxLayout;
class QLabel;
class QTableView;

namespace brokerscope {

class FindingListModel;
class ListPlaceholder;

// The findings of a source, with the advice and the evidence of the selected one. GUI thread.
class FindingsPanel : public QFrame {
    Q_OBJECT

public:
    explicit FindingsPanel(QWidget* parent);

    // For a view of its own: it grows with its findings, and lists their log lines as evidence.
    void setStandalone();
    // Null: they are not known yet.
    void setFindings(const std::shared_ptr<const std::vector<Finding>>& all);
    const std::vector<Finding>& findings() const;
    QTableView& table() const { return *m_table; }
    QLabel& evidenceLinks() const { return *m_evidence; }

    Finding selected() const;  // else the first; without a code: there is none
    FindingLinks& links() const { return *m_links; }

Q_SIGNALS:
    void findingsChanged();
    void selectionChanged();
    void evidenceChosen(const brokerscope::Citation& citation);

protected:
    void changeEvent(QEvent* event) override;

private:
    void showSelected();
    void fitTable();

    FindingListModel* m_model;
    QTableView* m_table;
    ListPlaceholder* m_placeholder;
    QLabel* m_advice;
    QBoxLayout* m_details;
    QLabel* m_evidence;
    FindingLinks* m_links;
    bool m_isStandalone = false;
};

}  // namespace brokerscope
