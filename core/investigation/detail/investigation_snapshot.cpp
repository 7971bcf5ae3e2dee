#include "core/investigation/detail/investigation_snapshot.h"

#include <algorithm>

namespace brokerscope {

std::vector<SharedTimeline> InvestigationSnapshot::timelinesByName() const {
    std::vector<SharedTimeline> sorted(timelines.begin(), timelines.end());
    std::ranges::sort(sorted, {}, &TimelineSnapshot::group);
    return sorted;
}

std::vector<std::string> InvestigationSnapshot::problems() const {
    std::vector<std::string> all = cluster.notices;
    all.insert(all.end(), files.notices.begin(), files.notices.end());
    all.push_back(files.progress.failure ? files.progress.failure->text() : "");
    all.push_back(cluster.failure);
    std::erase(all, "");
    return all;
}

bool hasGroupData(const TimelineSnapshot& timeline) {
    const GroupLanes& lanes = timeline.lanes;
    return !lanes.states.empty() || !lanes.members.empty() || !lanes.marks.empty() || !timeline.incidents.empty();
}

}  // namespace brokerscope
