#pragma once

#include "core/findings/finding.h"
#include "ui/pages/parts/finding_links.h"

#include <QListWidget>

namespace brokerscope {

// The findings of one group, each with its advice; hidden while there are none. GUI thread.
class GroupFindingsList : public QListWidget {
    Q_OBJECT

public:
    explicit GroupFindingsList(QWidget* parent);

    void setFindings(std::vector<Finding> findings);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

    const std::vector<Finding>& findings() const { return m_findings; }
    Finding selected() const;  // else the first; without a code: there is none
    FindingLinks& links() const { return *m_links; }

Q_SIGNALS:
    void findingSelected(const brokerscope::Finding& finding);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitRows();

    FindingLinks* m_links;  // for the owner to place
    std::vector<Finding> m_findings;
};

}  // namespace brokerscope
