#include "ui/pages/compose/conversations.h"

#include "core/exchange/exchange_annotation.h"
#include "core/topology/node_values.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/parts/request_draft.h"

#include <algorithm>

namespace brokerscope {

Conversations::Conversations(Workbench& workbench, const SchemaRegistry& registry, QObject* parent)
    : QObject(parent), m_workbench(workbench), m_registry(registry) {
    connect(&workbench, &Workbench::clusterChanged, this, [this](const ClusterView& view) { m_view = view; });
    connect(&workbench, &Workbench::aboutToLeaveCluster, this, [this] {
        endAll();
        m_view = {};
        Q_EMIT cleared();
        Q_EMIT changed();
    });
}

Conversations::~Conversations() {
    endAll();
}

SharedConversation Conversations::add(const SendResult& result, const SharedConversation& opened, bool isBackground) {
    constexpr std::size_t kMaxConversations = 50;
    const Exchange& exchange = *result.exchange;
    const ApiInfo* api = m_registry.api(exchange.apiKey.value_or(-1));
    // An address that the user names may be another cluster's, which the next steps would not reach.
    const bool isOfCluster = m_view.snapshot != nullptr && (exchange.annotation == nullptr ||
                                                            exchange.annotation->target.find(':') == std::string::npos);
    if (api == nullptr || !isOfCluster || result.request == nullptr || result.response == nullptr ||
        result.request->hasErrors() || failureOf(exchange, result.response.get())) {
        return nullptr;
    }
    const ErrorCodeInfo* error =
        exchange.errors.findings.empty() ? nullptr : m_registry.errorCode(exchange.errors.findings.front().code);
    const ConversationTurn turn{m_registry,
                                *m_view.snapshot,
                                api->name,
                                exchange.apiVersion.value_or(0),
                                bodyOf(result.request),
                                bodyOf(result.response),
                                exchange.errors.isEmpty() ? ""
                                : error != nullptr        ? error->name
                                                          : "unknown"};
    const auto known = std::ranges::find_if(
        m_all, [&](const SharedConversation& one) { return one->owns(turn).value_or(one == opened); });
    SharedConversation conversation = known != m_all.end() ? *known : std::make_shared<Conversation>();
    if (!conversation->add(turn, isBackground)) {
        return nullptr;
    }
    if (known == m_all.end()) {
        const auto idle =
            std::ranges::find_if(m_all, [](const SharedConversation& one) { return one->holding().empty(); });
        if (m_all.size() >= kMaxConversations && idle != m_all.end()) {
            m_all.erase(idle);
        }
        m_all.push_back(conversation);
    }
    Q_EMIT changed();
    return conversation;
}

Result<ConversationRequest> Conversations::request(const Conversation& conversation, const std::string& step) const {
    return conversation.request(
        step, m_registry, [this](int apiKey) { return startingVersion(m_registry, m_view.versions.get(), apiKey); });
}

std::vector<SharedConversation> Conversations::held() const {
    std::vector<SharedConversation> held = m_all;
    std::erase_if(held, [](const SharedConversation& one) { return one->holding().empty(); });
    return held;
}

QFuture<Result<SendResult>> Conversations::send(const Conversation& conversation, const std::string& step,
                                                bool isBackground, std::chrono::milliseconds timeout) {
    auto prepared = request(conversation, step);
    if (!prepared) {
        return onPool([error = prepared.error()] { return Result<SendResult>(tl::unexpected(error)); });
    }
    SendRequest sent;
    sent.apiKey = prepared->apiKey;
    sent.version = prepared->version;
    sent.body = std::move(prepared->body);
    sent.isInternal = isBackground;
    sent.timeout = timeout;
    return m_workbench.send(std::move(sent));
}

void Conversations::follow(const SharedConversation& conversation, const std::string& step, bool isBackground) {
    whenDone(send(*conversation, step, isBackground), this,
             [this, conversation, isBackground](const Result<SendResult>& result) {
                 // The response to a heartbeat may arrive after the leave, or from the previous cluster.
                 if (std::ranges::count(m_all, conversation) == 0 ||
                     (isBackground && (m_heartbeating.erase(conversation) == 0 || conversation->holding().empty()))) {
                     return;
                 }
                 if (!result) {
                     Q_EMIT failed(conversation, QString::fromStdString(result.error().text()));
                     return;
                 }
                 const auto steps = conversation->nextSteps();
                 add(*result, conversation, isBackground);
                 if (isBackground && steps != conversation->nextSteps()) {
                     Q_EMIT stepsChanged(conversation);
                 }
                 if (const QString error = errorText(m_registry, *result->exchange); !error.isEmpty()) {
                     Q_EMIT failed(conversation, tr("%1: %2").arg(apiText(m_registry, *result->exchange), error));
                 }
                 if (!isBackground) {
                     Q_EMIT ended(*result, conversation);
                 }
             });
}

void Conversations::heartbeat(const SharedConversation& conversation) {
    if (const std::string step = conversation->heartbeatStep();
        !step.empty() && m_heartbeating.insert(conversation).second) {
        follow(conversation, step, true);
    }
}

void Conversations::end(const SharedConversation& conversation) {
    for (const std::string& step : conversation->endSteps()) {
        follow(conversation, step, false);
    }
}

void Conversations::endAll() {
    constexpr std::chrono::seconds kTimeout{2};
    std::vector<QFuture<Result<SendResult>>> sent;
    for (const SharedConversation& conversation : std::exchange(m_all, {})) {
        for (const std::string& step : conversation->endSteps()) {
            sent.push_back(send(*conversation, step, false, kTimeout));
        }
    }
    m_heartbeating.clear();
    for (auto& future : sent) {
        future.waitForFinished();
    }
}

}  // namespace brokerscope
