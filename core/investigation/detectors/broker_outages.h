#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding_tallies.h"

namespace brokerscope {

inline constexpr std::string_view kOutageCode = "BROKER_UNRESPONSIVE";
inline constexpr std::string_view kShutdownCode = "BROKER_SHUTDOWN";
// These two state what was seen where no source shows that a broker failed.
inline constexpr std::string_view kDisruptionCode = "CLUSTER_DISRUPTED";
inline constexpr std::string_view kMovedCode = "CLUSTER_DISRUPTED/moved";

// A period in which a broker did not serve. Times in ms since 1970.
struct BrokerOutage {
    std::string_view code = kOutageCode;
    std::optional<std::int32_t> broker = {};
    std::string address = {};  // empty: unknown
    std::int64_t fromMs = 0;
    OutageReach reach = {};
    Occurrence occurrence = {};
    bool mayBeOrderly = false;                 // a restart with a clean handover leaves the same evidence
    std::set<std::string> offlineGroups = {};  // some of their partitions had no leader
};

// The outages that all sources show. A value.
// UnansweredRequests adds those of traffic, CoordinatorActivity those of records and logs, BrokerAbsences those of
// Metadata, and LagFindings a shrunk ISR. Each outage becomes one episode.
class BrokerOutages {
public:
    static constexpr std::size_t kMaxOutages = 1'000;

    // One that overlaps an earlier one, and may be of the same broker, only widens that. So add the best evidence
    // first.
    void add(BrokerOutage outage);
    // The timelines show which groups stopped. An outage that may be orderly is a note if none did, once it is over.
    void report(FindingTallies& tallies, const std::map<std::string, SharedTimeline>& timelines) const;

private:
    std::vector<BrokerOutage> m_outages;
};

}  // namespace brokerscope
