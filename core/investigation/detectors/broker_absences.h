#pragma once

#include "core/groups/lag/recorded_offsets.h"
#include "core/investigation/detectors/broker_outages.h"

namespace brokerscope {

// The periods in which readings of lag found a broker of a group's partitions missing from Metadata. The readings of
// different groups may come out of order. Not thread safe.
class BrokerAbsences {
public:
    void observe(const TimedOffsets& reading);
    void addOutages(BrokerOutages& outages) const;

private:
    struct Absence {
        std::int64_t firstMs = 0;
        std::int64_t lastMs = 0;
        std::int64_t backMs = -1;  // -1: it lasts
        // The groups that missed it, and since when a partition of each has had no log end; -1: it has not.
        std::map<std::string, std::int64_t> offlineSinceMs = {};
        std::set<std::string> offlineGroups = {};  // for which that lasted
    };

    void noteMissing(std::int32_t broker, const TimedOffsets& reading);

    std::map<std::int32_t, std::deque<Absence>> m_absences;  // by broker, ascending and not empty
};

}  // namespace brokerscope
