#include "ui/pages/traffic/models/client_counts.h"

#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <QElapsedTimer>

namespace brokerscope {

ClientCounts::ClientCounts(const TrafficModel& model, QObject* parent) : QObject(parent), m_model(model) {
    m_more.setSingleShot(true);
    m_more.callOnTimeout(this, &ClientCounts::readSome);
    connect(&model, &TrafficModel::lookedOn, this, [this] { m_more.start(0); });
    connect(&model, &TrafficModel::storeChanged, this, &ClientCounts::restart);
    connect(&model, &TrafficModel::foldingChanged, this, &ClientCounts::restart);
    restart();
}

void ClientCounts::restart() {
    m_entries.clear();
    m_positions.clear();
    m_composePosition.reset();
    m_hasMore = false;
    m_last = ExchangeId::None;
    readSome();
    Q_EMIT changed();
}

ClientCounts::Entry* ClientCounts::entryOf(const Exchange& exchange) {
    TrafficClient client = TrafficClient::of(exchange);
    if (client.isCompose && m_composePosition) {
        return &m_entries[*m_composePosition];
    }
    if (const auto known = m_positions.find(client.clientId); !client.isCompose && known != m_positions.end()) {
        return &m_entries[known->second];
    }
    if (client.isCompose) {
        m_composePosition = m_entries.size();
    } else if (m_positions.size() < kMaxClients) {
        m_positions.emplace(client.clientId, m_entries.size());
    } else {
        m_hasMore = true;
        return nullptr;
    }
    Entry& entry = m_entries.emplace_back();
    entry.client = std::move(client);
    if (exchange.client != nullptr) {
        entry.host = QString::fromStdString(exchange.client->host);
    }
    return &entry;
}

void ClientCounts::readSome() {
    constexpr qint64 kCountingSliceMs = 4;
    constexpr std::size_t kChunk = 256;
    const auto store = m_model.source().first;
    const ExchangeId before = m_last;
    QElapsedTimer clock;
    clock.start();
    for (auto chunk = store->since(m_last, kChunk); !chunk.empty(); chunk = store->since(m_last, kChunk)) {
        for (const auto& exchange : chunk) {
            const bool counts = !exchange->internal && !m_model.isFolded(*exchange);
            Entry* entry = counts ? entryOf(*exchange) : nullptr;
            if (entry == nullptr) {
                continue;
            }
            ++entry->exchanges;
            entry->errors += hasProblem(*exchange) ? 1 : 0;
            if (entry->software.isEmpty() && exchange->clientSoftware != nullptr) {
                entry->software = QString::fromStdString(*exchange->clientSoftware).simplified();
            }
        }
        m_last = chunk.back()->id;
        if (clock.elapsed() >= kCountingSliceMs) {
            m_more.start(0);
            break;
        }
    }
    if (m_last != before) {
        Q_EMIT changed();
    }
}

}  // namespace brokerscope
