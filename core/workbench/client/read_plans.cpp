#include "core/workbench/client/read_plans.h"

#include "core/exchange/brokers/node_values.h"
#include "core/groups/offsets/offset_fetch.h"
#include "core/groups/offsets/share_offsets.h"
#include "core/groups/offsets/whole_groups.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/net/cluster/group_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/config_resources.h"
#include "core/schema/overlays.h"
#include "core/storage/files/topic_of_file.h"
#include "core/value/json_text.h"

#include <QByteArray>

#include <algorithm>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// Each bound keeps a response at a few megabytes.
constexpr std::size_t kMaxPartitionsPerRead = 10'000;
constexpr std::size_t kMaxTopicsPerRead = 5000;
constexpr std::size_t kMaxResourcesPerRead = 1000;
constexpr std::size_t kMaxNamesPerRead = 500;  // groups and users

constexpr std::int16_t kOffsetsByTimeSince = 1;  // v0 knows only the times of segments
constexpr std::int16_t kMaxTimestampSince = 7;   // KIP-734
constexpr std::int32_t kBrokerLoggerResource = 8;
constexpr ReadPlan::Path kPartitionsPath{"topics", "name", "partitionIndex", "partitions"};

template <typename Key>
ReadItems readItemsOf(const std::vector<Key>& keys, TargetKind target) {
    ReadItems items;
    items.reserve(keys.size());
    for (const Key& key : keys) {
        items.push_back({ReadKey{key}, target});
    }
    return items;
}

std::vector<ReadKey> readKeysOf(const ReadItems& items) {
    std::vector<ReadKey> keys;
    std::ranges::transform(items, std::back_inserter(keys), &ReadItem::key);
    return keys;
}

ReadPlan listOffsetsPlan(const std::vector<PartitionKey>& partitions, std::int64_t timestamp, IsolationLevel isolation,
                         const std::map<PartitionKey, std::int32_t>& leaderEpochs) {
    const auto body = [timestamp, isolation, leaderEpochs](const ReadPlan::Context& at, const ReadItems& items) {
        OffsetsWanted wanted;
        for (const ReadItem& item : items) {
            const auto epoch = leaderEpochs.find(item.key);
            wanted[item.key.name].push_back({item.key.number, epoch != leaderEpochs.end() ? epoch->second : -1});
        }
        return listOffsetsBody(at.registry, at.version, at.settings.schemas, isolation, wanted, timestamp,
                               std::min<std::int64_t>(at.settings.timeout.count(), INT32_MAX));
    };
    return {api_key::kListOffsets, readItemsOf(partitions, TargetKind::PartitionLeader), body, kPartitionsPath,
            kMaxPartitionsPerRead};
}

}  // namespace

std::vector<std::string> readNamesOf(const ReadItems& items) {
    std::vector<std::string> names;
    std::ranges::transform(items, std::back_inserter(names), [](const ReadItem& item) { return item.key.name; });
    return names;
}

ReadPlan topicsPlan(const std::vector<std::string>& topics) {
    const auto body = [](const ReadPlan::Context& at, const ReadItems& items) {
        return topicMetadataBody(at.registry, at.version, at.settings.schemas, readNamesOf(items));
    };
    return {api_key::kMetadata, readItemsOf(topics, TargetKind::Any), body, {"topics", "name"}, kMaxTopicsPerRead};
}

ReadPlan metadataPlan(const std::vector<std::string>& topics) {
    const auto body = [topics](const ReadPlan::Context& at, const ReadItems&) {
        return topicMetadataBody(at.registry, at.version, at.settings.schemas, topics);
    };
    return {api_key::kMetadata, {ReadItem()}, body};
}

