#pragma once

#include "core/investigation/findings/observed_exchange.h"

namespace brokerscope {

// When the Metadata responses in clients' traffic first showed partitions that earlier ones had lacked. Not thread
// safe.
class NewPartitions {
public:
    void observe(const ObservedExchange& metadata);
    bool isNewSince(const std::string& topic, std::int32_t partition, std::int64_t timeMs) const;

private:
    struct Topic {
        std::int64_t partitions = -1;                       // the most that it had; 0: it did not exist
        std::map<std::int64_t, std::int64_t> addedMs = {};  // by the first partition that was added then
    };

    std::map<std::string, Topic> m_topics;
    bool m_hasListedAll = false;  // so a topic that is not in `m_topics` did not exist, or is hidden from that client
    std::optional<std::string> m_lister;  // its client id
};

}  // namespace brokerscope
