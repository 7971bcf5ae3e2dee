#include "ui/pages/compose/tabs/request_tab.h"

#include "core/exchange/recording/used_topic_names.h"

#include <algorithm>
#include <array>

namespace brokerscope {

bool RequestTab::isReusable() const {
    if (isSending() || !otherSteps.isEmpty()) {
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

std::optional<StoredExchange> RequestTab::lastResponse() const {
    // An unsent step has the responses of the step that it replaced.
    if (step && !shownResponse && step->sentBody.empty()) {
        return std::nullopt;
    }
    const auto last = std::find_if(responses.rbegin(), responses.rend(), [](const TabResponse& response) {
        return !response.isCaptured && !response.cluster.isSecond();
    });
    if (last == responses.rend()) {
        return responseOfEarlierRun;
    }
    const Exchange& exchange = *last->result.exchange;
    return StoredExchange{exchange.times.wallMs, static_cast<std::uint64_t>(exchange.id), exchange.broker.toString()};
}

const TabResponse* RequestTab::counterpartOf(const TabResponse& response) const {
    const auto found = std::ranges::find(responses, response.counterpart,
                                         [](const TabResponse& other) { return other.result.exchange; });
    return found != responses.end() ? &*found : nullptr;
}

EntityNames RequestTab::responseNames(EntityNames ofCluster) const {
    if (shownResponse) {
        ofCluster.topicById.insert(responses[*shownResponse].storedNames.topicById);
    }
    return ofCluster;
}

TabResponse historyResponse(const std::shared_ptr<const Exchange>& exchange, std::shared_ptr<const ValueTree> request,
                            std::shared_ptr<const ValueTree> response) {
    EntityNames names;
    for (const auto& [id, name] : usedTopicNames(response, exchange->topicNames.get())) {
        names.topicById.insert(QString::fromStdString(id.toString()), QString::fromStdString(name));
    }
    const BrokerInfo broker{exchange->brokerId, exchange->broker, std::nullopt, false};
    return {.result = {exchange, std::move(request), std::move(response), broker, {}, {}},
            .storedNames = std::move(names)};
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

void RequestTab::addResponses(std::optional<TabResponse> own, std::optional<TabResponse> second) {
    std::array ordered{&second, &own};
    if (own && second) {
        own->counterpart = second->result.exchange;
        second->counterpart = own->result.exchange;
        if (own->result.response == nullptr && second->result.response != nullptr) {
            std::ranges::reverse(ordered);
        }
    }
    for (std::optional<TabResponse>* response : ordered) {
        if (*response) {
            addResponse((*response)->result);
            responses.back() = std::move(**response);
        }
    }
}

}  // namespace brokerscope
