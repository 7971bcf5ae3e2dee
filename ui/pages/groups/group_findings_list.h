#pragma once

#include "core/findings/finding.h"
#include "core/groups/timeline_snapshot.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/parts/finding_links.h"

#include <QListWidget>

namespace brokerscope {

// The findings of one group, each with its advice; hidden while there are none. The rules run on the thread pool.
// GUI thread.
class GroupFindingsList : public QListWidget {
    Q_OBJECT

public:
    explicit GroupFindingsList(QWidget* parent);

    void setTimeline(const SharedTimeline& timeline);  // null: none
    // Of all groups, from their clients' exchanges. They add the codes that the timeline does not have.
    void setTrafficFindings(const std::vector<Finding>& findings);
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
    void analyse();
    void fitRows();
    void showFindings();

    FindingLinks* m_links;  // for the owner to place
    SharedTimeline m_timeline;
    LatestWork m_work;
    std::vector<Finding> m_ofTimeline;
    std::vector<Finding> m_ofTraffic;
    std::vector<Finding> m_findings;  // shown
};

}  // namespace brokerscope
