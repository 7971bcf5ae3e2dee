#pragma once

#include "core/storage/layouts/fields_read.h"
#include "core/storage/layouts/record_place.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

struct TopologyTopic {  // that a streams group makes and keeps
    std::string name;
    std::int32_t partitions = 0;  // 0: the broker derives the number
    std::int16_t replicationFactor = 0;
    std::vector<std::pair<std::string, std::string>> configs;
};

// Topics that must have the same number of partitions: positions in the lists of their subtopology.
struct CopartitionGroup {
    std::vector<std::int32_t> sourceTopics;
    std::vector<std::int32_t> sourceTopicRegex;
    std::vector<std::int32_t> repartitionSourceTopics;
};

// Its tasks are numbered by partition: each reads that partition of every source topic, the group's own ones included.
struct Subtopology {
    std::string id;
    std::vector<std::string> sourceTopics;
    std::vector<std::string> sourceTopicRegex;
    std::vector<TopologyTopic> stateChangelogTopics;
    std::vector<std::string> repartitionSinkTopics;
    std::vector<TopologyTopic> repartitionSourceTopics;
    std::vector<CopartitionGroup> copartitionGroups;
};

// StreamsGroupTopology.
struct TopologyFact {
    RecordPlace record;
    std::int32_t epoch = -1;  // from 0
    std::vector<Subtopology> subtopologies;
    SharedFieldsRead cut = {};
};

}  // namespace brokerscope