ReadPlan coordinatorsPlan(TargetKind coordinator, const std::vector<std::string>& keys) {
    RouteTarget route = RouteTarget::GroupCoordinator;
    if (coordinator == TargetKind::TransactionCoordinator) {
        route = RouteTarget::TransactionCoordinator;
    } else if (coordinator == TargetKind::ShareCoordinator) {
        route = RouteTarget::ShareCoordinator;
    }
    const auto body = [route](const ReadPlan::Context& at, const ReadItems& items) {
        const CoordinatorFacts* known = at.registry.overlays().coordinator(route);
        return findCoordinatorBody(at.registry, at.version, at.settings.schemas, known != nullptr ? known->keyType : 0,
                                   readNamesOf(items));
    };
    return {.apiKey = api_key::kFindCoordinator,
            .items = readItemsOf(keys, TargetKind::Any),
            .body = body,
            .path = {"coordinators", "key"},
            .maxItems = kMaxNamesPerRead,
            .takesLists = asksForManyCoordinators};
}

ReadPlan offsetsPlan(const std::vector<PartitionKey>& partitions, std::int64_t timestamp, IsolationLevel isolation) {
    ReadPlan plan = listOffsetsPlan(partitions, timestamp, isolation, {});
    if (timestamp == kMaxTimestampOffset) {
        plan.minVersion = kMaxTimestampSince;
    } else if (isolation == IsolationLevel::ReadCommitted) {
        constexpr std::int16_t kIsolationLevelSince = 2;
        plan.minVersion = kIsolationLevelSince;
    } else if (timestamp >= 0) {
        plan.minVersion = kOffsetsByTimeSince;
    }
    if (timestamp >= 0 || timestamp == kMaxTimestampOffset) {
        plan.maxItems = kMaxLookupsByTime;
        plan.retriableCode = kRejectedLookupCode;
    }
    return plan;
}

ReadPlan logEndsPlan(const std::map<PartitionKey, std::int32_t>& leaderEpochs, IsolationLevel isolation) {
    std::vector<PartitionKey> partitions;
    std::ranges::transform(leaderEpochs, std::back_inserter(partitions), [](const auto& entry) { return entry.first; });
    return listOffsetsPlan(partitions, kLatestOffset, isolation, leaderEpochs);
}

TimedOffset timedOffsetOf(const NodeRef& partition) {
    if (const auto oldStyle = partition.find("oldStyleOffsets[0]")) {
        return {oldStyle->node().integer};
    }
    return {integerField(partition, "offset", -1), integerField(partition, "timestamp", -1)};
}

ReadPlan producersPlan(const std::vector<PartitionKey>& partitions) {
    const auto body = [](const ReadPlan::Context&, const ReadItems& items) {
        return JsonBody{describeProducersJson(readKeysOf(items))};
    };
    return {api_key::kDescribeProducers, readItemsOf(partitions, TargetKind::PartitionLeader), body, kPartitionsPath,
            kMaxResourcesPerRead};
}

ReadPlan settingsPlan(const std::vector<ResourceKey>& resources, const std::vector<std::string>& names) {
    ReadItems items = readItemsOf(resources, TargetKind::Any);
    // Only a broker itself knows its settings and its loggers.
    for (ReadItem& item : items) {
        bool isNumber = false;
        item.brokerId = QByteArray::fromStdString(item.key.name).toInt(&isNumber);
        const std::int32_t type = item.key.number;
        if (isNumber && (type == config_resource::kBroker || type == kBrokerLoggerResource)) {
            item.target = TargetKind::Broker;
        }
    }
    const auto body = [names](const ReadPlan::Context&, const ReadItems& requested) {
        return JsonBody{describeConfigsJson(readKeysOf(requested), names.empty(), names)};
    };
    return {api_key::kDescribeConfigs,
            std::move(items),
            body,
            {"results", "resourceName", "resourceType"},
            kMaxResourcesPerRead};
}

ReadPlan groupsPlan(std::int16_t describeApi, const std::vector<std::string>& groups) {
    const auto body = [describeApi](const ReadPlan::Context& at, const ReadItems& items) {
        return describeGroupsBody(at.registry, describeApi, at.version, at.settings.schemas, readNamesOf(items));
    };
    return {
        describeApi, readItemsOf(groups, TargetKind::GroupCoordinator), body, {"groups", "groupId"}, kMaxNamesPerRead};
}

