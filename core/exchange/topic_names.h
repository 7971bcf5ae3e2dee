#pragma once

#include "core/base/strings/uuid.h"
#include "core/value/node_ref.h"

#include <cstddef>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// Names of topic ids, as the answers of one cluster told them (KIP-516). Messages that carry an id alone can then be
// shown with the name, also those that were seen before it was told. Shared by all connections of the cluster; all
// functions may be called from any thread.
class TopicNames {
public:
    // More ids than this are not kept: what a peer sends must not fill the memory.
    static constexpr std::size_t kMost = 1'000'000;

    // Learns from every structure of an answer that holds a topic's name and its id (by what overlays and definitions
    // call them): those of Metadata, CreateTopics, DescribeTopicPartitions and any other. Null names and zero ids say
    // nothing.
    void learn(const NodeRef& answerBody);
    void learn(const Uuid& id, std::string_view name);

    // Nothing: not told.
    std::optional<std::string> name(const Uuid& id) const;
    // Ids that had this name, in the order in which they were told. More than one: the topic was deleted and made anew.
    std::vector<Uuid> ids(std::string_view name) const;
    std::size_t size() const;

private:
    struct Topic {
        Uuid id;
        std::size_t nameOffset = 0;  // in m_text
        std::size_t nameSize = 0;
    };

    std::string_view nameOf(const Topic& topic) const;
    std::size_t slotOf(const Uuid& id) const;  // its own, or the free one where it belongs
    void growSlots();

    // A history learns the names of each stored response anew, so a name must not cost an allocation.
    mutable std::mutex m_mutex;
    std::vector<Topic> m_topics;  // in the order in which they were learned
    std::string m_text;
    std::vector<std::uint32_t> m_slots;  // an open hash table of positions in m_topics, from 1; 0: free
};

}  // namespace brokerscope
