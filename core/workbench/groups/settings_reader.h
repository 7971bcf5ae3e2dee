#pragma once

#include "core/investigation/cluster_source.h"
#include "core/workbench/client/pending_read.h"

namespace brokerscope {

class Workbench;

// Reads the GroupSettings that some groups depend on: those of their coordinators, and a share group's own. Borrows the
// workbench. Not thread safe.
class SettingsReader {
public:
    explicit SettingsReader(Workbench& workbench) : m_workbench(workbench) {}

    // Never waits. It learns the coordinators from `news`, and adds the responses to it. Share groups are always read;
    // `wantsClassic` selects among the classic ones.
    void step(const std::function<bool(const std::string& group)>& wantsClassic, ClusterNews& news);
    bool isReading() const { return !m_reads.empty(); }
    bool hasShareGroups() const { return !m_shareGroups.empty(); }

private:
    using Clock = std::chrono::steady_clock;

    void takeResponses(ClusterNews& news);

    Workbench& m_workbench;
    std::map<std::string, std::int32_t> m_shareGroups;  // with their coordinators
    std::map<std::string, std::int32_t> m_classicGroups;
    std::set<std::pair<std::string, std::int32_t>> m_asked;  // resources, since m_began
    Clock::time_point m_began = Clock::now();
    std::vector<QFuture<Result<ReadParts>>> m_reads;
};

}  // namespace brokerscope
