#pragma once

#include "core/exchange/local_clock.h"
#include "core/groups/lag/lag_query.h"
#include "core/groups/lag/lag_status.h"
#include "core/investigation/investigation_snapshot.h"
#include "core/workbench/client/pending_read.h"
#include "core/workbench/groups/byte_budget.h"

#include <QFuture>

#include <chrono>

namespace brokerscope {

class Workbench;

// The groups that a user is looking at.
struct GroupAttention {
    std::string selected;  // empty: none
    std::set<std::string> visible;
    std::set<std::string> starred = {};
    bool isIdle = false;  // nobody looks at the results
    bool isMetered = true;
    bool wantsPast = false;  // the past lag of more groups than the selected one
};

// What a command wants to know about the lag.
struct LagSurveyOptions {
    // Nothing: only while a verdict is open, and for at most LagPoller::kMaxObservation.
    std::optional<std::chrono::milliseconds> observation = {};
    bool isDetailed = false;       // the groups were named, so all their ages and rates are wanted
    bool checksMigration = false;  // the settings that checkMigration() needs are wanted
};

// Takes the readings of groups' offsets that their verdicts need. Borrows the workbench, the registry and the budget.
// Not thread safe.
class LagPoller {
public:
    static constexpr std::chrono::seconds kInterval{5};
    static constexpr std::chrono::seconds kMaxObservation{15};

    LagPoller(Workbench& workbench, const SchemaRegistry& registry, const ByteBudget& budget)
        : m_workbench(workbench), m_registry(registry), m_budget(budget) {}

    // These ask if it is time, and add what has arrived to `news`. They never wait. `nowMs` is by the events' clock.
    // Asks about all groups at first, then about those on the screen, and about the others in turn.
    void poll(const InvestigationSnapshot& latest, const GroupAttention& attention, std::int64_t nowMs,
              ClusterNews& news);
    // Asks about all groups, and again about those whose verdict is open. True: that is done.
    bool readAll(const InvestigationSnapshot& latest, const LagSurveyOptions& options, std::int64_t nowMs,
                 ClusterNews& news);
    void setThrottled(bool isThrottled) { m_isThrottled = isThrottled; }  // no record is fetched then
    // Adds a gap for each group whose lag is known.
    void stop(std::int64_t nowMs, ClusterNews& news);

    std::uint64_t bytes() const { return m_memory->bytes; }
    const std::optional<Error>& failure() const { return m_failure; }  // why the latest reading could not begin

private:
    using Clock = ByteBudget::Clock;

    struct GroupState {
        std::optional<Clock::time_point> read = {};
        std::optional<Clock::time_point> probed = {};
        bool hasRates = false;
        bool hasPastLag = false;
        bool isKnown = false;  // it has a lag since its last gap
        bool isStale = false;  // its history or the cluster's clock became known after its last reading
        LagNeeds served = {};
        std::set<std::int64_t> departureTimes = {};  // that were probed last
    };

    bool awaitsResponse(const InvestigationSnapshot& latest, ClusterNews& news);
    void takeResponse(ClusterNews& news);
    void noticeClockChange();
    void measureClock(const InvestigationSnapshot& latest);
    bool hasNewNeeds(const InvestigationSnapshot& latest, const std::string& group);
    std::vector<SharedTimeline> nextTurn(const InvestigationSnapshot& latest, bool isDue, std::int64_t nowMs);
    bool isInDoubt(const InvestigationSnapshot& latest, const TimelineSnapshot& group, std::int64_t nowMs) const;
    void addPastLag(const InvestigationSnapshot& latest, const TimelineSnapshot& group, bool isSmall, LagQuery& query);
    void addProbes(const InvestigationSnapshot& latest, const TimelineSnapshot& group, LagQuery& query);
    void probeGroups(const InvestigationSnapshot& latest, const std::vector<SharedTimeline>& groups, bool isDetailed,
                     std::int64_t nowMs);
    bool observe(const InvestigationSnapshot& latest, const LagSurveyOptions& options, std::int64_t nowMs);
    void ask(const LagQuery& query, std::int64_t nowMs);

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    const ByteBudget& m_budget;
    std::shared_ptr<ProbeMemory> m_memory = std::make_shared<ProbeMemory>();
    GroupAttention m_attention;
    bool m_isThrottled = false;
    std::map<std::string, GroupState> m_groups;

    std::vector<std::string> m_asked;  // empty: no response is awaited
    QFuture<Result<std::vector<GroupOffsets>>> m_response;
    std::optional<Error> m_failure;
    std::int64_t m_askedMs = 0;
    std::size_t m_readPartitions = 0;  // in the latest regular poll
    Clock::time_point m_polled;
    Clock::time_point m_checked;  // whether a reading is urgent

    std::optional<PendingRead<SendResult>> m_clockResponse;
    std::optional<Clock::time_point> m_clockAsked;
    std::optional<std::int64_t> m_clockAheadMs;
    std::int64_t m_systemOffsetMs = systemClockOffsetMs();
    bool m_isClockInDoubt = false;  // no reading is taken until it has been measured again

    std::optional<Clock::time_point> m_surveyBegan;
    int m_closingReadings = 0;
};

}  // namespace brokerscope
