#include "core/workbench/collections/request_series.h"

#include "core/workbench/workbench.h"

#include <QFutureWatcher>

#include <algorithm>
#include <utility>

namespace brokerscope {

void RequestSeries::start(MakeRequest make, std::size_t count, std::size_t inFlight) {
    stop();
    m_make = std::move(make);
    m_count = count;
    m_sent = m_done = 0;
    while (m_sent < std::min(count, inFlight)) {
        sendNext();
    }
}

void RequestSeries::stop() {
    for (QFutureWatcherBase* watcher : findChildren<QFutureWatcherBase*>()) {
        watcher->disconnect(this);
        watcher->cancel();
        watcher->deleteLater();
    }
    if (std::exchange(m_make, nullptr)) {
        Q_EMIT ended();
    }
}

void RequestSeries::sendNext() {
    auto* watcher = new QFutureWatcher<Result<SendResult>>(this);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, watcher] {
        watcher->deleteLater();
        take(watcher->isCanceled() ? failure(MessageId::Cancelled) : watcher->result());
    });
    watcher->setFuture(m_workbench.send(m_make(m_sent++)));
}

void RequestSeries::take(const Result<SendResult>& result) {
    if (result) {
        Q_EMIT answered(*result);
    } else {
        Q_EMIT notSent(result.error());
    }
    if (!result || ++m_done == m_count) {
        stop();
    } else if (isRunning() && m_sent < m_count) {
        sendNext();
    }
}

}  // namespace brokerscope
