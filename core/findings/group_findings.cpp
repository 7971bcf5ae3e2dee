#include "core/findings/group_findings.h"

#include "core/findings/detail/client_libraries.h"
#include "core/findings/detail/finding_causes.h"
#include "core/findings/detail/timeline_rules.h"

namespace brokerscope {

std::vector<Finding> groupFindings(const TimelineSnapshot& timeline) {
    FindingTallies tallies;
    applyTimelineRules(timeline, tallies);
    std::vector<Finding> findings = tallies.findings();
    for (Finding& finding : findings) {
        ClientLibraries().translate(finding, &timeline);
    }
    linkCauses(findings);
    return findings;
}

}  // namespace brokerscope
