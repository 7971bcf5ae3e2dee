#pragma once

#include "core/exchange/exchange.h"

#include <atomic>

namespace brokerscope {

// Unique within the program, since several pools and the proxy may share one store. Thread safe.
inline ConnectionId nextConnectionId() {
    static std::atomic<std::uint32_t> s_last{0};
    return static_cast<ConnectionId>(++s_last);
}

}  // namespace brokerscope
