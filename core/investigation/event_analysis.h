#pragma once

#include "core/investigation/investigation_snapshot.h"

#include <chrono>

namespace brokerscope {

// Keeps the events of a snapshot up to date with its timelines, lags and findings. It concludes a group's events again
// only if one of those has changed. It belongs to one thread.
class EventAnalysis {
public:
    // For new findings.
    void concludeAll(InvestigationSnapshot& snapshot);
    // Between those: for the groups in its news that had more than commits. It puts the work off to a later call where
    // it would take more than a tenth of the time.
    void concludeNews(InvestigationSnapshot& snapshot);

private:
    using Clock = std::chrono::steady_clock;

    // What the events of a group were concluded from.
    struct Basis {
        SharedTimeline timeline;  // null: only findings name the group
        std::shared_ptr<const UnreadPartitions> unread;
        std::int64_t lagMs = 0;
        std::shared_ptr<const LagEpisodes> episodes;
        std::vector<SharedFinding> findings;
    };

    void conclude(const std::string& group, Basis& basis, const InvestigationSnapshot& snapshot);
    void publish(InvestigationSnapshot& snapshot);

    std::map<std::string, Basis> m_groups;
    std::vector<SharedFinding> m_clusterFindings;
    std::map<std::string, SharedTimeline> m_pending;
    InvestigationEvents m_events;
    bool m_hasChanged = false;
    Clock::time_point m_nextNews;
};

}  // namespace brokerscope
