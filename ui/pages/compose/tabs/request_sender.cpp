#include "ui/pages/compose/tabs/request_sender.h"

#include "core/schema/definitions/api_keys.h"
#include "core/value/draft/draft_emptiness.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/raw_request.h"
#include "ui/models/base/pool_work.h"

#include <QDateTime>
#include <QTimer>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kMetadataDelay{500};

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

bool isBrokerUnreachable(const Error& error) {
    return error.id == MessageId::ConnectRefused || error.id == MessageId::NoBroker || error.id == MessageId::TimedOut;
}

RequestSender::RequestSender(Workbench& workbench, CurrentTab& current, std::function<bool()> rejectsInput)
    : m_workbench(workbench), m_current(current), m_rejectsInput(std::move(rejectsInput)) {}

void RequestSender::refreshIfConnected() {
    if (m_state == ClusterState::Connected) {
        m_workbench.refresh();
    }
}

void RequestSender::renewHeader() {
    if (std::exchange(m_isCorrelationIdUsed, false)) {
        ++m_correlationId;
    }
    m_current.draft().setAutomatic(QString::fromStdString(m_workbench.settings().clientId), m_correlationId);
}

std::optional<SendRequest> RequestSender::makeRequest() {
    if (m_state == ClusterState::Disconnected) {
        Q_EMIT notConnected();
        return std::nullopt;
    }
    if (m_rejectsInput()) {
        return std::nullopt;
    }
    return requestTo(*RequestTarget::parse(m_current.editors().target.toStdString()));
}

SendRequest RequestSender::requestTo(RequestTarget target) {
    SendRequest request;
    request.apiKey = static_cast<std::int16_t>(m_current->apiKey);
    request.target = std::move(target);
    request.timeout = m_current.editors().timeout;
    request.delivery = m_current.editors().delivery;
    if (m_current.isSentAsBytes()) {
        request.rawFrame = m_current.frame();
        request.straySecrets = m_current.editors().straySecrets;
        return request;
    }
    const DraftModel& draft = m_current.draft();
    request.version = static_cast<std::int16_t>(draft.version());
    // With its topic names: their ids are read when it is sent.
    auto written = withNullsAsEmpty(draft.body(), draft.version());
    request.body = written ? std::move(*written) : draft.body().clone();
    request.header = draft.header();
    return request;
}

void RequestSender::send(bool isConfirmed) {
    if (m_rejectsInput()) {
        return;
    }
    if (!m_current.isEditingBytes()) {
        renewHeader();
        m_current.draft().stampRecords(QDateTime::currentMSecsSinceEpoch());
    }
    if (auto request = makeRequest()) {
        m_isCorrelationIdUsed = true;
        request->mayMakeTopics = isConfirmed;
        start(std::move(*request));
    }
}

void RequestSender::start(SendRequest request) {
    Q_EMIT aboutToSend();
    m_current.rememberNames();
    m_current.showPlaceholder(tr("Waiting for the response…"));
    const SharedTab tab = m_current.tab();
    tab->followsCluster = false;
    tab->sending = m_workbench.send(std::move(request));
    const ByteBuffer sent = m_current.frame();
    const auto outcome = [this, sent, sending = tab->sending] {
        return writeOutcomeLine(m_current.context(), sent, sending);
    };
    whenDone(
        tab->sending, this,
        [this, sent, outcome, tab, use = tab->lastUse](const Result<SendResult>& result) {
            refreshAfter(result);
            if (!result) {
                Q_EMIT failed(tab, result.error(), outcome());
                return;
            }
            tab->addResponse(*result);
            // The form follows a topic's new id, which is no edit.
            const ByteBuffer shown = m_current.frame();
            const bool showsSentBytes = result->exchange->request != nullptr && *result->exchange->request == shown;
            if (showsSentBytes) {
                m_current.draft().holdTopicIds(true);
            }
            Q_EMIT responseAdded(tab, outcome(), m_current->lastUse == use && sent != shown && !showsSentBytes);
            Q_EMIT finished(tab, *result);
        },
        [this, outcome, tab] {
            // Another request may have been sent meanwhile.
            if (tab->sending.isCanceled()) {
                Q_EMIT failed(tab, Error{MessageId::Cancelled, {}, std::nullopt, {}}, outcome());
            }
        });
    Q_EMIT started(tab);
}

// What the window shows of the cluster is as old as its metadata.
void RequestSender::refreshAfter(const Result<SendResult>& result) {
    if (!result) {
        if (isBrokerUnreachable(result.error())) {
            refreshIfConnected();
        }
        return;
    }
    const Exchange& exchange = *result->exchange;
    const auto& snapshot = m_current.cluster().snapshot;
    const bool isNewBroker =
        exchange.brokerId >= 0 && snapshot != nullptr && snapshot->broker(exchange.brokerId) == nullptr;
    const bool hasStaleTopicId =
        std::ranges::count(exchange.errors.findings, kUnknownTopicIdError, &ErrorFinding::code) > 0;
    const bool isMetadataFixed =
        m_current.cluster().metadataFailure != nullptr && exchange.apiKey == api_key::kMetadata && !failureOf(exchange);
    if (isNewBroker || hasStaleTopicId || isMetadataFixed || m_state == ClusterState::Failed) {
        m_workbench.refresh();
    }
    const std::int16_t apiKey = exchange.apiKey.value_or(-1);
    if (apiKey == api_key::kCreateTopics || apiKey == api_key::kDeleteTopics || apiKey == api_key::kCreatePartitions) {
        // Brokers learn of the change a moment after the controller has responded.
        QTimer::singleShot(kMetadataDelay, this, &RequestSender::refreshIfConnected);
    }
}

}  // namespace brokerscope
