#pragma once

#include "core/exchange/exchange.h"

#include <string>
#include <vector>

namespace brokerscope {

struct TopicBytes {
    std::string topic;  // its id where the name is unknown
    std::uint64_t recordBytes = 0;
};

// The topics that an exchange is about, each once, by the entity types of its fields. It builds no tree, since it runs
// over whole captures. `topics` is reused for its memory. Any thread.
void readTopicBytes(const SchemaRegistry& registry, const Exchange& exchange, std::vector<TopicBytes>& topics);

}  // namespace brokerscope
