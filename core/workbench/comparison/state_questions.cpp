#include "core/workbench/comparison/state_questions.h"

#include "core/exchange/brokers/node_values.h"
#include "core/storage/consumer_offsets/fact_list.h"
#include "core/workbench/comparison/metadata_questions.h"
#include "core/workbench/comparison/share_questions.h"
#include "core/workbench/comparison/transaction_questions.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

struct QuestionsOfTopic {
    std::string_view word;
    std::vector<StateQuestion> (*make)(const ToldState::States&, const ClusterSnapshot&);
};
constexpr std::array kQuestions{QuestionsOfTopic{"transactions", transactionQuestions},
                                QuestionsOfTopic{"share", shareQuestions},
                                QuestionsOfTopic{"metadata", metadataQuestions}};

}  // namespace

StateQuestion askedOf(RequestTarget target, std::string about, std::int16_t apiKey, std::string body,
                      std::function<std::int64_t(const NodeRef&, ToldState&)> take) {
    return {.about = std::move(about),
            .request = {.apiKey = apiKey, .body = std::move(body), .target = std::move(target)},
            .take = std::move(take)};
}

RequestTarget brokerTarget(std::int32_t id) {
    RequestTarget target;
    target.kind = TargetKind::Broker;
    target.brokerId = id;
    return target;
}

std::string quotedText(const std::string& text) {
    FactJson json;
    json.text(text);
    return json.take();
}

std::vector<StateQuestion> stateQuestions(std::string_view word, const ToldState::States& states,
                                          const ClusterSnapshot& cluster) {
    const auto found = std::ranges::find(kQuestions, word, &QuestionsOfTopic::word);
    return found == kQuestions.end() ? std::vector<StateQuestion>() : found->make(states, cluster);
}

void takeAnswer(const SchemaRegistry& registry, const StateQuestion& question, const Result<SendResult>& result,
                ToldState& told) {
    const auto refuse = [&](const std::string& why) { told.unanswered(fmt::format("{}: {}", question.about, why)); };
    if (!result) {
        refuse(result.error().text());
        return;
    }
    if (const auto failed = failureOf(*result->exchange)) {
        refuse(failed->text());
        return;
    }
    const NodeRef body = result->response != nullptr ? bodyOf(result->response) : NodeRef();
    if (!body.isValid()) {
        refuse("the response cannot be decoded");
        return;
    }
    const std::int64_t code = question.take(body, told);
    if (code != 0 && std::ranges::find(question.meansNothing, code) == question.meansNothing.end()) {
        refuse(registry.errorName(static_cast<int>(code)));
    }
}

}  // namespace brokerscope