ReadPlan committedOffsetsPlan(const std::vector<std::string>& groups, bool isShare) {
    ReadPlan plan = groupsPlan(isShare ? api_key::kDescribeShareGroupOffsets : api_key::kOffsetFetch, groups);
    plan.body = [make = isShare ? shareOffsetsBody : offsetFetchBody](const ReadPlan::Context& at,
                                                                      const ReadItems& items) {
        return make(at.registry, at.version, at.settings.schemas, readNamesOf(items));
    };
    if (!isShare) {
        plan.takesLists = asksForManyGroups;
        plan.minVersion = kOffsetFetchAllSince;
        plan.maxVersion = kOffsetFetchNamesUntil;
    }
    return plan;
}

ReadPlan committedOffsetPlan(const std::vector<std::string>& groups, const PartitionKey& partition) {
    ReadPlan plan = committedOffsetsPlan(groups, false);
    plan.body = [partition](const ReadPlan::Context& at, const ReadItems& items) {
        return partitionOffsetsBody(at.registry, at.version, at.settings.schemas, readNamesOf(items),
                                    {{partition.name, {partition.number}}});
    };
    return plan;
}

// Only the first partition of a request gets a batch that exceeds the size limit (KIP-74), so each has its own.
ReadPlan batchesPlan(const std::map<PartitionKey, std::int64_t>& offsets) {
    std::vector<PartitionKey> partitions;
    std::ranges::transform(offsets, std::back_inserter(partitions), [](const auto& entry) { return entry.first; });
    const auto body = [offsets](const ReadPlan::Context&, const ReadItems& items) {
        const PartitionKey& key = items.front().key;
        return JsonBody{
            fmt::format(R"({{"replicaId":-1,"maxWaitMs":0,"minBytes":1,"maxBytes":1,"topics":[{{"topic":{},)"
                        R"("partitions":[{{"partition":{},"fetchOffset":{},"partitionMaxBytes":1}}]}}]}})",
                        jsonTextOrNull(key.name), key.number, offsets.at(key))};
    };
    return {.apiKey = api_key::kFetch,
            .items = readItemsOf(partitions, TargetKind::PartitionLeader),
            .body = body,
            .path = {"responses", "topic", "partitionIndex", "partitions"},
            .minVersion = kFetchIsolationSince,
            .maxVersion = kFetchTopicIdSince - 1};
}

GroupOffsets committedOffsetsOf(const NodeRef& group, bool isShare) {
    return wholeGroup(group, isShare ? "topicName" : "name", [](const NodeRef& node, PartitionOffsets& partition) {
        partition.committed = integerField(node, "committedOffset", -1);
        partition.committedLeaderEpoch = static_cast<std::int32_t>(integerField(node, "committedLeaderEpoch", -1));
        partition.metadata = textField(node, "metadata").value_or("");
        partition.shareStart = integerField(node, "startOffset", -1);
        partition.shareLag = integerField(node, "lag", -1);
    });
}

ReadPlan credentialsPlan(const std::vector<std::string>& users) {
    const auto body = [](const ReadPlan::Context&, const ReadItems& items) {
        std::vector<std::string> entries;
        for (const ReadItem& item : items) {
            entries.push_back(fmt::format(R"({{"name":{}}})", jsonTextOrNull(item.key.name)));
        }
        return JsonBody{fmt::format(R"({{"users":[{}]}})", fmt::join(entries, ","))};
    };
    return {api_key::kDescribeUserScramCredentials,
            readItemsOf(users, TargetKind::Any),
            body,
            {"results", "user"},
            kMaxNamesPerRead};
}

