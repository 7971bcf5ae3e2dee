#include "core/exchange/frame_facts.h"
#include "core/value/draft/draft_nulls.h"
#include "core/workbench/preview/preview_rules.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/send_confirmation.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/message_bar.h"

#include <QApplication>
#include <QPushButton>

#include <algorithm>

namespace brokerscope {

void ComposePage::setUpSending() {
    connect(m_header, &ComposeHeader::sendRequested, this, &ComposePage::send);
    connect(m_header, &ComposeHeader::cancelRequested, this, [this] { tab().sending.cancel(); });
    connect(m_header, &ComposeHeader::overridesClicked, m_request, &RequestPane::showNextOverride);
    connect(m_tools, &RequestTools::sendRequested, this, &ComposePage::send);
    connect(m_opener, &ExchangeOpener::sendRequested, this, &ComposePage::sendForOtherPage);
    connect(m_request, &RequestPane::bytesEdited, m_confirmation, &SendConfirmation::follow);
    connect(m_opener, &ExchangeOpener::failed, this, &ComposePage::report);
    connect(m_confirmation, &SendConfirmation::failed, this, &ComposePage::report);
    connect(&m_current, &CurrentTab::exampleFailed, this, &ComposePage::report);
    connect(&m_sender, &RequestSender::notConnected, this, [this] {
        m_messages->showMessage(StatusKind::Info, tr("The request was not sent: not connected to a cluster."),
                                tr("Connect to a broker first."));
        m_connectButton = m_messages->addAction(tr("Connect…"));
        connect(m_connectButton, &QPushButton::clicked, this, &ComposePage::connectWanted);
        Q_EMIT notSent(m_messages->cause());
    });
    connect(&m_sender, &RequestSender::aboutToSend, this, [this] {
        m_request->clearVersionMarks();
        m_messages->clear();
        if (!m_response->isVisibleTo(this)) {
            MaximizeButton::restoreAll(*this);
        }
    });
    connect(&m_sender, &RequestSender::started, m_tabs, &TabController::keepCurrent);
    connect(&m_sender, &RequestSender::started, this, &ComposePage::updateSendState);
    connect(&m_sender, &RequestSender::failed, this, &ComposePage::showUnsent);
    connect(&m_sender, &RequestSender::responseAdded, this, &ComposePage::showResult);
    connect(&m_sender, &RequestSender::finished, this, [this](const SharedTab& /*tab*/, const SendResult& result) {
        m_tabs->bar().updateTitles();
        Q_EMIT answered(result);
    });
}

void ComposePage::updateSendState() {
    m_header->setOverrideCount(isEditingBytes() ? 0 : m_draft.overrides().size());
    if (tab().sending.isRunning()) {
        m_header->setSendState(ComposeHeader::SendState::InFlight);
        return;
    }
    const bool problems = isEditingBytes() ? m_request->areBytesMalformed()
                                           : std::ranges::any_of(m_draft.problems(), [](const Diagnostic& one) {
                                                 return one.severity != Severity::Note;
                                             });
    m_header->setSendState(problems ? ComposeHeader::SendState::Problems : ComposeHeader::SendState::Ready);
}

// What the edited bytes ask for may be another API, or another version, than the form's.
void ComposePage::followBytes() {
    const FrameFacts facts = isEditingBytes() ? frameFacts(m_request->frame()) : FrameFacts();
    m_header->setBytesFacts(facts.apiKey, facts.apiVersion);
    showVersion();
}

void ComposePage::send() {
    if (m_collection->question().isAsking()) {
        return;  // the tab is out of sight
    }
    if (QWidget* completions = QApplication::activePopupWidget()) {
        completions->close();  // it would cover the confirmation
    }
    if (tab().sending.isRunning()) {
        tab().sending.cancel();
        return;
    }
    m_draft.holdTopicIds(false);
    if (reportInvalidInput() || m_tools->askAboutVariables()) {
        return;
    }
    // Read-only mode refuses by itself.
    if (m_sender.state() != ClusterState::Disconnected && !m_sender.workbench().settings().readOnly) {
        m_confirmation->sendOrAsk();
    } else {
        sendNow(false);
    }
}

void ComposePage::sendForOtherPage() {
    m_collection->question().withdraw();
    m_tabs->keepCurrent();
    tab().isOneShot = true;
    send();
}

bool ComposePage::reportInvalidInput() {
    if (const std::string_view hazard = exampleHazard(m_current.sentApiName().toStdString());
        !hazard.empty() && m_current.isUntouched()) {
        report(tr("This example is not sent unedited. %1").arg(QString::fromUtf8(hazard)));
        return true;
    }
    const QString outcome = tr("The request was not sent.");
    // Without a cluster no topic is known, and the page offers to connect.
    if (m_current.cluster().snapshot != nullptr ? m_guard->blocksSending(outcome) : m_guard->blocks(outcome)) {
        Q_EMIT notSent(tr("The request was not sent. %1").arg(m_guard->sendProblem()));
        return true;
    }
    // A request file may have brought such a null into the form.
    const auto valid = isEditingBytes() ? Result<void>() : refuseUnwritableNulls(m_draft.writtenBody().root);
    if (!valid) {
        report(tr("The request was not sent. %1").arg(QString::fromStdString(valid.error().text())));
    }
    return !valid;
}

// Once for each tab and cluster: the address may have been typed while another one was connected.
void ComposePage::warnOfTypedAddress() {
    const auto& cluster = m_current.cluster().snapshot;
    if (cluster == nullptr || std::exchange(tab().shownAtCluster, cluster->answeredBy) == cluster->answeredBy) {
        return;
    }
    const RequestTarget typed = target().target().value_or(RequestTarget());
    if (typed.kind == TargetKind::Address && typed.address != cluster->answeredBy &&
        cluster->brokerAt(typed.address) == nullptr) {
        m_messages->showMessage(
            StatusKind::Warning,
            tr("This tab sends to %1, which is not a broker of the connected cluster.").arg(target().value()));
        connect(m_messages->addAction(tr("Use this cluster")), &QPushButton::clicked, this, [this] {
            target().setValue(QStringLiteral("auto"));
            m_messages->clear();
        });
    }
}

void ComposePage::showUnsent(const SharedTab& sender, const Error& error, const QString& outcome) {
    updateSendState();
    const QString cause = QString::fromStdString(error.text());
    if (sender != m_tabs->current()) {
        sender->placeholder = (cause + u'\n' + outcome).trimmed();
        m_messages->showMessage(StatusKind::Warning, tr("%1: %2").arg(m_tabs->bar().title(*sender), cause), outcome);
        Q_EMIT notSent(cause);
        return;
    }
    // Leaving the cluster cancels a request too, sent or not.
    if (error.id == MessageId::Cancelled) {
        m_current.showPlaceholder(tr("The request was cancelled. Any response appears in Traffic."));
        if (!outcome.isEmpty()) {
            m_response->showWarning(outcome, {});
            sender->placeholder += u' ' + outcome;
        }
        Q_EMIT notSent(cause);
        return;
    }
    m_current.showPlaceholder(outcome.isEmpty() ? tr("The request was not sent.") : outcome);
    if (error.id == MessageId::ChangeNotAllowed) {
        m_confirmation->askBecause(QString::fromStdString(error.arguments.front()) + u'.');
        return;
    }
    report(cause);
    if (error.id == MessageId::ReadOnlyRefused) {
        m_messages->setNextStep(tr("Turn off Connection > Read-only to send it."));
    } else if (isBrokerUnreachable(error)) {
        m_messages->setNextStep(tr("Send it again when the broker is reachable, or select another target."));
        m_messages->markAsEffect(MessageBar::AfterOutage::Forget);
    }
}

void ComposePage::showResult(const SharedTab& sender, const QString& outcome, bool isEdited) {
    const SendResult result = sender->responses.back().result;
    if (isEdited && m_messages->isHidden() && result.response != nullptr) {
        m_messages->showMessage(
            StatusKind::Info, tr("The request was edited after it was sent. The response is for the earlier request."));
    }
    updateSendState();
    if (sender == m_tabs->current()) {
        sender->stored.isPreview =
            std::exchange(sender->isOneShot, false) && !m_draft.canUndo() && !hasProblem(*result.exchange);
        showResponse(true);
        if (!m_request->isKeyboardInBytes()) {
            m_panes->showSide(ComposePanes::Response);
        }
    } else {
        m_messages->showMessage(outcome.isEmpty() ? StatusKind::Info : StatusKind::Warning,
                                tr("%1: %2.").arg(apiText(m_context.registry(), *result.exchange),
                                                  outcomeText(m_context.registry(), *result.exchange)),
                                outcome.isEmpty() ? tr("The response is in its tab and in the history.") : outcome);
    }
}

// What the answer below is an answer to, where it is no longer what is being made.
void ComposePage::showAge() {
    const auto frame = m_request->tree();
    if (frame == nullptr) {
        m_response->setFormRequest(tab().apiKey, version());
        return;
    }
    const FrameFacts facts = frameFacts(*frame->bytes);
    m_response->setFormRequest(facts.apiKey.value_or(-1), facts.apiVersion.value_or(-1));
}

void ComposePage::report(const QString& sentence) {
    m_messages->showMessage(StatusKind::Error, sentence);
    Q_EMIT notSent(sentence);
}

}  // namespace brokerscope
