#pragma once

#include "core/investigation/findings/observed_exchange.h"

#include <map>

namespace brokerscope {

// Tells apart the topics that share a name: in other clusters, or before and after a topic is created anew. A message
// that lacks an id is about the latest topic that it does not contradict. Not thread safe.
class TopicLogs {
public:
    void observeMetadata(const ObservedExchange& seen);
    // The number of that topic among those of its name. `id` may be zero.
    std::uint64_t numberOf(const Exchange& exchange, const std::string& name, const Uuid& id);

private:
    struct Log {
        std::string clusterId;  // empty: unknown
        Uuid topicId;
        std::uint64_t number = 0;
    };

    std::map<std::pair<std::string, std::uint16_t>, std::string> m_clusterIds;  // by broker address
    std::map<std::string, std::vector<Log>> m_logs;                             // the latest first
    std::uint64_t m_count = 0;
};

}  // namespace brokerscope
