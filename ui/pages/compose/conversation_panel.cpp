#include "ui/pages/compose/conversation_panel.h"

#include "core/topology/node_values.h"
#include "core/value/json_writer.h"
#include "ui/pages/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/holding_bar.h"
#include "ui/pages/compose/response_panel.h"
#include "ui/pages/compose/target_box.h"
#include "ui/pages/history/history_model.h"
#include "ui/pages/parts/exchange_texts.h"

#include <QDateTime>
#include <QPushButton>
#include <QVBoxLayout>

namespace brokerscope {

ConversationPanel::ConversationPanel(ComposePage& page, Workbench& workbench, const SchemaRegistry& registry)
    : QWidget(&page), m_page(page), m_conversations(workbench, registry) {
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    hide();
    connect(&page, &ComposePage::answered, this, [this](const SendResult& result) {
        const int apiKey = result.exchange->apiKey.value_or(-1);
        const SharedConversation conversation = m_conversations.add(result, m_opened[apiKey]);
        keep(result, conversation);
        m_failure.clear();
        if (apiKey == m_page.apiKey()) {
            offerSteps(m_page.response().outcome(), conversation);
        }
    });
    connect(&m_conversations, &Conversations::ended, this, &ConversationPanel::showEnd);
    connect(&m_conversations, &Conversations::stepsChanged, this, [this](const SharedConversation& conversation) {
        const auto last = m_responses.find(m_page.apiKey());
        if (MessageBar& bar = m_page.response().outcome();
            last != m_responses.end() && last->second.conversation == conversation && !bar.cause().isEmpty()) {
            bar.showMessage(bar.kind(), bar.cause());
            offerSteps(bar, conversation);
        }
    });
    connect(&m_conversations, &Conversations::failed, this, &ConversationPanel::showFailure);
    connect(&m_conversations, &Conversations::changed, this, &ConversationPanel::showHoldings);
    connect(&m_conversations, &Conversations::cleared, this, [this] {
        m_responses.clear();
        m_opened.clear();
        m_routineBody.clear();
        for (QPushButton* step : m_page.findChildren<QPushButton*>(QStringLiteral("step"))) {
            step->hide();
        }
        Q_EMIT cleared();
    });
}

void ConversationPanel::showEnd(const SendResult& result, const SharedConversation& conversation) {
    keep(result, conversation);
    showLastResponse(m_page.apiKey());
    if (!conversation->holding().empty() || hasProblem(*result.exchange)) {
        return;
    }
    const QString group = QString::fromStdString(conversation->value("group"));
    MessageBar& bar = m_page.messages();
    bar.showMessage(StatusKind::Ok,
                    group.isEmpty() ? tr("The transaction is aborted.") : tr("You have left %1.").arg(group));
    if (!group.isEmpty()) {
        connect(bar.addAction(tr("Show in timeline")), &QPushButton::clicked, this,
                [this, group] { Q_EMIT timelineWanted(group); });
    }
    connect(bar.addAction(tr("Save as collection…")), &QPushButton::clicked, this,
            &ConversationPanel::saveAsCollection);
}

void ConversationPanel::keep(const SendResult& result, const SharedConversation& conversation) {
    const int apiKey = result.exchange->apiKey.value_or(-1);
    m_responses.insert_or_assign(apiKey, LastResponse{result, conversation});
    m_latest = conversation != nullptr ? conversation : m_latest;
    Q_EMIT responded(apiKey, hasProblem(*result.exchange));
}

bool ConversationPanel::showLastResponse(int apiKey) {
    const auto last = m_responses.find(apiKey);
    if (last == m_responses.end()) {
        return false;
    }
    m_page.response().showResult(last->second.result,
                                 tr("sent %1").arg(historyTimeText(last->second.result.exchange->times.wallMs)));
    offerSteps(m_page.response().outcome(), last->second.conversation);
    return true;
}

void ConversationPanel::offerSteps(MessageBar& bar, const SharedConversation& conversation) {
    constexpr std::size_t kMaxButtons = 3;
    if (conversation == nullptr) {
        return;
    }
    if (!conversation->note().empty()) {
        bar.setNextStep(QString::fromStdString(conversation->note()));
    }
    const std::vector<Conversation::Step> steps = conversation->nextSteps();
    for (std::size_t at = 0, letters = 0;
         at < std::min(steps.size(), kMaxButtons) && (letters += steps[at].label.size()) < 45; ++at) {
        const QString label = QString::fromStdString(steps[at].label);
        QPushButton* button = bar.addAction(at == 0 ? tr("Next: %1").arg(label) : label);
        button->setObjectName(QStringLiteral("step"));
        button->setDefault(at == 0);
        button->setToolTip(tr("Fill in this request. It is sent when you click Send"));
        connect(
            button, &QPushButton::clicked, this,
            [this, conversation, step = steps[at].id] { openStep(conversation, step); }, Qt::QueuedConnection);
    }
}

void ConversationPanel::openStep(const SharedConversation& conversation, const std::string& step) {
    auto request = m_conversations.request(*conversation, step);
    if (!request) {
        m_page.messages().showMessage(StatusKind::Error, QString::fromStdString(request.error().text()));
        return;
    }
    m_page.collection().forgetFile();
    m_page.messages().clear();
    m_page.openComposed(
        {request->apiKey, request->version, "auto", std::nullopt, std::move(request->body), std::nullopt},
        tr("Filled in from the conversation. Check it, then send it."));
    QHash<QString, QString> origins;
    for (const auto& [path, api] : request->origins) {
        origins.insert(QString::fromStdString(path), tr("from %1").arg(QString::fromStdString(api)));
    }
    m_page.draft().setOrigins(origins);
    m_opened[request->apiKey] = conversation;
    m_routineBody = request->isRoutine ? formBody() : std::string();
}

// With the header, whose fields can make it another request.
std::string ConversationPanel::formBody() const {
    const auto frame = m_page.draft().preview();
    constexpr std::size_t kApiAndVersionEnd = 8;
    return frame == nullptr ? std::string()
                            : std::string(asText(*frame->bytes).substr(0, kApiAndVersionEnd)) + toJson(bodyOf(frame));
}

bool ConversationPanel::isRoutineStep() const {
    return !m_routineBody.empty() && !m_page.isEditingBytes() && m_page.target().value() == u"auto" &&
           formBody() == m_routineBody;
}

void ConversationPanel::showFailure(const SharedConversation& conversation, const QString& message) {
    // A question that is open is not replaced under the user's pointer.
    if (!m_page.isAsking() && std::exchange(m_failure, message) != message) {
        m_page.messages().showMessage(StatusKind::Warning, message,
                                      conversation->holding().empty() ? tr("The coordinator has ended it already.")
                                                                      : QString());
        offerSteps(m_page.messages(), conversation);
    }
}

void ConversationPanel::showHoldings() {
    std::vector<SharedConversation> held = m_conversations.held();
    setVisible(!held.empty());
    for (HoldingBar* bar : findChildren<HoldingBar*>()) {
        if (std::erase(held, bar->conversation()) == 0) {
            delete bar;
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
        m_page.messages().showMessage(StatusKind::Info, tr("There is no conversation yet."),
                                      tr("Start one with JoinGroup, InitProducerId or ListOffsets."));
        return;
    }
    m_page.collectionInSight().addTemplate(
        m_latest->collection(QDateTime::currentDateTime().toString(u"'conversation-'yyyyMMdd-HHmmss").toStdString()));
}

}  // namespace brokerscope
