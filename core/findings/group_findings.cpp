#include "core/findings/group_findings.h"

#include "core/findings/detail/timeline_rules.h"

namespace brokerscope {

std::vector<Finding> groupFindings(const TimelineSnapshot& timeline) {
    FindingTallies tallies;
    applyTimelineRules(timeline, tallies);
    return tallies.findings();
}

}  // namespace brokerscope
