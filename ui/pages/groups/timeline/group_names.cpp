#include "ui/pages/groups/timeline/group_names.h"

#include "core/groups/timeline/member_names.h"

#include <utility>

namespace brokerscope {

const NameElider& GroupNames::of(const SharedTimeline& timeline) {
    if (timeline == nullptr) {
        return m_elider;
    }
    const GroupLanes& lanes = timeline->lanes;
    const std::tuple source(timeline->group, lanes.members.size(), lanes.partitions.size());
    if (std::exchange(m_source, source) != source) {
        QStringList names;
        for (std::uint32_t member = 0; member < lanes.members.size(); ++member) {
            names.append(QString::fromStdString(shortMemberName(lanes, MemberIndex{member})));
        }
        for (const PartitionLane& lane : lanes.partitions) {
            names.append(QString::fromStdString(lane.topic + '-' + std::to_string(lane.partition)));
        }
        m_elider = NameElider(std::move(names));
    }
    return m_elider;
}

}  // namespace brokerscope