ReadPlan transactionsPlan(const std::vector<std::string>& transactionalIds) {
    const auto body = [](const ReadPlan::Context&, const ReadItems& items) {
        std::vector<std::string> ids;
        std::ranges::transform(readNamesOf(items), std::back_inserter(ids), jsonTextOrNull);
        return JsonBody{fmt::format(R"({{"transactionalIds":[{}]}})", fmt::join(ids, ","))};
    };
    return {api_key::kDescribeTransactions,
            readItemsOf(transactionalIds, TargetKind::TransactionCoordinator),
            body,
            {"transactionStates", "transactionalId"},
            kMaxNamesPerRead};
}

ReadPlan quorumPlan() {
    const auto body = [](const ReadPlan::Context&, const ReadItems&) { return JsonBody{kDescribeQuorumJson}; };
    return {api_key::kDescribeQuorum,
            {{{std::string(kMetadataTopic)}}},
            body,
            {"topics", "topicName", "partitionIndex", "partitions"}};
}

ReadPlan wholeResponsesPlan(std::int16_t apiKey, const std::vector<std::string>& bodies, const RequestTarget& target) {
    const TargetKind kind = target.kind == TargetKind::Auto ? TargetKind::Any : target.kind;
    ReadItems items;
    std::map<std::string_view, std::int32_t> positions;
    for (const std::string& text : bodies) {
        const auto first = positions.try_emplace(text, static_cast<std::int32_t>(items.size())).first;
        items.push_back({{target.key, first->second}, kind, target.brokerId});
    }
    const auto body = [bodies](const ReadPlan::Context&, const ReadItems& requested) -> ReadPlan::Body {
        const std::string& text = bodies[static_cast<std::size_t>(requested.front().key.number)];
        if (text.empty()) {
            return MinimalBody{};
        }
        return JsonBody{text};
    };
    // That API counts as a write, because a leader epoch above the coordinator's is stored. A comparison sends the
    // epoch from the log.
    return {.apiKey = apiKey,
            .items = std::move(items),
            .body = body,
            .mayChange = apiKey == api_key::kReadShareGroupState};
}

std::string describeConfigsJson(const std::vector<ResourceKey>& resources, bool withSynonyms,
                                const std::vector<std::string>& names) {
    std::vector<std::string> quoted;
    std::ranges::transform(names, std::back_inserter(quoted),
                           [](const std::string& name) { return jsonTextOrNull(name); });
    const std::string keys = names.empty() ? "null" : fmt::format("[{}]", fmt::join(quoted, ","));
    std::vector<std::string> entries;
    for (const auto& [name, type] : resources) {
        entries.push_back(fmt::format(R"({{"resourceType":{},"resourceName":{},"configurationKeys":{}}})", type,
                                      jsonTextOrNull(name), keys));
    }
    return fmt::format(R"({{"resources":[{}],"includeSynonyms":{}}})", fmt::join(entries, ","), withSynonyms);
}

std::string describeProducersJson(const std::vector<PartitionKey>& partitions) {
    std::map<std::string, std::vector<std::int32_t>> byTopic;
    for (const auto& [topic, partition] : partitions) {
        byTopic[topic].push_back(partition);
    }
    std::vector<std::string> entries;
    for (const auto& [topic, indexes] : byTopic) {
        entries.push_back(
            fmt::format(R"({{"name":{},"partitionIndexes":[{}]}})", jsonTextOrNull(topic), fmt::join(indexes, ",")));
    }
    return fmt::format(R"({{"topics":[{}]}})", fmt::join(entries, ","));
}

std::string listTransactionsJson(const std::vector<std::int64_t>& producerIds) {
    return fmt::format(R"({{"stateFilters":[],"producerIdFilters":[{}]}})", fmt::join(producerIds, ","));
}

std::string jsonTextOrNull(const std::optional<std::string>& text) {
    if (!text) {
        return "null";
    }
    std::string json;
    appendJsonString(json, *text);
    return json;
}

}  // namespace brokerscope
