#include "core/exchange/exchange_store.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

std::uint64_t heldBytesOf(const Diagnostic& remark) {
    std::uint64_t bytes = sizeof(Diagnostic) + remark.path.size();
    for (const std::string& argument : remark.arguments) {
        bytes += sizeof(std::string) + argument.size();
    }
    return bytes;
}

// An exchange that holds nothing but frames counts as they do.
std::uint64_t heldBytesOf(const Exchange& exchange) {
    std::uint64_t bytes = exchange.requestBytes() + exchange.responseBytes();
    bytes += exchange.fetchSession != nullptr ? exchange.fetchSession->heldBytes() : 0;
    for (const Diagnostic& note : exchange.notes) {
        bytes += heldBytesOf(note);
    }
    for (const ErrorFinding& error : exchange.errors.findings) {
        bytes += sizeof(ErrorFinding) + error.path.size();
    }
    return bytes;
}

}  // namespace

std::shared_ptr<const Exchange> ExchangeStore::append(Exchange exchange) {
    const std::lock_guard lock(m_mutex);
    exchange.id = static_cast<ExchangeId>(++m_status.appended);
    m_status.keptBytes += heldBytesOf(exchange);
    auto stored = std::make_shared<const Exchange>(std::move(exchange));
    m_backgroundBytes += stored->internal ? heldBytesOf(*stored) : 0;
    (stored->internal ? m_background : m_exchanges).push_back(stored);
    ++m_status.kept;
    evict();
    if (m_listener) {
        m_listener(stored);
    }
    return stored;
}

void ExchangeStore::setListener(std::function<void(const std::shared_ptr<const Exchange>&)> listener) {
    const std::lock_guard lock(m_mutex);
    m_listener = std::move(listener);
}

// The latest background exchanges stay, because they are the evidence for what the window shows.
bool ExchangeStore::evictsBackground() const {
    constexpr std::size_t kLimitsPerReserve = 10;
    if (m_background.empty() || m_exchanges.empty()) {
        return m_exchanges.empty();
    }
    const bool exceedsReserve = m_background.size() > m_limits.count / kLimitsPerReserve ||
                                m_backgroundBytes > m_limits.bytes / kLimitsPerReserve;
    const ExchangeId oldest = m_background.front()->id;
    return oldest < m_exchanges.front()->id || (exceedsReserve && oldest != ExchangeId{m_status.appended});
}

void ExchangeStore::evict() {
    while (m_status.kept > 1 && (m_status.kept > m_limits.count || m_status.keptBytes > m_limits.bytes)) {
        auto& exchanges = evictsBackground() ? m_background : m_exchanges;
        const std::uint64_t bytes = heldBytesOf(*exchanges.front());
        m_backgroundBytes -= exchanges.front()->internal ? bytes : 0;
        m_evicted.background = std::max(m_evicted.background, exchanges.front()->id);
        exchanges.pop_front();
        const std::uint64_t beforeOthers =
            m_exchanges.empty() ? UINT64_MAX : static_cast<std::uint64_t>(m_exchanges.front()->id) - 1;
        m_evicted.others = std::min(m_evicted.background, ExchangeId{beforeOthers});
        --m_status.kept;
        m_status.keptBytes -= bytes;
        m_status.evictedBytes += bytes;
        ++m_status.evicted;
    }
}

std::shared_ptr<const Exchange> ExchangeStore::find(ExchangeId id) const {
    const std::vector<std::shared_ptr<const Exchange>> found =
        since(static_cast<ExchangeId>(static_cast<std::uint64_t>(id) - 1), 1);
    return !found.empty() && found.front()->id == id ? found.front() : nullptr;
}

std::vector<std::shared_ptr<const Exchange>> ExchangeStore::since(ExchangeId after, std::size_t most) const {
    const std::lock_guard lock(m_mutex);
    auto other = std::ranges::upper_bound(m_exchanges, after, {}, &Exchange::id);
    auto background = std::ranges::upper_bound(m_background, after, {}, &Exchange::id);
    const auto available = static_cast<std::size_t>((m_exchanges.end() - other) + (m_background.end() - background));
    std::vector<std::shared_ptr<const Exchange>> found(std::min(most, available));
    for (auto& next : found) {
        const bool isOther =
            background == m_background.end() || (other != m_exchanges.end() && (*other)->id < (*background)->id);
        next = isOther ? *other++ : *background++;
    }
    return found;
}

EvictedExchanges ExchangeStore::evicted() const {
    const std::lock_guard lock(m_mutex);
    return {m_evicted.background, m_evicted.others, m_status.appended - m_status.kept, m_evicted.expired};
}

ExchangeStoreStatus ExchangeStore::status() const {
    const std::lock_guard lock(m_mutex);
    return m_status;
}

void ExchangeStore::evictAll() {
    const std::lock_guard lock(m_mutex);
    m_exchanges.clear();
    m_background.clear();
    m_backgroundBytes = 0;
    m_evicted = {ExchangeId{m_status.appended}, ExchangeId{m_status.appended}};
    m_status.evicted += std::exchange(m_status.kept, 0);
    m_status.evictedBytes += std::exchange(m_status.keptBytes, 0);
}

void ExchangeStore::expire(const std::vector<ExchangeId>& ids) {
    const std::lock_guard lock(m_mutex);
    for (std::shared_ptr<const Exchange>& exchange : m_background) {
        if (std::ranges::binary_search(ids, exchange->id) && !m_exempt.contains(exchange->id)) {
            const std::uint64_t bytes = heldBytesOf(*exchange);
            m_backgroundBytes -= bytes;
            m_status.keptBytes -= bytes;
            m_evicted.expired = std::max(m_evicted.expired, exchange->id);
            exchange.reset();
        }
    }
    m_status.kept -= std::erase(m_background, nullptr);
}

bool ExchangeStore::isDropped(const Exchange& exchange, const EvictedExchanges& asOf) const {
    return asOf.contains(exchange) ||
           (exchange.internal && exchange.id <= asOf.expired && find(exchange.id) == nullptr);
}

void ExchangeStore::exemptFromExpiry(ExchangeId id) const {
    const std::lock_guard lock(m_mutex);
    m_exempt.insert(id);
}

}  // namespace brokerscope
