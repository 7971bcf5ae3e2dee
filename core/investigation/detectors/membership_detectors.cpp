#include "core/investigation/detectors/membership_detectors.h"

#include "core/investigation/detectors/analysed_groups.h"
#include "core/investigation/detectors/timeline_rules.h"

namespace brokerscope {

MembershipDetectors::MembershipDetectors(const NestedOpener& opener, FindingTallies& tallies)
    : m_tallies(tallies)
    , m_groups(std::make_shared<AnalysedGroups>(opener.registry(), opener.choice(), opener.limits())) {}

void MembershipDetectors::observe(const ObservedExchange& seen) {
    m_groups->add(seen.exchange, seen.number);
    if (seen.request.findField("groupId")) {
        FindingTallies recounted;
        for (const auto& [group, timeline] : m_groups->fold().timelines()) {
            applyTimelineRules(*timeline.snapshot(), recounted);
        }
        m_tallies.replaceRecounted(recounted);
    }
}

}  // namespace brokerscope
