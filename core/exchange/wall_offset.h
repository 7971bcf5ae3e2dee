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
    // By how many ms the wall clock of these times is behind: 0 unless it was set back. Times that have no steady one,
    // or that no clock has, are as those before.
    std::int64_t behindMs(const ExchangeTimes& times);
    std::optional<std::int64_t> ns() const { return m_ns; }  // nothing: no times were given yet

private:
    std::optional<std::int64_t> m_ns;
    std::int64_t m_behindMs = 0;
};

}  // namespace brokerscope
