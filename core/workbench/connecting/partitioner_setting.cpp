#include "core/workbench/connecting/partitioner_setting.h"

#include "core/base/strings/ascii.h"
#include "core/security/config_keys.h"

#include <QByteArray>
#include <fmt/format.h>
#include <ranges>

namespace brokerscope {
namespace {

struct NamedPartitioner {
    std::string_view name;  // without underscores, which the .NET client omits
    Partitioner partitioner;
    bool hashesMissingKey = false;
};

constexpr auto kNamedPartitioners = std::to_array<NamedPartitioner>(
    {{"consistent", Partitioner::Librdkafka, true},
     {"consistentRandom", Partitioner::Librdkafka},
     {"murmur2", Partitioner::Java, true},
     {"murmur2Random", Partitioner::Java},
     {"fnv1a", Partitioner::Sarama, true},
     {"fnv1aRandom", Partitioner::Sarama},
     {"org.apache.kafka.clients.producer.internals.DefaultPartitioner", Partitioner::Java}});

PartitionerChoice partitionerOfKey(const ClientConfig& config, std::string_view key) {
    const ClientConfig::Entry* entry = config.find(key);
    if (entry == nullptr || entry->value.empty()) {
        return {};
    }
    const std::string setting = fmt::format("{}={}", key, entry->reference.empty() ? entry->value : entry->reference);
    const std::string name = QByteArray::fromStdString(entry->value).trimmed().replace("_", "").toStdString();
    for (const NamedPartitioner& named : kNamedPartitioners) {
        if (equalIgnoringCase(named.name, name)) {
            return {named.partitioner, named.hashesMissingKey, setting};
        }
    }
    return {std::nullopt, false, setting};
}

// The last file that shows its client decides.
bool isConfigOfLibrdkafka(const ClientConfig& config) {
    for (const auto& file : config.files() | std::views::reverse) {
        if (file->isLibrdkafka || std::ranges::any_of(file->properties, isJavaOnlyKey, &Property::key)) {
            return file->isLibrdkafka;
        }
    }
    return false;
}

}  // namespace

PartitionerChoice partitionerSetting(const ClientConfig& config) {
    PartitionerChoice byName = partitionerOfKey(config, "partitioner");
    PartitionerChoice byClass = partitionerOfKey(config, "partitioner.class");
    if (byName.setting.empty() && byClass.setting.empty() && isConfigOfLibrdkafka(config)) {
        return {.known = Partitioner::Librdkafka};
    }
    if (byName.setting.empty()) {
        return byClass;
    }
    if (byClass.setting.empty() || byClass.known == byName.known) {
        return byName;
    }
    return {std::nullopt, false, byName.setting + " and " + byClass.setting};
}

}  // namespace brokerscope
