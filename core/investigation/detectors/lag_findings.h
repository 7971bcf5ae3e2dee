#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/investigation/detectors/broker_outages.h"

namespace brokerscope {

// The bscope command that prints it; empty if the topic's name is unsafe in a shell.
std::string fetchRecordCommand(const TopicRecordPlace& record, int count = 1);

// The code of the finding that a partition in this state gets. Empty: it gets none.
std::string_view findingCodeOf(LagState state);

// For CONSUMER_STUCK/over. `partition` is its name, such as "orders-3".
Occurrence pastStall(const std::string& partition, const CommitPause& pause);

// Turns the latest verdicts on each group's lag into findings. Not thread safe.
class LagFindings {
public:
    void set(const GroupLag& lag);
    GroupLag latest(const std::string& group) const;  // without partitions: there is none

    void addOutages(BrokerOutages& outages);
    void report(FindingTallies& tallies) const;

private:
    std::optional<BrokerOutage> belowMinIsr() const;

    std::optional<BrokerOutage> m_belowMinIsr;  // the latest
    std::map<std::string, GroupLag> m_lags;
};

}  // namespace brokerscope
