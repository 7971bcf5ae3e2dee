#include "ui/pages/compose/tabs/request_sender.h"

#include "core/schema/definitions/api_keys.h"
#include "core/value/draft/draft_emptiness.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/raw_request.h"
#include "ui/models/base/pool_work.h"
#include "ui/parts/exchanges/exchange_texts.h"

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

QFuture<Result<SendResult>> refusedSending(const QString& reason) {
    QPromise<Result<SendResult>> promise;
    promise.start();
    promise.addResult(Result<SendResult>(failure(MessageId::Other, {reason.toStdString()})));
    promise.finish();
    return promise.future();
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

const ClusterPair* RequestSender::clusters() const {
    const bool isOfTab = m_clusters && m_clusters->second.label.profileId == m_current.secondClusterId();
    return isOfTab ? &*m_clusters : nullptr;
}

Result<SendRequest> RequestSender::secondRequest() {
    SendRequest request =
        requestTo(RequestTarget::parse(m_current.editors().target.toStdString()).value_or(RequestTarget()));
    if (request.header) {
        request.header = m_current.draft().writtenHeader().clone();  // its profile has its own client id
    }
    return clusters()->adaptToSecond(request).transform([&request] { return std::move(request); });
}

std::optional<SendRequest> RequestSender::stampedRequest() {
    if (m_rejectsInput()) {
        return std::nullopt;
    }
    if (!m_current.isEditingBytes()) {
        renewHeader();
        m_current.draft().stampRecords(QDateTime::currentMSecsSinceEpoch());
    }
    auto request = makeRequest();
    m_isCorrelationIdUsed = m_isCorrelationIdUsed || request.has_value();
    return request;
}

void RequestSender::send(bool isConfirmed) {
    auto request = stampedRequest();
    if (!request) {
        return;
    }
    request->mayMakeTopics = isConfirmed;
    if (isConfirmed || m_current.secondClusterId().isEmpty()) {
        start(m_workbench.send(std::move(*request)));
    } else if (clusters() != nullptr) {
        startPair(std::move(*request));
    } else {
        Q_EMIT notConnected();
    }
}

void RequestSender::startPair(SendRequest request) {
    const SharedTab tab = m_current.tab();
    const QString& ownRefusal = m_clusters->own.failure;
    const QString& secondRefusal = m_clusters->second.failure;
    if (!secondRefusal.isEmpty()) {
        tab->sendingToSecond = refusedSending(secondRefusal);
    } else if (auto second = secondRequest()) {
        tab->sendingToSecond = m_clusters->second.source.workbench->send(std::move(*second));
    } else {
        tab->sendingToSecond = refusedSending(QString::fromStdString(second.error().text()));
    }
    const std::array sendings{ownRefusal.isEmpty() ? m_workbench.send(std::move(request)) : refusedSending(ownRefusal),
                              tab->sendingToSecond};
    const auto ended = [this, tab, sendings, clusters = *m_clusters,
                        running = std::make_shared<std::size_t>(sendings.size())] {
        if (--*running == 0) {
            finishPair(tab, clusters, sendings);
        }
    };
    start(sendings[0], m_clusters->own.label, ended);
    whenDone(
        sendings[1], this, [ended](const Result<SendResult>& /*result*/) { ended(); }, ended);
}

void RequestSender::finishPair(const SharedTab& tab, const ClusterPair& clusters,
                               const std::array<Sending, 2>& sendings) {
    PairReport report;
    std::array<std::optional<TabResponse>, 2> responses;
    for (std::size_t side = 0; side < sendings.size(); ++side) {
        const ClusterLabel& cluster = side == 0 ? clusters.own.label : clusters.second.label;
        const Result<SendResult> result =
            sendings[side].isCanceled() ? Result<SendResult>(failure(MessageId::Cancelled)) : sendings[side].result();
        if (result) {
            const auto added = std::ranges::find(tab->responses, result->exchange,
                                                 [](const TabResponse& known) { return known.result.exchange; });
            responses[side] =
                added != tab->responses.end() ? *added : TabResponse{.result = *result, .cluster = cluster};
        }
        if (!result || result->exchange->failure) {
            const QString cause =
                result ? reasonText(*result->exchange) : QString::fromStdString(result.error().text());
            report.problems.append(tr("%1: %2").arg(cluster.name, withFullStop(cause)));
        }
    }
    report.hasResult = responses[0] || responses[1];
    tab->addResponses(std::move(responses[0]), std::move(responses[1]));
    Q_EMIT pairFinished(tab, report);
}

void RequestSender::start(const Sending& sending, const ClusterLabel& cluster, const std::function<void()>& ended) {
    Q_EMIT aboutToSend();
    m_current.rememberNames();
    m_current.showPlaceholder(tr("Waiting for the response…"));
    const SharedTab tab = m_current.tab();
    tab->followsCluster = false;
    tab->sending = sending;
    const ByteBuffer sent = m_current.frame();
    const auto outcome = [this, sent, sending] { return writeOutcomeLine(m_current.context(), sent, sending); };
    const auto fail = [this, outcome, tab, cluster, ended](const Error& error) {
        if (cluster.name.isEmpty() || error.id == MessageId::ChangeNotAllowed) {
            Q_EMIT failed(tab, error, outcome());
        }
        ended();
    };
    whenDone(
        tab->sending, this,
        [this, sent, outcome, fail, tab, cluster, ended, use = tab->lastUse](const Result<SendResult>& result) {
            refreshAfter(result);
            if (!result) {
                fail(result.error());
                return;
            }
            tab->addResponse(*result);
            tab->responses.back().cluster = cluster;
            // The form follows a topic's new id, which is no edit.
            const ByteBuffer shown = m_current.frame();
            const bool showsSentBytes = result->exchange->request != nullptr && *result->exchange->request == shown;
            if (showsSentBytes) {
                m_current.draft().holdTopicIds(true);
            }
            Q_EMIT responseAdded(tab, outcome(), m_current->lastUse == use && sent != shown && !showsSentBytes);
            Q_EMIT finished(tab, *result);
            ended();
        },
        [fail, tab] {
            // Another request may have been sent meanwhile.
            if (tab->sending.isCanceled()) {
                fail(Error{MessageId::Cancelled, {}, std::nullopt, {}});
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
