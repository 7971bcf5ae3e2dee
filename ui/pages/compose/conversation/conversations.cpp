#include "ui/pages/compose/conversation/conversations.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/exchange_annotation.h"
#include "core/exchange/frame_facts.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/await_result.h"
#include "core/workbench/client/write_outcome.h"
#include "ui/models/base/pool_work.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/request_draft.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool hasTransactionV2(const SchemaRegistry& registry, const BrokerVersions* versions) {
    constexpr int kTransactionV2 = 2;
    const BrokerFeature* feature = versions != nullptr ? versions->feature("transaction.version") : nullptr;
    return feature != nullptr && feature->finalized.value_or(0) >= kTransactionV2 &&
           startingVersion(registry, versions, api_key::kProduce) >= kImplicitAddVersion;
}

}  // namespace

Conversations::Conversations(Workbench& workbench, const SchemaRegistry& registry, QObject* parent)
    : QObject(parent), m_workbench(workbench), m_registry(registry) {
    connect(&workbench, &Workbench::clusterChanged, this, [this](const ClusterView& view) { m_view = view; });
    connect(&workbench, &Workbench::aboutToLeaveCluster, this, [this] {
        const QStringList unconfirmed = endAll();
        m_view = {};
        Q_EMIT changed();
        Q_EMIT cleared(unconfirmed);
    });
}

Conversations::~Conversations() {
    endAll();
}

ConversationReply Conversations::add(const SendResult& result, const SharedConversation& opened, bool isBackground) {
    const Exchange& exchange = *result.exchange;
    const ApiInfo* api = m_registry.api(exchange.apiKey.value_or(-1));
    // An address that the user names may be another cluster's, which the next steps would not reach.
    const bool isOfCluster = m_view.snapshot != nullptr && (exchange.annotation == nullptr ||
                                                            exchange.annotation->target.find(':') == std::string::npos);
    if (api == nullptr || !isOfCluster || result.request == nullptr || result.request->hasErrors()) {
        return {};
    }
    ConversationTurn turn{m_registry,
                          *m_view.snapshot,
                          api->name,
                          exchange.apiVersion.value_or(0),
                          bodyOf(result.request),
                          {},
                          kNoResponseError,
                          exchange.times.wallMs,
                          hasTransactionV2(m_registry, m_view.versions.get())};
    if (result.response != nullptr && !failureOf(exchange, result.response.get())) {
        turn.response = bodyOf(result.response);
        turn.error.clear();
        if (!exchange.errors.findings.empty()) {
            const ErrorCodeInfo* error = m_registry.errorCode(exchange.errors.findings.front().code);
            turn.error = error != nullptr ? error->name : "unknown";
        }
    }
    return addTurn(turn, opened, isBackground);
}

void Conversations::addCancelled(const std::shared_ptr<const ValueTree>& request, std::int64_t sentMs,
                                 const SharedConversation& opened) {
    if (m_view.snapshot == nullptr || request == nullptr || request->hasErrors()) {
        return;
    }
    const FrameFacts header = frameFacts(*request->bytes);
    if (const ApiInfo* api = m_registry.api(header.apiKey.value_or(-1))) {
        addTurn({m_registry,
                 *m_view.snapshot,
                 api->name,
                 header.apiVersion.value_or(0),
                 bodyOf(request),
                 {},
                 kNoResponseError,
                 sentMs,
                 hasTransactionV2(m_registry, m_view.versions.get())},
                opened, false);
    }
}

ConversationReply Conversations::addTurn(const ConversationTurn& turn, const SharedConversation& opened,
                                         bool isBackground) {
    constexpr std::size_t kMaxConversations = 50;
    const auto known = std::ranges::find_if(
        m_all, [&](const SharedConversation& one) { return one->owns(turn).value_or(one == opened); });
    const SharedConversation conversation = known != m_all.end() ? *known : std::make_shared<Conversation>();
    const auto note = conversation->add(turn, isBackground);
    if (!note) {
        // Its steps remain the way on.
        return {known != m_all.end() ? conversation : nullptr, {}, conversation->turnCount()};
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
    return {conversation, *note, conversation->turnCount()};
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
        return onPool([error = prepared.error()] { return Result<SendResult>(std::unexpected(error)); });
    }
    SendRequest sent;
    sent.apiKey = prepared->apiKey;
    sent.version = prepared->version;
    sent.body = std::move(prepared->body);
    sent.isInternal = isBackground;
    sent.timeout = timeout;
    return m_workbench.send(std::move(sent));
}

