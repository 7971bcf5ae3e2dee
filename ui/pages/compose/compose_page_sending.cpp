#include "core/exchange/frame_facts.h"
#include "core/schema/api_keys.h"
#include "core/workbench/detail/write_outcome.h"
#include "core/workbench/raw_request.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/draft/draft_records.h"
#include "ui/pages/compose/compose_header.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/delivery_bar.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/input_guard.h"
#include "ui/pages/compose/request_objects.h"
#include "ui/pages/compose/request_pane.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response_panel.h"
#include "ui/pages/compose/send_confirmation.h"
#include "ui/pages/compose/tab_controller.h"
#include "ui/pages/compose/target_box.h"
#include "ui/parts/cluster_names.h"
#include "ui/parts/exchange_texts.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/message_bar.h"

#include <QApplication>
#include <QDateTime>
#include <QPushButton>
#include <QTimer>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kMetadataDelay{500};

bool isOfReaching(const Error& error) {
    return error.id == MessageId::ConnectRefused || error.id == MessageId::NoBroker || error.id == MessageId::TimedOut;
}

// For a future that has finished. Empty: the frame changes nothing, or its response has the outcome.
QString writeOutcomeLine(const ReadingContext& context, const ByteBuffer& frame,
                         const QFuture<Result<SendResult>>& sending) {
    if (!sending.isCanceled() && sending.result()) {
        return QString::fromUtf8(writeOutcomeText(writeOutcomeOf(context.registry(), *sending.result())));
    }
    const bool isWrite = changeByRawBytes(context.registry(), frame, {{}, true}, context.limits()).has_value();
    return QString::fromUtf8(writeOutcomeText(writeOutcomeWithoutResult(isWrite, mayHaveBeenSent(sending))));
}

}  // namespace

