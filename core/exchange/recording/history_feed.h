#pragma once

#include "core/exchange/recording/exchange_history.h"
#include "core/exchange/recording/exchange_queue.h"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>

namespace brokerscope {

// Keeps in a history what was sent, without making anybody wait for masking or the disk. What the program sent for
// itself is not kept, nor are repeats or the exchanges of a proxy's clients. What cannot be written is counted, and
// firstError() says why. All functions may be called from any thread.
class HistoryFeed {
public:
    // `history` is not null. `told` is called in a thread of the feed whenever an exchange is in the history, or could
    // not be written; empty: nobody is.
    explicit HistoryFeed(std::shared_ptr<ExchangeHistory> history, const ExchangeQueueLimits& limits = {},
                         std::function<void()> told = {});

    void record(std::shared_ptr<const Exchange> exchange);
    // Returns when everything is in the history. What comes later is lost.
    void close() { m_queue.close(); }
    // Exchanges that are not in the history: there were too many at once, or writing failed.
    std::uint64_t lost() const { return m_lost.load(std::memory_order_relaxed); }
    // Why the first write failed, whatever has happened since; nothing: none has.
    std::optional<Error> firstError() const;

private:
    void write(const Exchange& exchange);

    std::shared_ptr<ExchangeHistory> m_history;
    std::function<void()> m_told;
    std::atomic<std::uint64_t> m_lost = 0;
    mutable std::mutex m_mutex;
    std::optional<Error> m_firstError;
    ExchangeQueue m_queue;  // the last: its thread uses the others
};

}  // namespace brokerscope
