#pragma once

#include "core/exchange/exchange.h"

#include <cstdint>
#include <optional>

namespace brokerscope {

// What is added to steady times of one run to make them times since 1970 that never turn back. It follows a wall clock
// that leaps ahead, as after a sleep, which steady clocks do not count; behind one that is set back it goes on as it
// was. A value.
class WallOffset {
public:
    // Of these times by that count, in ms: their own wall clock's unless that was set back, or has leapt since. Times
    // that have no steady one are taken as the newest were; those that no clock has stay as they are.
    std::int64_t wallMs(const ExchangeTimes& times);
    std::int64_t behindMs() const { return m_behindMs; }     // by how much the wall clock of the newest times is
    std::optional<std::int64_t> ns() const { return m_ns; }  // nothing: no times were given yet

private:
    std::optional<std::int64_t> m_ns;
    std::int64_t m_newestNs = 0;  // steady
    std::int64_t m_behindMs = 0;
};

}  // namespace brokerscope
