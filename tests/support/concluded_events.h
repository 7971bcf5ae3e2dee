#pragma once

#include "core/investigation/detectors/group_findings.h"
#include "core/investigation/event_analysis.h"
#include "core/investigation/events/group_events.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/html_report.h"

namespace brokerscope {

// The events of a timeline that is the only source, with their whole messages.
inline ConcludedEvents groupEvents(const TimelineSnapshot& timeline, const LagHistory& lags = {}) {
    std::vector<SharedFinding> findings;
    for (Finding& finding : groupFindings(timeline, lags.empty() ? GroupLag() : lags.back())) {
        findings.push_back(std::make_shared<const Finding>(std::move(finding)));
    }
    return withWholeMessages(concludeGroupEvents(timeline, lags, findings), timeline);
}

inline std::string htmlWithEvents(HtmlReport report) {
    InvestigationSnapshot snapshot;
    for (const SharedTimeline& timeline : report.timelines) {
        if (timeline != nullptr) {
            snapshot.timelines.push_back(timeline);
        }
    }
    snapshot.findings = std::make_shared<const std::vector<Finding>>(report.findings);
    EventAnalysis().concludeAll(snapshot);
    report.events = *snapshot.events;
    return htmlReport(report);
}

}  // namespace brokerscope
