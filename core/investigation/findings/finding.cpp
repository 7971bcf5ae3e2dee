#include "core/investigation/findings/finding.h"
#include "core/groups/events/undated_time.h"
#include "core/investigation/findings/finding_catalog.h"

#include <algorithm>
#include <tuple>

namespace brokerscope {

std::string FindingSubject::toString() const {
    std::string text = broker ? "broker " + std::to_string(*broker) : "";
    for (const auto& [label, part] : {std::pair{"client ", &clientId}, {"group ", &group}, {"topic ", &topic}}) {
        if (*part) {
            text.append(text.empty() ? "" : ", ").append(label).append((*part)->empty() ? "\"\"" : **part);
        }
    }
    return text.empty() ? "a client without an id" : text;
}

std::string subjectText(const Finding& finding) {
    if (finding.code == "CLUSTER_DISRUPTED") {
        return finding.cause == "moved" ? "the cluster" : "several groups or clients";
    }
    if (finding.subject == FindingSubject() && !finding.lines.empty() && !finding.cause.empty()) {
        const std::string& path = finding.lines.back().file;
        return path.substr(path.find_last_of("/\\") + 1);
    }
    if (finding.subject == FindingSubject() && finding.code == "BROKER_UNRESPONSIVE") {
        return "a broker";
    }
    const bool isOfSource = finding.code == "NOT_OBSERVED" || finding.code == "CLOCK_OFFSET" ||
                            (finding.code == "MALFORMED_FRAME" && finding.cause == "stream");
    return finding.subject == FindingSubject() && isOfSource ? "this source" : finding.subject.toString();
}

bool namesSharedCause(const Finding& finding) {
    const auto kind = findingKinds().find(finding.code + '/' + finding.cause);
    return kind != findingKinds().end() && kind->second.isSharedCause;
}

bool concernsGroup(const Finding& finding, const std::string& group) {
    return finding.subject.group == group || std::ranges::binary_search(finding.affectedGroups, group);
}

std::vector<FindingSpan> spansOfEpisodes(const Finding& finding) {
    if (finding.episodes.empty()) {
        return {{finding.timeMs, finding.timeMs, finding.timeMs, finding.memberId}};
    }
    std::vector<FindingSpan> spans;
    for (const FindingEpisode& episode : finding.episodes) {
        spans.push_back({episode.fromMs, episode.fromMs, episode.toMs, finding.memberId});
    }
    return spans;
}

namespace {

const Citation* bestCitation(const Finding& finding, bool needsExchange) {
    const auto rank = [](const Citation& citation) {
        return std::tuple(citation.isLatest, citation.place.line != nullptr, !citation.field.empty(),
                          citation.place.exchange != ExchangeId::None);
    };
    const Citation* best = nullptr;
    for (const Citation& citation : finding.citations) {
        const bool isWanted = !needsExchange || citation.place.exchange != ExchangeId::None;
        if (isWanted && (best == nullptr || rank(citation) >= rank(*best))) {
            best = &citation;
        }
    }
    return best;
}

}  // namespace

const Citation* mainCitation(const Finding& finding) {
    return bestCitation(finding, false);
}

const Citation* mainExchangeCitation(const Finding& finding) {
    return bestCitation(finding, true);
}

bool FindingPeriod::overlaps(std::int64_t fromMs, std::int64_t toMs) const {
    return isUndated(toMs) || (toMs >= sinceMs && fromMs <= untilMs);
}

void sortFindings(std::vector<Finding>& findings) {
    std::ranges::stable_sort(findings, std::greater(), [](const Finding& finding) {
        return std::pair(finding.severity, finding.effectOf.empty());
    });
}

}  // namespace brokerscope
