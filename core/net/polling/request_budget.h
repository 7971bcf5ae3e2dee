#pragma once

#include <algorithm>
#include <cstdint>

namespace brokerscope {

// Caps the average rate of requests; a second's worth may go at once. Times are steady-clock ns.
class RequestBudget {
public:
    explicit RequestBudget(std::int64_t perSecond) : m_costNs(kSecondNs / std::max<std::int64_t>(perSecond, 1)) {}

    // Also beyond the budget: later requests then wait longer.
    void spend(std::int64_t nowNs) { m_paidUntilNs = std::max(m_paidUntilNs, nowNs) + m_costNs; }
    // From when the next request may be sent.
    std::int64_t allowedNs() const { return m_paidUntilNs - kSecondNs; }

private:
    static constexpr std::int64_t kSecondNs = 1'000'000'000;

    std::int64_t m_costNs;
    std::int64_t m_paidUntilNs = 0;
};

}  // namespace brokerscope
