#pragma once

#include "core/exchange/exchange.h"

#include <deque>
#include <mutex>

namespace brokerscope {

// The frame in which each stored exchange of a source's files begins, as `bscope` prints it. Any thread.
// Evidence cites an exchange of a file by its serial and its frame (exchangeInOrder). exchangeNumber() gives the frame,
// which users see, and storedExchangeId() the id in the window's store. This class leads from that id to the frame.
class FrameNumbers {
public:
    // For the store's next exchange. Returns the id by which evidence cites it.
    ExchangeId append(std::uint64_t frame);
    // 0: unknown, or evicted millions of exchanges ago.
    std::uint64_t frameOf(ExchangeId stored) const;

private:
    mutable std::mutex m_mutex;
    std::deque<std::uint32_t> m_frames;
    std::uint64_t m_firstId = 1;
};

}  // namespace brokerscope
