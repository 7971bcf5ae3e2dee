#pragma once

#include "core/exchange/wall_offset.h"

#include <cstdint>
#include <optional>

namespace brokerscope {

// Times of exchanges in ms since 1970 by one clock that does not turn back (WallOffset). A copy is another clock from
// then on.
class ExchangeClock {
public:
    // When the request was sent; without a steady time the wall clock's.
    std::int64_t sentMs(const Exchange& exchange);
    // When the last byte of the answer was here. Nothing: there is none, or it is not known when.
    std::optional<std::int64_t> answeredMs(const Exchange& exchange);

private:
    std::optional<std::int64_t> at(const Exchange& exchange, std::int64_t steadyNs);

    WallOffset m_offset;
};

}  // namespace brokerscope
