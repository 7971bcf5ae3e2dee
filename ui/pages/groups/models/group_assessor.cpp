#include "ui/pages/groups/models/group_assessor.h"

#include "ui/parts/investigation_feed.h"

namespace brokerscope {
namespace {

constexpr std::size_t kMaxGroupsAssessedAtOnce = 500;  // about 5 ms

}  // namespace

bool GroupAssessor::isOutdated(const InvestigationSnapshot& assessed, const InvestigationSnapshot& now) {
    return now.events != assessed.events || now.lags != assessed.lags ||
           now.cluster.pausedMs != assessed.cluster.pausedMs ||
           now.cluster.history.wholePartitions != assessed.cluster.history.wholePartitions;
}

void GroupAssessor::assessNow(const InvestigationFeed& feed) {
    m_work.cancel();
    m_assessedMs = feed.nowMs();
    m_take(assessGroups(feed.snapshot(), feed.isLive() ? std::optional(m_assessedMs) : std::nullopt));
}

void GroupAssessor::assess(const InvestigationFeed& feed) {
    const SharedSnapshot& snapshot = feed.sharedSnapshot();
    if (!feed.isLive() || snapshot->groups == nullptr || snapshot->groups->size() <= kMaxGroupsAssessedAtOnce) {
        assessNow(feed);
        return;
    }
    if (m_work.isRunning()) {
        return;  // its end looks for a newer snapshot
    }
    m_assessedMs = feed.nowMs();
    m_work.start(
        this,
        [snapshot, nowMs = m_assessedMs](const CancelToken& /*cancel*/) {
            return std::make_shared<std::vector<GroupHealth>>(assessGroups(*snapshot, nowMs));
        },
        [this, &feed, snapshot](const auto& groups) {
            m_take(std::move(*groups));
            if (isOutdated(*snapshot, feed.snapshot())) {
                assess(feed);
            }
        });
}

}  // namespace brokerscope
