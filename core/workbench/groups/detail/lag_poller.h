#pragma once

#include "core/investigation/detail/investigation_snapshot.h"
#include "core/lag/detail/lag_query.h"

#include <QFuture>

#include <chrono>

namespace brokerscope {

class Workbench;

// The groups that a user is looking at.
struct GroupAttention {
    std::string selected;  // empty: none
    std::set<std::string> visible;
};

// Asks for the offsets of the groups on the screen, and of the others in turn. Borrows the workbench. Not thread safe.
class LagPoller {
public:
    static constexpr std::chrono::seconds kInterval{5};

    explicit LagPoller(Workbench& workbench) : m_workbench(workbench) {}

    // These ask if it is time, and add what has arrived to `news`. They never wait. `nowMs` is by the events' clock.
    void poll(const InvestigationSnapshot& latest, const GroupAttention& attention, std::int64_t nowMs,
              ClusterNews& news);
    // Asks about all groups, once. True: that is done.
    bool readAll(const InvestigationSnapshot& latest, std::int64_t nowMs, ClusterNews& news);
    // Adds a gap for each group whose lag is known.
    void stop(std::int64_t nowMs, ClusterNews& news);

private:
    using Clock = std::chrono::steady_clock;

    void takeResponse(ClusterNews& news);
    std::vector<std::string> nextTurn(const std::vector<GroupListing>& groups);
    void addProbes(const TimelineSnapshot& group, LagQuery& query);
    void ask(const LagQuery& query, std::int64_t nowMs);

    Workbench& m_workbench;
    GroupAttention m_attention;
    Clock::time_point m_due;
    std::map<std::string, Clock::time_point> m_turns;  // when each group was last asked about
    std::vector<std::string> m_asked;                  // empty: no response is awaited
    QFuture<Result<std::vector<GroupOffsets>>> m_response;
    std::set<std::string> m_known;  // groups with a lag since their last gap
    std::int64_t m_askedMs = 0;
    std::map<std::string, Clock::time_point> m_probed;  // when each group last was
    std::set<std::string> m_rebuilt;                    // groups whose past lag was asked for
    bool m_wasCurrent = false;
    bool m_hasAskedAll = false;
};

}  // namespace brokerscope
