#include "core/investigation/saved_findings.h"

#include "core/investigation/detectors/group_findings.h"
#include "core/investigation/findings/finding_catalog.h"

#include <algorithm>
#include <set>

namespace brokerscope {
namespace {

Finding migratedFinding(Finding finding) {
    const auto kind = findingCatalog().find(finding.code);
    finding.title = kind != findingCatalog().end() ? kind->second.title : finding.code;
    for (const std::uint64_t number : finding.evidence) {
        finding.citations.push_back({{EventSource::Exchange, 0, ExchangeId{number}, {}}});
    }
    return finding;
}

// Versions 1 and 2 showed the findings of each timeline, and added the stored ones that had other codes.
std::vector<Finding> findingsOfTimelines(const SavedView& view) {
    std::vector<Finding> all;
    std::set<std::pair<std::optional<std::string>, std::string>> ofTimelines;
    for (const SharedTimeline& timeline : view.timelines) {
        for (Finding& finding : groupFindings(*timeline)) {
            ofTimelines.emplace(finding.subject.group, finding.code);
            all.push_back(std::move(finding));
        }
    }
    for (const Finding& finding : view.trafficFindings) {
        if (!ofTimelines.contains({finding.subject.group, finding.code})) {
            all.push_back(migratedFinding(finding));
        }
    }
    return all;
}

// A file has only the episodes of a finding. Its timeline shows again which rebalances they are about.
void restoreSpans(const std::vector<Finding>& concluded, std::vector<Finding>& all) {
    for (const Finding& again : concluded) {
        for (Finding& saved : all) {
            if (saved.code == again.code && saved.subject == again.subject && saved.count == again.count &&
                saved.timeMs == again.timeMs) {
                saved.spans = again.spans;
            }
        }
    }
}

// Versions up to 10 list the symptoms of a shared cause, while the events, which are not stored, name the cause.
void addSharedCause(const TimelineSnapshot& timeline, const std::vector<Finding>& concluded,
                    std::vector<Finding>& all) {
    std::set<std::string> codes;
    for (const Finding& finding : concluded) {
        if (namesSharedCause(finding)) {
            codes.insert(finding.code);
            codes.insert(finding.effects.begin(), finding.effects.end());
        }
    }
    const auto isSymptom = [&](const Finding& finding) {
        return finding.subject.group == timeline.group && codes.contains(finding.code);
    };
    // A broker's outage, for example, shows only in evidence that the file may lack.
    const auto hasCause = [&](const Finding& finding) {
        return isSymptom(finding) &&
               (namesSharedCause(finding) || (!finding.effectOf.empty() && !codes.contains(finding.effectOf)));
    };
    if (std::ranges::none_of(all, hasCause)) {
        std::erase_if(all, isSymptom);
        std::ranges::copy_if(concluded, std::back_inserter(all), isSymptom);
    }
}

}  // namespace

std::vector<Finding> savedFindings(const SavedView& view) {
    std::vector<Finding> all;
    if (view.findings) {
        std::ranges::transform(*view.findings, std::back_inserter(all), &StoredFinding::finding);
    } else {
        all = findingsOfTimelines(view);
    }
    std::map<std::string_view, const GroupLag*> latest;
    for (const GroupLag& lag : view.lags) {
        latest[lag.group] = &lag;
    }
    for (const SharedTimeline& timeline : view.timelines) {
        const auto lag = latest.find(timeline->group);
        const std::vector<Finding> concluded =
            groupFindings(*timeline, lag != latest.end() ? *lag->second : GroupLag());
        addSharedCause(*timeline, concluded, all);
        restoreSpans(concluded, all);
    }
    sortFindings(all);
    return all;
}

}  // namespace brokerscope
