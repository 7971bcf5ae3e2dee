#include "core/exchange/recording/history_feed.h"

#include "core/exchange/exchange_annotation.h"

namespace brokerscope {

HistoryFeed::HistoryFeed(std::shared_ptr<ExchangeHistory> history, const ExchangeQueueLimits& limits,
                         std::function<void()> told)
    : m_history(std::move(history))
    , m_told(std::move(told))
    , m_queue(limits, [this](const Exchange& exchange) { write(exchange); }) {}

void HistoryFeed::write(const Exchange& exchange) {
    if (const auto added = m_history->add(exchange); !added) {
        const std::lock_guard lock(m_mutex);
        m_firstError = m_firstError.value_or(added.error());
        m_lost.fetch_add(1, std::memory_order_relaxed);
    }
    if (m_told) {
        m_told();
    }
}

std::optional<Error> HistoryFeed::firstError() const {
    const std::lock_guard lock(m_mutex);
    return m_firstError;
}

void HistoryFeed::record(std::shared_ptr<const Exchange> exchange) {
    const bool isRepeat = exchange->annotation != nullptr && exchange->annotation->isRepeat;
    const bool isProxied = exchange->client != nullptr;
    if (!exchange->internal && !isRepeat && !isProxied && !m_queue.put(std::move(exchange))) {
        m_lost.fetch_add(1, std::memory_order_relaxed);
    }
}

}  // namespace brokerscope
