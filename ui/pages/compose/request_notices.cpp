#include "ui/pages/compose/request_notices.h"

#include "core/exchange/brokers/named_topic_ids.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_nulls.h"
#include "core/workbench/preview/preview_rules.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/send_confirmation.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {
namespace {

// The first topic id that is zero and has no name beside it. Invalid: there is none.
NodeRef zeroTopicIdIn(const NodeRef& node) {
    if (!node.isValid() || node.isNull()) {
        return {};
    }
    if (node.kind() == NodeKind::Uuid) {
        const FieldSpec& field = *node.field()->spec;
        const NodeRef owner = node.parent();
        bool isNamed = false;
        for (std::size_t i = 0; owner.kind() == NodeKind::Struct && i < owner.childCount(); ++i) {
            const FieldLayout* sibling = owner.child(i).field();
            isNamed = isNamed || (sibling != nullptr && fieldEntity(*sibling->spec) == "topicName");
        }
        return fieldEntity(field) == "topicId" && Uuid::fromBytes(node.content()).isZero() && !isNamed ? node
                                                                                                       : NodeRef();
    }
    for (std::size_t i = 0; i < node.childCount(); ++i) {
        if (NodeRef found = zeroTopicIdIn(node.child(i)); found.isValid()) {
            return found;
        }
    }
    return {};
}

}  // namespace

// Once for each tab and cluster: the address may have been typed while another one was connected.
void RequestNotices::warnOfTypedAddress() {
    const auto& cluster = m_current.cluster().snapshot;
    if (cluster == nullptr ||
        std::exchange(m_current.tab()->shownAtCluster, cluster->answeredBy) == cluster->answeredBy) {
        return;
    }
    const RequestTarget typed = m_parts.target.target().value_or(RequestTarget());
    if (typed.kind == TargetKind::Address && typed.address != cluster->answeredBy &&
        cluster->brokerAt(typed.address) == nullptr) {
        m_parts.messages.showMessage(
            StatusKind::Warning,
            tr("This tab sends to %1, which is not a broker of the connected cluster.").arg(m_parts.target.value()));
        connect(m_parts.messages.addAction(tr("Use this cluster")), &QPushButton::clicked, this, [this] {
            m_parts.target.setValue(QStringLiteral("auto"));
            m_parts.messages.clear();
        });
    }
}

// Earlier releases stored the id of a topic beside the name that was typed.
void RequestNotices::offerToDropTopicIds() {
    if (ValueDraft body = m_current.draft().storedBody().clone();
        m_current.isEditingBytes() || m_current->isResponse() || !dropNamedTopicIds(body.root)) {
        return;
    }
    m_parts.messages.showMessage(
        StatusKind::Info, tr("This request has a topic's ID beside its name, and sends the ID."),
        tr("Without the ID, it also works on other clusters and after the topic was created again."));
    connect(m_parts.messages.addAction(tr("Drop the ID")), &QPushButton::clicked, this, [this] {
        m_parts.messages.clear();
        DraftModel& draft = m_current.draft();
        ValueDraft body = draft.storedBody().clone();
        dropNamedTopicIds(body.root);
        draft.adoptKeepingInput(draft.writtenHeader().clone(), std::move(body), draft.version());
    });
}

bool RequestNotices::reportResponseTab() {
    if (m_current->isResponse()) {
        m_parts.messages.showMessage(StatusKind::Info,
                                     tr("This tab has a response, and only requests are sent or saved."),
                                     tr("Copy it with Copy as, or use it in the proxy."));
    }
    return m_current->isResponse();
}

