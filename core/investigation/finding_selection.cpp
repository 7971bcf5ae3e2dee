#include "core/investigation/finding_selection.h"

#include <algorithm>

namespace brokerscope {

void keepFindingsOfGroups(std::vector<Finding>& findings, const std::set<std::string>& groups) {
    const auto isOfGroups = [&groups](const Finding& finding) {
        return std::ranges::any_of(groups,
                                   [&finding](const std::string& group) { return concernsGroup(finding, group); });
    };
    std::set<std::string> causes;
    for (const Finding& finding : findings) {
        if (isOfGroups(finding)) {
            causes.insert(finding.effectOf);
        }
    }
    std::erase_if(findings, [&](const Finding& finding) {
        const bool isOfSource = finding.code == "NOT_OBSERVED" || finding.code == "CLOCK_OFFSET";
        const bool isCause = !finding.subject.clientId && causes.contains(finding.code);
        const bool isBrokerEvent = finding.subject.broker && !finding.subject.clientId && !finding.subject.topic &&
                                   (finding.isOngoing == true || finding.severity == Severity::Note);
        const bool isContext = !finding.subject.group && (isOfSource || isCause || isBrokerEvent);
        return !isContext && !isOfGroups(finding);
    });
}

void dropClusterExchanges(Finding& finding) {
    finding.evidence.clear();
    std::erase_if(finding.citations, [](const Citation& citation) {
        return citation.place.exchange != ExchangeId::None && citation.place.feed == 0;
    });
    for (const Citation& citation : finding.citations) {
        if (citation.place.exchange != ExchangeId::None) {
            finding.evidence.push_back(exchangeNumber(citation.place.exchange));
        }
    }
}

}  // namespace brokerscope