void ComposePage::updateSendState() {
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

std::optional<SendRequest> ComposePage::makeRequest() {
    if (m_state == ClusterState::Disconnected) {
        m_messages->showMessage(StatusKind::Info, tr("The request was not sent: not connected to a cluster."),
                                tr("Connect to a broker first."));
        m_connectButton = m_messages->addAction(tr("Connect…"));
        connect(m_connectButton, &QPushButton::clicked, this, &ComposePage::connectWanted);
        Q_EMIT notSent(m_messages->cause());
        return std::nullopt;
    }
    if (reportInvalidInput()) {
        return std::nullopt;
    }
    return requestTo(*m_header->target().target());
}

SendRequest ComposePage::requestTo(RequestTarget target) const {
    SendRequest request;
    request.apiKey = static_cast<std::int16_t>(tab().apiKey);
    request.target = std::move(target);
    request.timeout = m_tools->delivery().timeout();
    request.delivery = m_tools->delivery().delivery();
    if (isSentAsBytes()) {
        request.rawFrame = m_request->frame();
        m_history->keepOut(m_request->secretsAstray());
        return request;
    }
    request.version = static_cast<std::int16_t>(m_draft.version());
    request.body = m_draft.writtenBody().clone();
    request.header = m_draft.header();
    return request;
}

void ComposePage::send() {
    if (QWidget* completions = QApplication::activePopupWidget()) {
        completions->close();  // it would cover the confirmation
    }
    if (tab().sending.isRunning()) {
        tab().sending.cancel();
        return;
    }
    if (reportInvalidInput() || m_tools->askAboutVariables()) {
        return;
    }
    // Read-only mode refuses by itself.
    if (m_state != ClusterState::Disconnected && !m_workbench.settings().readOnly) {
        m_confirmation->sendOrAsk();
    } else {
        sendNow(false);
    }
}

void ComposePage::sendForOtherPage() {
    m_tabs->keepCurrent();
    tab().isOneShot = true;
    send();
}

bool ComposePage::reportInvalidInput() {
    if (const std::string_view hazard = exampleHazard(sentApiName().toStdString()); !hazard.empty() && isUntouched()) {
        report(tr("This example is not sent unedited. %1").arg(QString::fromUtf8(hazard)));
        return true;
    }
    const bool isBlocked = m_guard->blocks(tr("The request was not sent."));
    if (isBlocked) {
        Q_EMIT notSent(m_messages->cause());
    }
    return isBlocked;
}

void ComposePage::sendNow(bool isConfirmed) {
    if (reportInvalidInput()) {
        return;
    }
    if (!isEditingBytes()) {
        renewAutomatic();
        stampRecords();
    }
    if (auto request = makeRequest()) {
        m_isIdSpent = true;
        request->mayMakeTopics = isConfirmed;
        start(std::move(*request));
    }
}

// Connections and request files know no previews.
bool ComposePage::isSentAsBytes() const {
    return isEditingBytes() ||
           (m_draft.preview() != nullptr && !m_context.registry().request(tab().apiKey, m_draft.version()));
}

// Edited bytes, and the header's fields, may ask for another API than the one that was chosen.
QString ComposePage::sentApiName() const {
    const auto frame = m_request->tree();
    const int apiKey = frame != nullptr ? frameFacts(*frame->bytes).apiKey.value_or(tab().apiKey) : tab().apiKey;
    const ApiInfo* api = m_context.registry().api(apiKey);
    return api ? QString::fromStdString(api->name) : tr("API %1").arg(apiKey);
}

void ComposePage::stampRecords() {
    if (tab().apiKey != api_key::kProduce) {
        return;
    }
    const std::int64_t now = QDateTime::currentMSecsSinceEpoch();
    const bool wasUntouched = isUntouched();
    restampRecords(m_draft, m_automaticTimes, now, m_context.limits());
    m_automaticTimes.insert(now);
    if (wasUntouched) {
        m_draft.setDraft(m_draft.body().clone(), version());  // it remains the example, which is not saved
    }
}

QString ComposePage::whatIsChanged() const {
    const auto tree = m_request->tree();
    const QString objects = tree ? requestObjects(NodeRef::root(tree), entityNames(m_view.snapshot.get())) : QString();
    return (objects.isEmpty() ? QString() : objects + QStringLiteral(". ")) + m_confirmation->destination();
}

void ComposePage::start(SendRequest request) {
    m_request->clearVersionMarks();
    m_messages->clear();
    if (!m_response->isVisibleTo(this)) {
        MaximizeButton::restoreAll(*this);
    }
    showPlaceholder(tr("Waiting for the response…"));
    const SharedTab sender = m_tabs->current();
    sender->sending = m_workbench.send(std::move(request));
    m_tabs->keepCurrent();
    const ByteBuffer sent = m_request->frame();
    const auto outcome = [this, sent, sending = sender->sending] { return writeOutcomeLine(m_context, sent, sending); };
    whenDone(
        sender->sending, this,
        [this, sent, outcome, sender, use = sender->lastUse](const Result<SendResult>& result) {
            const bool isEdited = tab().lastUse == use && sent != m_request->frame();
            if (isEdited && m_messages->isHidden() && result && result->response != nullptr) {
                m_messages->showMessage(
                    StatusKind::Info,
                    tr("The request was edited after it was sent. The response is for the earlier request."));
            }
            finish(sender, result, outcome());
        },
        [this, outcome, sender] {
            // Another request may have been sent meanwhile.
            if (sender->sending.isCanceled()) {
                finish(sender, failure(MessageId::Cancelled), outcome());
            }
        });
    Q_EMIT sendStarted(sender);
    updateSendState();
}

void ComposePage::showUnsent(const SharedTab& sender, const Error& error, const QString& outcome) {
    const QString cause = QString::fromStdString(error.text());
    if (sender != m_tabs->current()) {
        sender->placeholder = (cause + u'\n' + outcome).trimmed();
        m_messages->showMessage(StatusKind::Warning, tr("%1: %2").arg(m_tabs->bar().title(*sender), cause), outcome);
        Q_EMIT notSent(cause);
        return;
    }
    // Leaving the cluster cancels a request too, sent or not.
    if (error.id == MessageId::Cancelled) {
        showPlaceholder(tr("The request was cancelled. Any response appears in Traffic."));
        if (!outcome.isEmpty()) {
            m_response->showWarning(outcome, {});
            sender->placeholder += u' ' + outcome;
        }
        Q_EMIT notSent(cause);
        return;
    }
    showPlaceholder(outcome.isEmpty() ? tr("The request was not sent.") : outcome);
    if (error.id == MessageId::ChangeNotAllowed) {
        m_confirmation->askBecause(QString::fromStdString(error.arguments.front()) + u'.');
        return;
    }
    report(cause);
    if (error.id == MessageId::ReadOnlyRefused) {
        m_messages->setNextStep(tr("Turn off Connection > Read-only to send it."));
    } else if (isOfReaching(error)) {
        m_messages->setNextStep(tr("Send it again when the broker is reachable, or select another target."));
        m_messages->markAsEffect(MessageBar::AfterOutage::Forget);
    }
}

void ComposePage::finish(const SharedTab& sender, const Result<SendResult>& result, const QString& outcome) {
    updateSendState();
    const bool isAway = !result && isOfReaching(result.error());
    // The window's word about the cluster is as old as its metadata.
    const bool isNewBroker = result && result->exchange->brokerId >= 0 && m_view.snapshot != nullptr &&
                             m_view.snapshot->broker(result->exchange->brokerId) == nullptr;
    if (isAway ? m_state == ClusterState::Connected : isNewBroker || (result && m_state == ClusterState::Failed)) {
        m_workbench.refresh();
    }
    if (!result) {
        showUnsent(sender, result.error(), outcome);
        return;
    }
    const std::int16_t apiKey = result->exchange->apiKey.value_or(-1);
    if (apiKey == api_key::kCreateTopics || apiKey == api_key::kDeleteTopics || apiKey == api_key::kCreatePartitions) {
        // Brokers learn of the change a moment after the controller has responded.
        QTimer::singleShot(kMetadataDelay, this, [this] {
            if (m_state == ClusterState::Connected) {
                m_workbench.refresh();
            }
        });
    }
    sender->addResponse(*result);
    if (sender == m_tabs->current()) {
        sender->stored.isPreview =
            std::exchange(sender->isOneShot, false) && !m_draft.canUndo() && !hasProblem(*result->exchange);
        showResponse(true);
        if (!m_request->isKeyboardInBytes()) {
            m_panes->showSide(ComposePanes::Response);
        }
    } else {
        m_messages->showMessage(outcome.isEmpty() ? StatusKind::Info : StatusKind::Warning,
                                tr("%1: %2.").arg(apiText(m_context.registry(), *result->exchange),
                                                  outcomeText(m_context.registry(), *result->exchange)),
                                outcome.isEmpty() ? tr("The response is in its tab and in the history.") : outcome);
    }
    Q_EMIT responseAdded(sender);
    m_tabs->bar().updateTitles();
    Q_EMIT answered(*result);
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