// A zero id that the user has entered has no name, and is sent.
bool RequestNotices::askForTopic() {
    const DraftModel& draft = m_current.draft();
    if (m_current.cluster().snapshot == nullptr || m_current.isEditingBytes() || draft.isEmpty() ||
        !m_parts.guard.problem().isEmpty()) {
        return false;
    }
    const bool isExample = m_current.isUntouched();
    std::vector<std::string> names = namesSentAsIds(draft.body().root, draft.version());
    const auto tree = m_current.tree();
    NodeRef field = tree != nullptr && (isExample || !names.empty()) ? zeroTopicIdIn(bodyOf(tree)) : NodeRef();
    // Older versions of Produce send the name, and fail just the same.
    if (isExample && tree != nullptr && m_current->apiKey == api_key::kProduce) {
        const auto name = bodyOf(tree).find("topicData[0].name");
        if (name && m_current.cluster().snapshot->topic(std::string(asText(name->content()))) == nullptr) {
            field = *name;
            names = {std::string(asText(name->content()))};
        }
    }
    if (!field.isValid()) {
        return false;
    }
    Q_EMIT fieldWanted(QString::fromStdString(field.path()));
    if (!isExample && !m_parts.guard.sendProblem().isEmpty()) {
        return false;  // the guard names the topic that was entered
    }
    const bool isMissing = !names.empty() && m_current.cluster().snapshot->topic(names.front()) == nullptr;
    m_parts.messages.showMessage(
        StatusKind::Info, tr("Enter a topic. The request was not sent."),
        isMissing ? tr("The cluster has no topic %1.").arg(visibleText(QString::fromStdString(names.front())))
                  : tr("Its %1 is not set.").arg(QString::fromStdString(field.field()->spec->name)));
    Q_EMIT notSent(m_parts.messages.cause());
    return true;
}

bool RequestNotices::reportInvalidInput() {
    if (reportResponseTab() || askForTopic()) {
        return true;
    }
    if (const std::string_view hazard = exampleHazard(m_current.sentApiName().toStdString());
        !hazard.empty() && m_current.isUntouched()) {
        report(tr("This example is not sent unedited. %1").arg(QString::fromUtf8(hazard)));
        return true;
    }
    const QString outcome = tr("The request was not sent.");
    // Without a cluster no topic is known, and the page offers to connect.
    if (m_current.cluster().snapshot != nullptr ? m_parts.guard.blocksSending(outcome)
                                                : m_parts.guard.blocks(outcome)) {
        Q_EMIT notSent(tr("The request was not sent. %1").arg(m_parts.guard.sendProblem()));
        return true;
    }
    // A request file may have brought such a null into the form.
    const auto valid =
        m_current.isEditingBytes() ? Result<void>() : refuseUnwritableNulls(m_current.draft().writtenBody().root);
    if (!valid) {
        report(tr("The request was not sent. %1").arg(QString::fromStdString(valid.error().text())));
    }
    return !valid;
}

void RequestNotices::report(const QString& reason) {
    m_parts.messages.showMessage(StatusKind::Error, reason);
    Q_EMIT notSent(reason);
}

void RequestNotices::reportNotConnected() {
    m_parts.messages.showMessage(StatusKind::Info, tr("The request was not sent: not connected to a cluster."),
                                 tr("Connect to a broker first."));
    m_connectButton = m_parts.messages.addAction(tr("Connect…"));
    connect(m_connectButton, &QPushButton::clicked, this, &RequestNotices::connectWanted);
    Q_EMIT notSent(m_parts.messages.cause());
}

void RequestNotices::showUnsent(const SharedTab& sender, const Error& error, const QString& outcome) {
    const QString cause = QString::fromStdString(error.text());
    if (sender != m_parts.tabs.current()) {
        sender->placeholder = (cause + u'\n' + outcome).trimmed();
        m_parts.messages.showMessage(StatusKind::Warning, tr("%1: %2").arg(m_parts.tabs.bar().title(*sender), cause),
                                     outcome);
        Q_EMIT notSent(cause);
        return;
    }
    // Leaving the cluster cancels a request too, sent or not.
    if (error.id == MessageId::Cancelled) {
        m_current.showPlaceholder(tr("The request was cancelled. Any response appears in Traffic."));
        if (!outcome.isEmpty()) {
            m_parts.response.showWarning(outcome, {});
            sender->placeholder += u' ' + outcome;
        }
        Q_EMIT notSent(cause);
        return;
    }
    m_current.showPlaceholder(outcome.isEmpty() ? tr("The request was not sent.") : outcome);
    if (error.id == MessageId::ChangeNotAllowed) {
        m_parts.confirmation.askBecause(QString::fromStdString(error.arguments.front()) + u'.');
        return;
    }
    report(cause);
    if (error.id == MessageId::ReadOnlyRefused) {
        m_parts.messages.setNextStep(tr("Turn off Connection > Read-only to send it."));
    } else if (isBrokerUnreachable(error)) {
        m_parts.messages.setNextStep(tr("Send it again when the broker is reachable, or select another target."));
        m_parts.messages.markAsEffect(MessageBar::AfterOutage::Forget);
    }
}

}  // namespace brokerscope
