#include "ui/pages/compose/conversation/conversation_panel.h"

#include "core/workbench/client/write_outcome.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/conversation/holding_bar.h"
#include "ui/pages/compose/conversation/join_bar.h"
#include "ui/pages/compose/history/history_model.h"
#include "ui/pages/compose/request/send_confirmation.h"
#include "ui/pages/compose/request/step_row.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/request_draft.h"

#include <QDateTime>
#include <QPushButton>
#include <QVBoxLayout>

namespace brokerscope {

ConversationPanel::ConversationPanel(CurrentTab& current, RequestSender& sender, const Parts& parts, QWidget* parent)
    : QWidget(parent)
    , m_current(current)
    , m_parts(parts)
    , m_conversations(sender.workbench(), current.context().registry())
    , m_join(new JoinBar(current.draft(), parent)) {
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    hide();
    connect(&parts.tabs, &TabController::currentChanged, this, &ConversationPanel::offerJoin);
    connect(&parts.tabs, &TabController::currentChanged, this, &ConversationPanel::showSteps);
    connect(&current, &CurrentTab::responseChanged, this, &ConversationPanel::showSteps);
    connect(&parts.row, &StepRow::selected, this, &ConversationPanel::selectStep);
    connect(&m_steps, &StepButtons::selected, this, &ConversationPanel::openStep);
    // Steps that went with a dismissed message return to the response.
    const auto restoreSteps = [this] {
        if (const TabResponse* shown = m_current->response(); shown != nullptr && m_steps.next() == nullptr) {
            offerSteps(shown->reply);
        }
    };
    connect(&parts.messages, &MessageBar::cleared, this, restoreSteps, Qt::QueuedConnection);
    connect(&sender, &RequestSender::started, this, &ConversationPanel::followSending);
    connect(&sender, &RequestSender::finished, this, &ConversationPanel::takeResponse);
    connect(&m_conversations, &Conversations::ended, this, &ConversationPanel::showEnd);
    connect(&m_conversations, &Conversations::endedElsewhere, this, &ConversationPanel::showEndElsewhere);
    connect(&m_conversations, &Conversations::stepsChanged, this, &ConversationPanel::renewSteps);
    connect(&m_conversations, &Conversations::failed, this, &ConversationPanel::showFailure);
    connect(&m_conversations, &Conversations::changed, this, &ConversationPanel::showHoldings);
    connect(&m_conversations, &Conversations::cleared, this, &ConversationPanel::leaveCluster);
}

void ConversationPanel::offerJoin() {
    m_join->setOffered(!m_current->step && !m_current->isResponse() && !m_current.isEditingBytes());
}

void ConversationPanel::followSending(const SharedTab& tab) {
    if (auto& step = tab->step) {
        step->sentBody = m_current.fingerprint();
    }
    // As for a response: an address may be another cluster's, which the next steps would not reach.
    if (m_current.editors().target.contains(u':')) {
        return;
    }
    whenDone(
        tab->sending, this, [](const Result<SendResult>& /*result*/) {},
        [this, tab, sending = tab->sending, request = m_current.tree(), sentMs = QDateTime::currentMSecsSinceEpoch()] {
            if (mayHaveBeenSent(sending)) {
                m_conversations.addCancelled(request, sentMs, tab->conversation());
            }
        });
}

void ConversationPanel::takeResponse(const SharedTab& tab) {
    const SendResult result = tab->responses.back().result;
    const ConversationReply reply = m_conversations.add(result, tab->conversation());
    tab->responses.back().reply = reply;
    noteReply(result, reply);
    m_failure.clear();
    if (m_parts.response.isShowing(*result.exchange)) {
        showReply(reply);
        // An editor keeps the focus.
        if (m_steps.next() != nullptr && window()->focusWidget() == &m_parts.send) {
            m_steps.next()->setFocus(Qt::OtherFocusReason);
        }
    } else if (reply.note.isNotWritten) {
        m_parts.messages.showMessage(StatusKind::Warning, tr("Produce: not written."),
                                     QString::fromStdString(reply.note.text));
    }
    showSteps();
}

void ConversationPanel::leaveCluster(const QStringList& unconfirmedEnds) {
    for (const SharedTab& tab : m_parts.tabs.openAndClosed()) {
        for (TabResponse& response : tab->responses) {
            response.reply.conversation = nullptr;
            response.isOfEarlierConnection = true;
        }
    }
    endSteps(nullptr);
    m_steps.withdraw();
    if (!unconfirmedEnds.isEmpty()) {
        m_parts.messages.showMessage(StatusKind::Warning, unconfirmedEnds.join(u'\n'),
                                     tr("What is still open ends with its timeout."));
    }
    Q_EMIT cleared();
}

void ConversationPanel::showEnd(const SendResult& result, const ConversationReply& reply) {
    noteReply(result, reply);
    m_failure.clear();
    if (auto drafts = draftsOfFrame(m_current.draft().registry(), result.request);
        drafts && reply.conversation != nullptr && !m_parts.confirmation.isAsking()) {
        const Exchange& exchange = *result.exchange;
        const SharedTab tab = m_parts.tabs.makeTab({exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(0),
                                                    "auto", std::nullopt, std::move(drafts->body), std::nullopt});
        tab->step = {.conversation = reply.conversation, .hasEnded = reply.conversation->holding().empty()};
        tab->addResponse(result);
        tab->responses.back().reply = reply;
        addStep(tab, false);
        m_parts.response.inspector().focusView();
    } else {
        renewSteps(reply.conversation);
    }
    if (reply.conversation == nullptr || !reply.conversation->holding().empty() || hasProblem(*result.exchange)) {
        return;
    }
    const QString group = QString::fromStdString(reply.conversation->value("group"));
    MessageBar& bar = m_parts.messages;
    bar.showMessage(StatusKind::Ok,
                    group.isEmpty() ? tr("The transaction is aborted.") : tr("You have left %1.").arg(group));
    if (!group.isEmpty()) {
        connect(bar.addLink(tr("Show in timeline")), &QPushButton::clicked, this,
                [this, group] { Q_EMIT timelineWanted(group); });
    }
    connect(bar.addLink(tr("Save as collection…")), &QPushButton::clicked, this, &ConversationPanel::saveAsCollection);
}

void ConversationPanel::showEndElsewhere(const SharedConversation& conversation) {
    if (m_parts.confirmation.isAsking()) {
        return;
    }
    const std::string state = conversation->state();
    QString wording = tr("Your producer has no open transaction %1.");
    if (!state.empty()) {
        wording = state == "committed" ? tr("Transaction %1 is committed.") : tr("Transaction %1 is aborted.");
    }
    m_parts.messages.showMessage(state == "committed" ? StatusKind::Info : StatusKind::Warning,
                                 wording.arg(QString::fromStdString(conversation->value("transaction"))),
                                 tr("Reported by its coordinator (DescribeTransactions)."));
    m_steps.offer(m_parts.messages, conversation);
}

void ConversationPanel::noteReply(const SendResult& result, const ConversationReply& reply) {
    const bool hasFailed = hasProblem(*result.exchange) || reply.note.isNotWritten ||
                           writeOutcomeOf(m_current.draft().registry(), result) == WriteOutcome::PossibleDuplicate;
    if (reply.conversation != nullptr) {
        m_latest = reply.conversation;
    }
    Q_EMIT responded(result.exchange->apiKey.value_or(-1), hasFailed);
}

// Their ids are no longer valid.
void ConversationPanel::endSteps(const SharedConversation& conversation) {
    for (const SharedTab& tab : m_parts.tabs.openAndClosed()) {
        if (tab->step && (conversation == nullptr || tab->step->conversation == conversation)) {
            tab->step->hasEnded = true;
        }
    }
    showSteps();
}

// It takes the place of an earlier step of its API. `dropsEnded`: the conversation begins another round.
void ConversationPanel::addStep(const SharedTab& step, bool dropsEnded) {
    TabController& tabs = m_parts.tabs;
    tabs.capture();
    const SharedConversation conversation = step->conversation();
    SharedTab sibling = tabs.latest([&](const RequestTab& other) { return other.conversation() == conversation; });
    if (sibling == nullptr) {
        sibling = tabs.latest([&](const RequestTab& other) {
            return !other.responses.empty() && other.responses.back().reply.conversation == conversation;
        });
    }
    const auto isSpent = [&](const RequestTab& other) {
        if (!other.step || other.step->hasUnsentEdits || other.sending.isRunning()) {
            return false;
        }
        if (other.conversation() != conversation) {
            return !other.step->isHeld();
        }
        return other.apiKey == step->apiKey || (dropsEnded && other.step->hasEnded);
    };
    const SharedTab earlier = tabs.latest([&](const RequestTab& other) {
        return other.apiKey == step->apiKey && other.conversation() == conversation && isSpent(other);
    });
    if (earlier != nullptr) {
        step->link->assertions = earlier->link->assertions;
        step->responses.insert(step->responses.begin(), earlier->responses.begin(), earlier->responses.end());
        step->shownResponse = step->shownResponse ? std::optional(step->responses.size() - 1) : std::nullopt;
    }
    sibling != nullptr ? tabs.addStep(step, sibling, isSpent) : tabs.open(step);
    step->step->openedBody = m_current.fingerprint();
    showSteps();
}

void ConversationPanel::showSteps() {
    QList<StepRow::Step> shown;
    const QList<SharedTab> steps = stepsOfTab(m_current.tab());
    for (const SharedTab& step : steps.size() > 1 ? steps : QList<SharedTab>()) {
        StepRow::Step& added = shown.emplace_back();
        added.name = QString::fromStdString(m_current.draft().registry().api(step->apiKey)->name);
        if (const TabResponse* response = step->response()) {
            const bool hasFailed = hasProblem(*response->result.exchange) || response->reply.note.isNotWritten;
            added.outcome = hasFailed ? StatusKind::Error : StatusKind::Ok;
        }
    }
    m_parts.row.setSteps(shown, steps.indexOf(m_current.tab()));
}

void ConversationPanel::selectStep(qsizetype position) {
    if (const SharedTab step = stepsOfTab(m_current.tab()).value(position)) {
        m_parts.tabs.select(step);
    }
    showSteps();
}

void ConversationPanel::showReply(const ConversationReply& reply) {
    MessageBar& bar = m_parts.response.outcome();
    const QString note = QString::fromStdString(reply.note.text);
    if (reply.note.isNotWritten) {
        m_parts.response.showWarning(tr("Not written: %1").arg(bar.cause()), note);
    } else if (!note.isEmpty()) {
        bar.setNextStep(note);
    }
    offerSteps(reply);
}

void ConversationPanel::offerSteps(const ConversationReply& reply) {
    // Once it holds nothing, what follows belongs to its last response alone.
    const SharedConversation& conversation = reply.conversation;
    if (MessageBar& bar = m_parts.response.outcome();
        conversation != nullptr && !bar.isHidden() &&
        (!conversation->holding().empty() || conversation->turnCount() == reply.turnCount)) {
        m_steps.offer(bar, conversation);
    }
}

// Only the buttons: the text is about the response.
void ConversationPanel::renewSteps(const SharedConversation& conversation) {
    if (const TabResponse* shown = m_current->response();
        shown != nullptr && shown->reply.conversation == conversation) {
        conversation->holding().empty() ? m_steps.withdraw() : offerSteps(shown->reply);
    }
}

void ConversationPanel::openStep(const SharedConversation& conversation, const std::string& step) {
    auto request = m_conversations.request(*conversation, step);
    if (!request) {
        m_parts.messages.showMessage(StatusKind::Error, QString::fromStdString(request.error().text()));
        return;
    }
    TabController& tabs = m_parts.tabs;
    const SharedTab tab =
        tabs.makeTab({request->apiKey, request->version, "auto", std::nullopt, std::move(request->body), std::nullopt});
    tab->step = {conversation, request->isRoutine};
    tab->placeholder = request->exampleTopic.empty()
                           ? tr("Filled in from the conversation. Check it, then send it.")
                           : tr("Filled in from the conversation. Enter the topic, then send it.");
    addStep(tab, true);

    QHash<QString, QString> origins;
    for (const auto& [path, api] : request->origins) {
        origins.insert(QString::fromStdString(path), tr("from %1").arg(QString::fromStdString(api)));
    }
    m_current.draft().setOrigins(origins);
    if (!request->exampleTopic.empty()) {
        Q_EMIT inputWanted(topicField(request->exampleTopic));
        return;
    }
    Q_EMIT fieldsFilled(origins.keys());
    if (!m_parts.send.isEnabled() || !m_parts.confirmation.askIfNeeded()) {
        m_parts.send.setFocus(Qt::OtherFocusReason);
    }
}

QString ConversationPanel::topicField(const std::string& topic) const {
    const QString id = QString::fromStdString(topic + ".topicId");
    return m_current.draft().node(m_current.draft().indexOfPath(id)).isValid()
               ? id
               : QString::fromStdString(topic + ".name");
}

void ConversationPanel::showFailure(const SharedConversation& conversation, const QString& message) {
    if (const TabResponse* shown = m_current->response();
        shown != nullptr && shown->reply.conversation == conversation) {
        const auto& errors = shown->result.exchange->errors.findings;
        const ErrorCodeInfo* error = errors.empty() ? nullptr : m_current.draft().registry().errorCode(errors[0].code);
        if (error != nullptr && message.contains(QString::fromStdString(error->name)) && m_steps.next() != nullptr) {
            return;  // the response on screen has this error and its advice
        }
    }
    // A question that is open is not replaced under the user's pointer.
    if (!m_parts.confirmation.isAsking() && std::exchange(m_failure, message) != message) {
        const QString ended = conversation->value("group").empty() ? tr("Your producer has no open transaction.")
                                                                   : tr("You are no longer a member of the group.");
        m_parts.messages.showMessage(StatusKind::Warning, message, conversation->holding().empty() ? ended : QString());
        m_steps.offer(m_parts.messages, conversation);
    }
}

void ConversationPanel::showHoldings() {
    std::vector<SharedConversation> held = m_conversations.held();
    setVisible(!held.empty());
    for (HoldingBar* bar : findChildren<HoldingBar*>()) {
        const SharedConversation conversation = bar->conversation();
        if (std::ranges::count(held, conversation) == 0) {
            delete bar;
            endSteps(conversation);
        } else if (bar->isOutdated()) {
            delete bar;
        } else {
            std::erase(held, conversation);
        }
    }
    for (const SharedConversation& conversation : held) {
        auto* bar = new HoldingBar(m_conversations, conversation, this);
        connect(bar, &HoldingBar::timelineWanted, this, &ConversationPanel::timelineWanted);
        layout()->addWidget(bar);
    }
}

void ConversationPanel::saveAsCollection() {
    if (m_latest == nullptr || m_latest->collection({}).files.empty()) {
        m_parts.messages.showMessage(StatusKind::Info, tr("There is no conversation yet."),
                                     tr("Start one with JoinGroup, InitProducerId or ListOffsets."));
        return;
    }
    Q_EMIT collectionCreated(
        m_latest->collection(QDateTime::currentDateTime().toString(u"'conversation-'yyyyMMdd-HHmmss").toStdString()));
}

}  // namespace brokerscope
