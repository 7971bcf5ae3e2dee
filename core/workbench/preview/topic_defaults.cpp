#include "core/workbench/preview/topic_defaults.h"

#include "core/schema/definitions/config_resources.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <set>

namespace brokerscope {
namespace {

constexpr std::int64_t kTopicOverrideSource = 1;

// Brokers do not report these among a topic's synonyms. The first that has a value applies.
struct CoarseDefault {
    std::string_view topicSetting;
    std::string_view brokerSetting;
    std::int64_t unitMs;
};
constexpr auto kCoarseDefaults = std::to_array<CoarseDefault>({
    {"retention.ms", "log.retention.minutes", 60'000},
    {"retention.ms", "log.retention.hours", 3'600'000},
    {"segment.ms", "log.roll.hours", 3'600'000},
    {"segment.jitter.ms", "log.roll.jitter.hours", 3'600'000},
});

// Any broker may hold a topic whose metadata cannot be read.
std::set<std::int32_t> brokersOfTopic(const ReadResult<TopicInfo>& topic, const ClusterSnapshot& cluster) {
    std::set<std::int32_t> brokers;
    if (!topic) {
        std::ranges::transform(cluster.brokers, std::inserter(brokers, brokers.end()), &BrokerInfo::id);
        return brokers;
    }
    for (const PartitionInfo& partition : topic->partitions) {
        brokers.insert(partition.replicas.begin(), partition.replicas.end());
    }
    return brokers;
}

}  // namespace

SettingsByName settingsByName(const NodeRef& resource) {
    SettingsByName settings;
    for (const NodeRef& setting : elementsField(resource, "configs")) {
        settings[textField(setting, "name").value_or("")] = setting;
    }
    return settings;
}

TopicDefaults::TopicDefaults(PreviewBuilder& out, const std::vector<ResourceKey>& resources) : m_out(out) {
    const auto& cluster = out.source().view.snapshot;
    for (const ResourceKey& resource : resources) {
        // A controller's port does not lead to the brokers.
        if (resource.number == config_resource::kTopic && cluster != nullptr && !cluster->fromController) {
            m_unread.push_back(resource.name);
        }
    }
}

void TopicDefaults::readFromReplicas() {
    const std::vector<std::string> names = std::exchange(m_unread, {});
    const auto topics = m_out.topics(names);
    std::map<std::int32_t, std::set<ResourceKey>> byBroker;
    for (std::size_t i = 0; i < names.size(); ++i) {
        for (const std::int32_t broker : brokersOfTopic(topics[i], *m_out.source().view.snapshot)) {
            byBroker[broker].insert({names[i], config_resource::kTopic});
        }
    }
    std::map<std::int32_t, PendingRead<NodeRef>> reads;
    for (const auto& [broker, held] : byBroker) {
        reads.emplace(broker, m_out.client().settings({held.begin(), held.end()}, broker));
    }
    for (const auto& [broker, held] : byBroker) {
        const auto described = reads.at(broker).wait();
        auto result = described.begin();
        for (const ResourceKey& topic : held) {
            m_described[topic.name].emplace(broker, *result++);
        }
    }
}

EffectValue TopicDefaults::ofBroker(std::int32_t broker, const NodeRef& described, const std::string& name) {
    const NodeRef setting = settingsByName(described)[name];
    if (setting.isValid() && integerField(setting, "configSource", 0) != kTopicOverrideSource) {
        return textField(setting, "value");
    }
    if (const auto inherited = setting.find("synonyms[1]")) {
        return textField(*inherited, "value");
    }
    for (const CoarseDefault& row : kCoarseDefaults) {
        if (row.topicSetting != name) {
            continue;
        }
        const auto [settings, isNew] = m_brokerSettings.try_emplace(broker);
        if (isNew) {
            settings->second = m_out.client()
                                   .settings({{std::to_string(broker), config_resource::kBroker}})
                                   .waitForOne()
                                   .transform(settingsByName);
        }
        if (!m_out.isReadable(settings->second, fmt::format("the defaults of broker {}", broker))) {
            return kUnknownEffectValue;
        }
        bool isNumber = false;
        const NodeRef coarse = (*settings->second)[std::string(row.brokerSetting)];
        const int count = QByteArray::fromStdString(textField(coarse, "value").value_or("")).toInt(&isNumber);
        if (isNumber) {
            return std::to_string(count < 0 ? -1 : count * row.unitMs);
        }
    }
    return "default";
}

std::pair<EffectValue, std::string> TopicDefaults::of(const std::string& topic, const std::string& name) {
    if (!m_unread.empty()) {
        readFromReplicas();
    }
    std::map<EffectValue, std::vector<std::int32_t>> brokersByValue;
    for (const auto& [broker, described] : m_described[topic]) {
        const bool isRead = m_out.isReadable(described, fmt::format("the defaults of broker {}", broker));
        brokersByValue[isRead ? ofBroker(broker, *described, name) : kUnknownEffectValue].push_back(broker);
    }
    if (brokersByValue.size() == 1) {
        return {brokersByValue.begin()->first, {}};
    }
    if (brokersByValue.empty()) {
        m_out.addCaveat("The defaults of a topic are those of its brokers, which could not be asked.");
    }
    std::vector<std::string> parts;
    for (const auto& [value, brokers] : brokersByValue) {
        parts.push_back(fmt::format("{} on broker {}", value.value_or("none"), fmt::join(brokers, ", ")));
    }
    return {kUnknownEffectValue, fmt::format("{}", fmt::join(parts, "; "))};
}

}  // namespace brokerscope
