#pragma once

#include "core/findings/finding_tallies.h"

namespace brokerscope {

inline constexpr std::string_view kOutageCode = "BROKER_UNRESPONSIVE";
inline constexpr std::string_view kShutdownCode = "BROKER_SHUTDOWN";

// A period in which a broker did not serve. Times in ms since 1970.
struct BrokerOutage {
    std::string_view code = kOutageCode;
    std::optional<std::int32_t> broker = {};
    std::string address = {};  // empty: unknown
    std::int64_t fromMs = 0;
    OutageReach reach = {};
    Occurrence occurrence = {};
};

// The outages that all sources show. A value.
class BrokerOutages {
public:
    static constexpr std::size_t kMaxOutages = 1'000;

    // One that overlaps an earlier one, and may be of the same broker, only widens that. So add the best evidence
    // first.
    void add(BrokerOutage outage);
    void report(FindingTallies& tallies) const;

private:
    std::vector<BrokerOutage> m_outages;
};

}  // namespace brokerscope
