#include "core/workbench/groups/snapshot_report.h"

namespace brokerscope {

HtmlReport htmlReportOf(const InvestigationSnapshot& snapshot, const std::string& source) {
    HtmlReport report{.source = source,
                      .findings = snapshot.findings != nullptr ? *snapshot.findings : std::vector<Finding>(),
                      .timelines = snapshot.timelinesByName(),
                      .notices = snapshot.problems(),
                      .brokersKnown = snapshot.brokersKnown,
                      .events = *snapshot.events};
    for (const SharedTimeline& timeline : snapshot.timelines) {
        report.lags[timeline->group] = snapshot.lagOf(timeline->group);
    }
    return report;
}

}  // namespace brokerscope
