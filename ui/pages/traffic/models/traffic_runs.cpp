#include "ui/pages/traffic/models/traffic_runs.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/models/traffic_client.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <QDateTime>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr qsizetype kMaxNamedClients = 2;

}  // namespace

void TrafficRun::count(const Exchange& exchange) {
    ++counts.exchanges;
    if (hasProblem(exchange)) {
        ++counts.errors;
    }
    counts.firstMs = std::min(counts.firstMs, exchange.times.wallMs);
    counts.lastId = std::max(counts.lastId, exchange.id);
    if (exchange.internal || counts.clients.size() > kMaxNamedClients) {
        return;
    }
    if (const QString client = TrafficClient::of(exchange).name(); !counts.clients.contains(client)) {
        counts.clients.append(client);
    }
}

QString TrafficRun::name() const {
    QString text = number > 0 ? tr("Run %1").arg(number) : tr("Earlier");
    if (!counts.clients.isEmpty()) {
        text += QStringLiteral(" · ") + counts.clients.mid(0, kMaxNamedClients).join(QStringLiteral(", "));
    }
    return counts.clients.size() > kMaxNamedClients ? tr("%1 and others").arg(text) : text;
}

QString TrafficRun::title() const {
    if (counts.exchanges == 0) {
        return tr("%1 · no exchanges yet").arg(name());
    }
    QString counted = countText(counts.exchanges, tr("exchange"), tr("exchanges"));
    if (counts.errors > 0) {
        counted += QStringLiteral(", ") + countText(counts.errors, tr("error"), tr("errors"));
    }
    const QString time = QDateTime::fromMSecsSinceEpoch(counts.firstMs).toString(QStringLiteral("HH:mm:ss"));
    return QStringList{name(), time, counted}.join(QStringLiteral(" · "));
}

TrafficRuns::TrafficRuns() {
    add(INT64_MIN, 0);
}

void TrafficRuns::add(std::int64_t startMs, int number) {
    Exchange divider;
    divider.times.wallMs = startMs;
    divider.times.sentNs = INT64_MIN;
    TrafficRun& run = m_runs[startMs];
    run.number = number;
    run.divider = std::make_shared<const Exchange>(std::move(divider));
}

TrafficRun* TrafficRuns::start(std::int64_t startMs, const ExchangeStore& store) {
    TrafficRun& before = last();
    const std::int64_t beforeMs = m_runs.rbegin()->first;
    if (startMs <= beforeMs) {
        return nullptr;
    }
    const auto isOfLastRun = [=](const std::shared_ptr<const Exchange>& exchange) {
        return !exchange->internal && exchange->times.wallMs >= beforeMs && exchange->times.wallMs < startMs;
    };
    if (const auto cleared = std::exchange(m_clearedAfter, std::nullopt);
        cleared && std::ranges::none_of(store.since(*cleared), isOfLastRun)) {
        return nullptr;
    }
    add(startMs, before.number + 1);
    return &before;
}

TrafficRun* TrafficRuns::clear(std::int64_t nowMs, const ExchangeStore& store) {
    // What was sent in this millisecond came before.
    TrafficRun* before = start(nowMs + 1, store);
    m_clearedAfter = ExchangeId{store.status().appended};
    return before;
}

bool TrafficRuns::dropOldest() {
    if (m_runs.size() <= kMaxRuns) {
        return false;
    }
    const auto first = std::next(m_runs.begin());
    m_runs.erase(first, std::next(first, kMaxRuns / 2));
    return true;
}

bool TrafficRuns::awaitsClient(const TrafficRun& run) const {
    return m_clearedAfter && &run == &m_runs.rbegin()->second;
}

TrafficRun& TrafficRuns::runOf(const Exchange& exchange) {
    return std::prev(m_runs.upper_bound(exchange.times.wallMs))->second;
}

const TrafficRun& TrafficRuns::runOf(const Exchange& exchange) const {
    return std::prev(m_runs.upper_bound(exchange.times.wallMs))->second;
}

}  // namespace brokerscope
