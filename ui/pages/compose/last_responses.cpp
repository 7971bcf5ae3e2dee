#include "ui/pages/compose/last_responses.h"

#include "core/exchange/brokers/node_values.h"
#include "core/workbench/mutation.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/request/tab_controller.h"

#include <QDateTime>
#include <QLocale>

namespace brokerscope {
namespace {

QString sendingDateText(const StoredExchange& sent) {
    return QLocale().toString(QDateTime::fromMSecsSinceEpoch(sent.sentMs), QStringLiteral("d MMM yyyy, HH:mm:ss"));
}

HistoryId historyIdOf(const StoredExchange& sent, const std::vector<HistorySummary>& history) {
    const auto found = std::ranges::find_if(history, [&sent](const HistorySummary& summary) {
        return summary.wallMs == sent.sentMs && summary.exchange == static_cast<ExchangeId>(sent.id) &&
               summary.broker.toString() == sent.broker;
    });
    return found != history.end() ? found->id : HistoryId::None;
}

bool wasWrite(const SchemaRegistry& registry, const SendResult& sent) {
    const Exchange& exchange = *sent.exchange;
    const NodeRef body = sent.request != nullptr ? bodyOf(sent.request) : NodeRef();
    return changesOf(registry, exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(-1), body).has_value();
}

}  // namespace

LastResponses::LastResponses(CurrentTab& current, TabController& tabs, RequestHistory& history, QObject* parent)
    : QObject(parent), m_current(current), m_history(history) {
    connect(&tabs, &TabController::currentChanged, this, &LastResponses::lookUpShownTab);
    connect(&history, &RequestHistory::changed, this, &LastResponses::lookUpShownTab);
}

void LastResponses::lookUpShownTab() {
    if (m_history.isOpening()) {
        return;
    }
    for (const SharedTab& step : stepsOfTab(m_current.tab())) {
        if (std::exchange(step->awaitsHistory, false)) {
            lookUp(step);
        }
    }
}

void LastResponses::lookUp(const SharedTab& tab) {
    const auto& file = m_history.file();
    if (file == nullptr) {
        reportMissing(tab, tr("cannot be shown, because the history could not be opened."));
        return;
    }
    const HistoryId id = historyIdOf(tab->responseOfEarlierRun.value_or(StoredExchange()), *file->list());
    if (id == HistoryId::None) {
        reportMissing(tab, file->path() == m_history.path().toStdString()
                               ? tr("is no longer in the history.")
                               : tr("cannot be shown while another Brokerscope has the history open."));
        return;
    }
    const auto loading = onPool([load = m_history.loader(), id, context = m_current.context().frozen()] {
        return load(id).transform([&context](const std::shared_ptr<const Exchange>& exchange) {
            return historyResponse(exchange, requestTree(context.registry(), *exchange, {}, context.limits()),
                                   responseTree(context.registry(), *exchange, {}, context.limits()));
        });
    });
    whenDone(loading, this, [this, tab](const Result<TabResponse>& response) {
        if (response) {
            restore(tab, *response);
        } else {
            reportMissing(tab, tr("cannot be read: %1.").arg(QString::fromStdString(response.error().text())));
        }
    });
}

void LastResponses::restore(const SharedTab& tab, TabResponse response) {
    const StoredExchange sent = tab->responseOfEarlierRun.value_or(StoredExchange());
    QStringList note{tr("Sent on %1 to %2.").arg(sendingDateText(sent), QString::fromStdString(sent.broker))};
    if (response.result.exchange->isResponseMasked) {
        note.append(tr("The history does not store its secrets."));
    }
    if (response.result.exchange->isRequestMasked) {
        note.append(tr("Enter the request's secrets again before sending."));
    }
    if (!tab->stored.alsoSendTo.empty() && !wasWrite(m_current.context().registry(), response.result)) {
        note.append(tr("The second cluster's response is not stored, and may have differed."));
    }
    if (tab->isPastStep) {
        note.append(tr("Its conversation has ended."));
    }
    response.restoredNote = note.join(u' ');
    response.isOfEarlierConnection = true;
    tab->responses.push_front(std::move(response));
    // The user may have been quicker than the disk.
    if (tab->shownResponse) {
        ++*tab->shownResponse;
    } else if (tab->responses.size() == 1 && !tab->sending.isValid()) {
        tab->shownResponse = 0;
    }
    showIfCurrent(tab);
}

void LastResponses::reportMissing(const SharedTab& tab, const QString& reason) {
    if (!tab->sending.isValid()) {
        const QString date = sendingDateText(tab->responseOfEarlierRun.value_or(StoredExchange()));
        const QString before = tab->isPastStep ? QString() : tab->placeholder;
        tab->placeholder = tr("The response of %1 %2\n%3").arg(date, reason, before).trimmed();
        showIfCurrent(tab);
    }
}

// The row of steps shows the outcomes of all of them.
void LastResponses::showIfCurrent(const SharedTab& tab) {
    if (stepsOfTab(m_current.tab()).contains(tab)) {
        Q_EMIT m_current.responseChanged();
    }
}

}  // namespace brokerscope
