#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/groups/stars/now_changes.h"
#include "ui/pages/groups/stars/watch_gaps.h"
#include "ui/workspace/page_controller.h"

#include <QElapsedTimer>
#include <QTimer>

namespace brokerscope {

class GroupNotifier;
class GroupStars;
class ProcessActivity;

// Follows the groups under Now of the window's watch, whichever page or source is shown: it counts them, and notifies
// of their changes, and of groups that can no longer be watched, as far as the user has asked for that. What it is
// given must outlive it. GUI thread.
class GroupAlerts : public QObject {
    Q_OBJECT

public:
    GroupAlerts(PageContext& context, const GroupStars& stars);

    void setWatching(bool isWatching);  // false: there is no watch, or it is paused
    void check();                       // on the thread pool; it does so by itself while there is a watch
    int count() const { return m_count; }
    NotifiedGroups scope() const;
    void setScope(NotifiedGroups scope);
    GroupNotifier& notifier() const { return *m_notifier; }

Q_SIGNALS:
    void countChanged();

private:
    void takeGroups(const std::vector<GroupHealth>& groups, bool isCurrent);
    bool isWanted(const std::string& group) const;
    std::string clusterFailure() const;  // why no group can be watched; empty: they can
    void notifyOfGaps(const std::vector<GroupHealth>& groups);
    void notifyOfChanges(const std::vector<GroupHealth>& groups, bool isCurrent);

    PageContext& m_context;
    const GroupStars& m_stars;
    GroupNotifier* m_notifier;
    ProcessActivity* m_activity;
    NowChanges m_changes;
    WatchGaps m_gaps;
    LatestWork m_assessing;
    QTimer m_timer;
    QElapsedTimer m_clock;
    int m_count = 0;
};

}  // namespace brokerscope
