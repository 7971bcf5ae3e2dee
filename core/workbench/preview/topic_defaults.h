#pragma once

#include "core/workbench/preview/preview_builder.h"

#include <map>

namespace brokerscope {

using SettingsByName = std::map<std::string, NodeRef>;
SettingsByName settingsByName(const NodeRef& resource);  // of a repeated name, the last

// The value that a topic's setting has without an override. Each replica takes it from its own broker, and a broker
// reports only its own, so all that hold the topic are asked, once and when first needed. Borrows the builder, and
// blocks its thread. The source of this rule is ConfigHelper.createTopicConfigEntry in Kafka.
class TopicDefaults {
public:
    TopicDefaults(PreviewBuilder& out, const std::vector<ResourceKey>& resources);

    // The value, which is unknown if the brokers differ, and then a note with the brokers of each value.
    std::pair<EffectValue, std::string> of(const std::string& topic, const std::string& name);

private:
    void readFromReplicas();
    EffectValue ofBroker(std::int32_t broker, const NodeRef& described, const std::string& name);

    PreviewBuilder& m_out;
    std::vector<std::string> m_unread;                                               // topics
    std::map<std::string, std::map<std::int32_t, ReadResult<NodeRef>>> m_described;  // by topic and broker
    std::map<std::int32_t, ReadResult<SettingsByName>> m_brokerSettings;
};

}  // namespace brokerscope
