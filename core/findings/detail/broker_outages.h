#pragma once

#include "core/findings/finding_tallies.h"

namespace brokerscope {

inline constexpr std::string_view kOutageCode = "BROKER_UNRESPONSIVE";

// A period in which a broker did not serve. Times in ms since 1970.
struct BrokerOutage {
    std::optional<std::int32_t> broker = {};
    std::string address = {};  // empty: unknown
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;  // until which it disturbed clients
    Occurrence occurrence = {};
    // Those that it affected.
    std::set<std::string> groups = {};
    std::set<std::string> clientIds = {};
    bool mayAffectAll = false;  // its evidence does not say whom
    bool isBrief = false;       // too short to report, unless it had effects
};

// The outages that all sources show, and the findings that they explain. A value.
class BrokerOutages {
public:
    static constexpr std::size_t kMaxOutages = 1'000;

    // One that overlaps an earlier one, and may be of the same broker, only widens that. So add the best evidence
    // first.
    void add(BrokerOutage outage);
    // Whether a problem of that subject at that time is probably the effect of an outage.
    bool explains(const FindingSubject& subject, std::int64_t timeMs) const {
        return outageAt(subject, timeMs) != nullptr;
    }

    // After all other detectors.
    void report(FindingTallies& tallies);
    // Among the findings of those tallies. An effect has no advice of its own, and is a note unless a producer stalled.
    void linkEffects(std::vector<Finding>& findings) const;

private:
    const BrokerOutage* outageAt(const FindingSubject& subject, std::int64_t timeMs) const;
    const BrokerOutage* causeOf(const Finding& finding) const;

    std::vector<BrokerOutage> m_outages;
};

}  // namespace brokerscope
