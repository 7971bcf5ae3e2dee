#pragma once

#include <algorithm>
#include <cstdint>

namespace brokerscope {

// When requests may be written in a SASL session with a lifetime (KIP-368). A broker reads one request of a connection
// at a time, and closes the connection if it reads one after the session's end. So a request that would wait behind
// others until then is held back; a late re-authentication itself is accepted. Times are steady ns.
class SaslSession {
public:
    SaslSession(std::int64_t nowNs, std::int64_t lifetimeMs)
        : m_safeUntilNs(nowNs + lifetimeMs * kSafeNsPerMs)
        , m_renewAtNs(std::max(m_safeUntilNs, nowNs + kMinRenewalNs)) {}

    bool mayWrite(std::int64_t nowNs, bool hasRequestsInFlight) const {
        return nowNs < m_safeUntilNs && (!hasRequestsInFlight || m_lastDeadlineNs < m_safeUntilNs);
    }
    void noteWritten(std::int64_t deadlineNs) { m_lastDeadlineNs = std::max(m_lastDeadlineNs, deadlineNs); }
    std::int64_t renewAtNs() const { return m_renewAtNs; }

private:
    static constexpr std::int64_t kSafeNsPerMs = 800'000;  // 80 % of the lifetime
    // Kafka refuses a second re-authentication within a second.
    static constexpr std::int64_t kMinRenewalNs = 1'100'000'000;

    std::int64_t m_safeUntilNs;
    std::int64_t m_renewAtNs;
    std::int64_t m_lastDeadlineNs = 0;
};

}  // namespace brokerscope
