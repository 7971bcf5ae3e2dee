#pragma once

#include "core/exchange/exchange_store.h"

#include <fmt/format.h>

namespace brokerscope {

// Notices the first throttled response to one of Brokerscope's own reads. A quota is shared by all clients of a user or
// client id, so whatever is read after that delays somebody's application. Not thread safe.
class FirstThrottle {
public:
    explicit FirstThrottle(std::shared_ptr<const ExchangeStore> store)
        : m_store(std::move(store)), m_lastSeen(ExchangeId{m_store->status().appended}) {}

    // Looks at the exchanges since the last call.
    void update() {
        for (const auto& exchange : m_store->since(m_lastSeen)) {
            m_lastSeen = exchange->id;
            if (m_text.empty() && exchange->internal && exchange->throttleMs > 0) {
                m_text = fmt::format("{} throttled this client for {} ms", exchange->broker.toString(),
                                     *exchange->throttleMs);
            }
        }
    }
    bool hasOccurred() const { return !m_text.empty(); }
    const std::string& text() const { return m_text; }

private:
    std::shared_ptr<const ExchangeStore> m_store;
    ExchangeId m_lastSeen;
    std::string m_text;
};

}  // namespace brokerscope
