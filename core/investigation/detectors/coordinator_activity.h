#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/detectors/broker_outages.h"

#include <span>

namespace brokerscope {

// Finds the outages of coordinators without the clients' traffic, in three ways:
//
//   failover     partitions of __consumer_offsets get no record for unusually long, and then one of a new leader epoch
//   mass expiry  a coordinator that was frozen removes the members of several groups at once, and they return
//   logged       a log states that a broker was fenced or shut down
//
// An election of leaders looks like the first, and an application that dies like the second. Unless the facts rule
// those out, the outage is a CLUSTER_DISRUPTED that says what was seen.
//
// Not thread safe.
class CoordinatorActivity {
public:
    void observe(std::span<const GroupEvent> events);
    void addLogged(std::string_view code, std::int32_t broker, Occurrence line);
    void addOutages(const std::map<std::string, SharedTimeline>& timelines, BrokerOutages& outages) const;

private:
    // Between two records.
    struct Pause {
        std::int64_t fromMs = 0;
        std::int64_t toMs = 0;
        EventEvidence before;
        EventEvidence after;
        bool isUnusual = false;
        bool hasNewLeader = false;
        bool endsWithCommit = false;
        std::int64_t usualMs = 0;       // the partition's longest pause before
        std::int64_t unansweredMs = 0;  // its longest part without a response to our polls
        bool mayBeMoveBack = false;     // the partition has changed its leader before
    };
    struct Partition {
        std::int64_t lastMs = 0;
        std::int32_t leaderEpoch = -1;
        EventEvidence last = {};
        bool isLastCommit = false;
        std::uint64_t writes = 0;
        std::int64_t usualPauseMs = 0;  // the longest of late
        std::int64_t usualPauseEndMs = 0;
        std::int64_t answeredMs = 0;    // the last record, or response of its coordinator
        std::int64_t unansweredMs = 0;  // the longest time without either since the last record
        bool hasMoved = false;
        std::deque<Pause> pauses = {};  // those that are unusual or have a new leader
    };
    struct Group {
        std::int32_t partition = -1;
        std::int64_t sessionMs = -1;  // the longest of its members
        std::optional<std::int32_t> loggedCoordinator = {};
    };
    struct Expiry {
        const TimelineSnapshot* timeline;
        const GroupIncident* departure;
        const Pause* pause;  // that it ended; null: a broker's log has it
    };

    // What the removal of a member shows.
    enum class Removal : std::uint8_t { Left, Undecided, OfStalledCoordinator };

    void observeRecord(const GroupEvent& event);
    void observeGroup(const GroupEvent& event);
    std::vector<BrokerOutage> failovers() const;
    std::ptrdiff_t cleanHandovers(std::int64_t fromMs,
                                  std::int64_t toMs) const;  // partitions that moved without a pause
    std::set<std::string> groupsWithNewLeader(std::int64_t fromMs, std::int64_t toMs) const;
    std::optional<Expiry> expiryOf(const TimelineSnapshot& timeline, const GroupIncident& incident) const;
    Removal removalOf(const Expiry& expiry) const;
    std::optional<BrokerOutage> massExpiry(std::span<const Expiry> expiries) const;

    std::map<std::int32_t, Partition> m_partitions;
    std::map<std::string, Group> m_groups;
    std::vector<BrokerOutage> m_logged;
};

}  // namespace brokerscope
