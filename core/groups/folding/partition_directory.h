#pragma once

#include "core/groups/events/group_lanes.h"
#include "core/groups/folding/fold_journal.h"

#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace brokerscope {

// Finds the lane of an assigned partition. Sources name topics by id, by name or by both: one that is named by both
// brings the two together. A topic that is created again under its name continues in the same lanes. Not thread safe.
class PartitionDirectory {
public:
    PartitionDirectory(FoldJournal& journal, GroupLanes& lanes, std::size_t most)
        : m_journal(journal), m_lanes(lanes), m_most(most) {}

    // One topic of an assignment, to be asked for its partitions.
    enum class Topic : std::uint32_t {};
    Topic topic(const AssignedTopic& assigned);
    // A new lane where there is none; None beyond the limit.
    PartitionIndex partition(Topic topic, std::int32_t partition);
    void learnName(const AssignedTopic& assigned);                    // of a topic that is known by its id; adds none
    PartitionIndex known(Topic topic, std::int32_t partition) const;  // None: no lane yet
    // All lanes of the topic as it is now, by name.
    std::vector<PartitionIndex> partitionsOf(const std::string& topic) const;
    bool isFull() const { return m_isFull; }
    // The names that have come with a new id since the last call.
    std::vector<std::string> takeRecreated() { return std::exchange(m_recreated, {}); }

private:
    struct Entry {
        std::string name;
        Uuid id;
        TaskRole role = TaskRole::Active;
        std::vector<PartitionIndex> lanes;
    };

    Topic add(const AssignedTopic& assigned);
    void replaceId(std::uint32_t entry, const Uuid& id);
    void complete(std::uint32_t entry, const AssignedTopic& assigned);

    FoldJournal& m_journal;
    GroupLanes& m_lanes;
    std::size_t m_most;
    bool m_isFull = false;
    std::vector<Entry> m_topics;
    std::vector<std::string> m_recreated;
    std::map<std::pair<TaskRole, Uuid>, std::uint32_t> m_byId;
    std::map<std::pair<TaskRole, std::string>, std::uint32_t> m_byName;  // the latest of the name
    std::unordered_map<std::uint64_t, PartitionIndex> m_partitions;
};

}  // namespace brokerscope
