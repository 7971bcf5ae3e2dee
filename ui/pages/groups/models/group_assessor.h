#pragma once

#include "core/investigation/group_assessment.h"
#include "ui/models/base/pool_work.h"

#include <QObject>

#include <functional>

namespace brokerscope {

class InvestigationFeed;

// Runs assessGroups() on the snapshots of a feed for the list of groups. GUI thread.
class GroupAssessor : public QObject {
public:
    using Take = std::function<void(std::vector<GroupHealth> groups)>;

    explicit GroupAssessor(Take take) : m_take(std::move(take)) {}

    static bool isOutdated(const InvestigationSnapshot& assessed, const InvestigationSnapshot& now);
    void assessNow(const InvestigationFeed& feed);
    void assess(const InvestigationFeed& feed);               // many live groups on the thread pool
    void cancel() { m_work.cancel(); }                        // before the feed is destroyed
    std::int64_t assessedMs() const { return m_assessedMs; }  // on the feed's clock

private:
    Take m_take;
    LatestWork m_work;
    std::int64_t m_assessedMs = 0;
};

}  // namespace brokerscope
