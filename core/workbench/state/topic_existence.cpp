#include "core/workbench/state/topic_existence.h"

#include "core/schema/definitions/error_codes.h"
#include "core/workbench/client/cluster_client.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

TopicExistence::Lookup TopicExistence::lookUp(const std::string& name) {
    if (m_client == nullptr) {
        m_client = std::make_shared<ClusterClient>(m_workbench, ReadOptions{.retryPeriod = kBriefRetryPeriod});
    }
    const auto topic = m_client->topics({name}).waitForOne();
    if (topic) {
        return {false, topic->id, {}};
    }
    if (topic.error().code == error_code::kUnknownTopicOrPartition) {
        return {true, {}, {}};
    }
    return {false, {}, topic.error().error.text()};
}

bool TopicExistence::mayExist(std::string_view name, const Uuid& id) {
    if (const TopicInfo* topic = m_snapshot->topic(name)) {
        return mayBeSameTopic(id, topic->id);
    }
    auto known = m_lookups.find(name);
    if (known == m_lookups.end()) {
        known = m_lookups.emplace(name, lookUp(std::string(name))).first;
    }
    return !known->second.isMissing && mayBeSameTopic(id, known->second.id);
}

std::string TopicExistence::caveat() const {
    const auto isUnknown = [](const auto& entry) { return !entry.second.problem.empty(); };
    const auto first = std::ranges::find_if(m_lookups, isUnknown);
    if (first == m_lookups.end()) {
        return {};
    }
    const auto others = std::ranges::count_if(m_lookups, isUnknown) - 1;
    return fmt::format("cannot determine whether topic {}{}: {}", first->first,
                       others == 0 ? " exists" : fmt::format(" and {} more exist", others), first->second.problem);
}

}  // namespace brokerscope
