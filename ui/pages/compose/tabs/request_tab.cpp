#include "ui/pages/compose/tabs/request_tab.h"

#include <algorithm>

namespace brokerscope {

bool RequestTab::isReusable() const {
    if (sending.isRunning() || !otherSteps.isEmpty()) {
        return false;
    }
    return step ? !step->isHeld() && !step->hasUnsentEdits : stored.isPreview;
}

bool RequestTab::standsForApi() const {
    if (isPastStep || isResponse()) {
        return false;
    }
    return !step || step->isHeld() || (step->hasUnsentEdits && !step->hasEnded);
}

bool RequestTab::isStorable() const {
    return !step || !otherSteps.isEmpty() || (standsForApi() && !step->isHeld());
}

QList<SharedTab> stepsOfTab(const SharedTab& tab) {
    QList<SharedTab> steps = tab->otherSteps;
    steps.append(tab);
    std::ranges::sort(steps, {}, &RequestTab::stepNumber);
    return steps;
}

void RequestTab::addResponse(const SendResult& result) {
    std::erase_if(responses, [&result](const TabResponse& known) { return known.result.exchange == result.exchange; });
    responses.push_back({result});
    const auto bytesOf = [](const TabResponse& response) {
        return response.result.exchange->requestBytes() + response.result.exchange->responseBytes();
    };
    std::uint64_t bytes = 0;
    for (const TabResponse& response : responses) {
        bytes += bytesOf(response);
    }
    while (responses.size() > kMaxResponses || (responses.size() > 2 && bytes > kMaxResponseBytes)) {
        bytes -= bytesOf(responses.front());
        responses.pop_front();
    }
    shownResponse = responses.size() - 1;
}

}  // namespace brokerscope
