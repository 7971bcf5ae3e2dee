#pragma once

#include "core/investigation/findings/finding.h"
#include "ui/pages/groups/models/short_names.h"
#include "ui/pages/groups/timeline/group_names.h"
#include "ui/parts/finding_links.h"

#include <QListWidget>

namespace brokerscope {

class PointerWatch;
struct TimelineSelection;

// The findings of one group, a line each: the worst first, and those of one rank newest first. Enter opens a blocking
// record. GUI thread.
class GroupFindingsList : public QListWidget {
    Q_OBJECT

public:
    explicit GroupFindingsList(QWidget* parent);

    // While the pointer is on the list, a change that would move rows or links waits, unless it empties the list.
    void setFindings(std::vector<Finding> findings);
    void setTimeline(SharedTimeline timeline) { m_timeline = std::move(timeline); }  // for its names; may be null
    // Selects a finding of that moment and member, the current one if it can, or else none. Emits nothing.
    void follow(const TimelineSelection& selection);

    const std::vector<Finding>& findings() const { return m_findings; }
    Finding selected() const;  // else the first; without a code: there is none
    FindingLinks& links() const { return *m_links; }

Q_SIGNALS:
    void findingSelected(const brokerscope::Finding& finding);
    void findingsChanged();

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    class Delegate;
    QString linkText(int row) const;  // empty: it has no link
    QRect linkRect(int row) const;
    bool mustWait(const std::vector<Finding>& findings) const;

    FindingLinks* m_links;  // for the owner to place
    std::vector<Finding> m_findings;
    SharedTimeline m_timeline;
    GroupNames m_names;
    ShortNames m_shortNames;
    PointerWatch* m_pointer;
    std::optional<std::vector<Finding>> m_waiting;
};

}  // namespace brokerscope
