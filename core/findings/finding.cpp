#include "core/findings/finding.h"

#include <tuple>

namespace brokerscope {

std::string FindingSubject::toString() const {
    std::string text;
    for (const auto& [label, part] : {std::pair{"client ", &clientId}, {"group ", &group}, {"topic ", &topic}}) {
        if (*part) {
            text.append(text.empty() ? "" : ", ").append(label).append(**part);
        }
    }
    return text.empty() ? "a client without an id" : text;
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

}  // namespace brokerscope
