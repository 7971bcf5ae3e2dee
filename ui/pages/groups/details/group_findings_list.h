#pragma once

#include "core/investigation/findings/finding.h"
#include "ui/pages/groups/timeline/group_names.h"
#include "ui/parts/finding_links.h"

#include <QListWidget>

namespace brokerscope {

struct TimelineSelection;

// The findings of one group, a line each; hidden while there are none. Enter opens a blocking record. GUI thread.
class GroupFindingsList : public QListWidget {
    Q_OBJECT

public:
    explicit GroupFindingsList(QWidget* parent);

    void setFindings(std::vector<Finding> findings);
    void setTimeline(SharedTimeline timeline) { m_timeline = std::move(timeline); }  // for its names; may be null
    // Selects a finding of that moment and member, the current one if it can, or else none. Emits nothing.
    void follow(const TimelineSelection& selection);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

    const std::vector<Finding>& findings() const { return m_findings; }
    Finding selected() const;  // else the first; without a code: there is none
    FindingLinks& links() const { return *m_links; }

Q_SIGNALS:
    void findingSelected(const brokerscope::Finding& finding);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    class Delegate;
    struct RowLink {
        QString text;
        QRect rect;
        bool opensRecord = false;  // else it folds or unfolds the list
    };
    std::vector<RowLink> linksOf(int row) const;  // from right to left
    int shownRows() const;

    FindingLinks* m_links;  // for the owner to place
    std::vector<Finding> m_findings;
    SharedTimeline m_timeline;
    GroupNames m_names;
    bool m_isUnfolded = false;
};

}  // namespace brokerscope