// Empty: it succeeded.
QString Conversations::problemOf(const QFuture<Result<SendResult>>& sending) const {
    const Result<SendResult> result = sending.result();
    if (!result) {
        const WriteOutcome outcome = writeOutcomeWithoutResult(true, mayHaveBeenSent(sending));
        return tr("%1. %2").arg(QString::fromStdString(result.error().text()),
                                QString::fromUtf8(writeOutcomeText(outcome)));
    }
    const QString error = errorText(m_registry, *result->exchange);
    const QString outcome = QString::fromUtf8(writeOutcomeText(writeOutcomeOf(m_registry, *result)));
    return error.isEmpty() ? QString()
                           : tr("%1: %2. %3").arg(apiText(m_registry, *result->exchange), error, outcome).trimmed();
}

void Conversations::heartbeat(const SharedConversation& conversation) {
    const std::string step = conversation->heartbeatStep();
    const bool isTransaction = conversation->holding() == "transaction";
    const bool canDescribe =
        m_view.versions != nullptr && m_view.versions->api(api_key::kDescribeTransactions) != nullptr;
    if (step.empty() || (isTransaction && !canDescribe) || !m_heartbeating.insert(conversation).second) {
        return;
    }
    whenDone(send(*conversation, step, true), this,
             [this, conversation, isTransaction, turns = conversation->turnCount()](const Result<SendResult>& result) {
                 // The response may arrive after the leave, or from the previous cluster, or describe a transaction as
                 // it was before the user's latest request.
                 if (m_heartbeating.erase(conversation) > 0 && !conversation->holding().empty() &&
                     (!isTransaction || turns == conversation->turnCount())) {
                     takeHeartbeat(conversation, result);
                 }
             });
}

void Conversations::takeHeartbeat(const SharedConversation& conversation, const Result<SendResult>& result) {
    const bool isTransaction = conversation->holding() == "transaction";
    const auto steps = conversation->nextSteps();
    if (result) {
        add(*result, conversation, true);
    }
    if (steps != conversation->nextSteps()) {
        Q_EMIT stepsChanged(conversation);
    }
    // A check that fails changes nothing for the user.
    if (isTransaction) {
        if (conversation->holding().empty()) {
            Q_EMIT endedElsewhere(conversation);
        }
    } else if (!result) {
        Q_EMIT failed(conversation, QString::fromStdString(result.error().text()));
    } else if (const QString error = errorText(m_registry, *result->exchange); !error.isEmpty()) {
        Q_EMIT failed(conversation, tr("%1: %2").arg(apiText(m_registry, *result->exchange), error));
    }
}

void Conversations::end(const SharedConversation& conversation) {
    for (const std::string& step : conversation->endSteps()) {
        const auto sending = send(*conversation, step, false);
        whenDone(sending, this, [this, conversation, sending](const Result<SendResult>& /*result*/) {
            if (std::ranges::count(m_all, conversation) > 0) {
                takeEnd(conversation, sending);
            }
        });
    }
}

void Conversations::takeEnd(const SharedConversation& conversation, const QFuture<Result<SendResult>>& sending) {
    if (const Result<SendResult> result = sending.result()) {
        Q_EMIT ended(*result, add(*result, conversation));
    }
    if (const QString problem = problemOf(sending); !problem.isEmpty()) {
        Q_EMIT failed(conversation, problem);
    }
}

QStringList Conversations::endAll() {
    constexpr std::chrono::seconds kTimeout{2};
    std::vector<std::pair<QString, QFuture<Result<SendResult>>>> sent;
    for (const SharedConversation& conversation : std::exchange(m_all, {})) {
        const QString what =
            conversation->holding() == "transaction"
                ? tr("Aborting transaction %1").arg(QString::fromStdString(conversation->value("transaction")))
                : tr("Leaving %1").arg(QString::fromStdString(conversation->value("group")));
        for (const std::string& step : conversation->endSteps()) {
            sent.emplace_back(what, send(*conversation, step, false, kTimeout));
        }
    }
    m_heartbeating.clear();
    QStringList unconfirmed;
    for (auto& [what, sending] : sent) {
        std::ignore = awaitResult(sending);
        if (const QString problem = problemOf(sending); !problem.isEmpty()) {
            unconfirmed.append(tr("%1: %2").arg(what, problem));
        }
    }
    return unconfirmed;
}

}  // namespace brokerscope
