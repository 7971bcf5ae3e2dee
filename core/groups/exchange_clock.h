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
    // What this clock says when the wall clock says that, as of the last exchange.
    std::int64_t ofWall(std::int64_t wallMs) const { return wallMs + m_behindMs; }

private:
    std::optional<std::int64_t> at(const Exchange& exchange, std::int64_t steadyNs);

    WallOffset m_offset;
    std::int64_t m_behindMs = 0;
};

}  // namespace brokerscope
