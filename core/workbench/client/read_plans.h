#pragma once

#include "core/groups/offsets/group_offsets.h"
#include "core/net/cluster/cluster_settings.h"
#include "core/net/cluster/fetch_options.h"
#include "core/value/node_ref.h"
#include "core/workbench/send_request.h"

namespace brokerscope {

// The bodies and version differences of Brokerscope's own reads. ReadJob carries a plan out.

inline constexpr std::int64_t kMaxTimestampOffset = -3;  // of ListOffsets: the record with the largest timestamp

// Identifies an item within a read: a topic and partition, a resource and its type, a group, or just a number.
struct ReadKey {
    std::string name;
    std::int32_t number = 0;

    auto operator<=>(const ReadKey&) const = default;
};
using PartitionKey = ReadKey;  // topic and partition
using ResourceKey = ReadKey;   // name and ResourceType

struct ReadItem {
    ReadKey key;
    TargetKind target = TargetKind::Any;  // a leader or coordinator is that of the key
    std::int32_t brokerId = -1;           // for TargetKind::Broker
};
using ReadItems = std::vector<ReadItem>;
std::vector<std::string> readNamesOf(const ReadItems& items);

struct ReadPlan {
    using Body = decltype(SendRequest::body);
    struct Context {
        const SchemaRegistry& registry;
        const ClusterSettings& settings;
        std::int16_t version;
    };
    // Where a response has its items: `array[].name`, with the key's number in `array[].number` or in
    // `array[].inner[].number`. Without an array, the whole body is the one item.
    struct Path {
        std::string_view array = {};
        std::string_view name = {};
        std::string_view number = {};
        std::string_view inner = {};
    };

    // `body` is called in the network thread, for each request. The views in `path` must outlive the plan.
    std::int16_t apiKey = 0;
    ReadItems items;  // equal keys are requested once
    std::function<Result<Body>(const Context&, const ReadItems&)> body;
    Path path = {};
    std::size_t maxItems = 1;  // in one request
    // Null: all versions do. The others request only the first item, and have no array.
    bool (*takesLists)(int version) = nullptr;
    std::int16_t minVersion = 0;
    std::int16_t maxVersion = INT16_MAX;
    bool mayChange = false;          // as in SendRequest
    std::int16_t retriableCode = 0;  // beside those that Kafka marks as retriable
};

ReadPlan topicsPlan(const std::vector<std::string>& topics);
ReadPlan metadataPlan(const std::vector<std::string>& topics);  // one item: the whole response
ReadPlan coordinatorsPlan(TargetKind coordinator, const std::vector<std::string>& keys);
ReadPlan offsetsPlan(const std::vector<PartitionKey>& partitions, std::int64_t timestamp, IsolationLevel isolation);
// The latest offsets, which only leaders of these epochs give. Versions without isolation levels are accepted.
ReadPlan logEndsPlan(const std::map<PartitionKey, std::int32_t>& leaderEpochs, IsolationLevel isolation);
ReadPlan producersPlan(const std::vector<PartitionKey>& partitions);
// All settings with their synonyms, or only those that are named.
ReadPlan settingsPlan(const std::vector<ResourceKey>& resources, const std::vector<std::string>& names);
ReadPlan groupsPlan(std::int16_t describeApi, const std::vector<std::string>& groups);
ReadPlan committedOffsetsPlan(const std::vector<std::string>& groups, bool isShare);
ReadPlan committedOffsetPlan(const std::vector<std::string>& groups, const PartitionKey& partition);
ReadPlan batchesPlan(const std::map<PartitionKey, std::int64_t>& offsets);
ReadPlan credentialsPlan(const std::vector<std::string>& users);
ReadPlan transactionsPlan(const std::vector<std::string>& transactionalIds);
ReadPlan quorumPlan();
// One request for each distinct body. An empty text stands for the minimal body, and Auto for any broker.
ReadPlan wholeResponsesPlan(std::int16_t apiKey, const std::vector<std::string>& bodies,
                            const RequestTarget& target = {});

struct TimedOffset {
    std::int64_t offset = -1;  // -1: no record is that late
    std::int64_t timestamp = -1;
};
// Of the items of offsetsPlan() and logEndsPlan(), and of committedOffsetsPlan().
TimedOffset timedOffsetOf(const NodeRef& partition);
GroupOffsets committedOffsetsOf(const NodeRef& group, bool isShare);

// A read whose caller writes the body.
struct ComposedRead {
    std::int16_t apiKey = 0;
    std::string body;  // JSON; empty: the minimal one
    RequestTarget target = {};
    std::chrono::milliseconds timeout{0};  // of ClusterClient::attempt(); 0: that of the settings
};

// Bodies as JSON, which the state questions and the reading of the metadata log use too.
inline constexpr const char* kAllTopicsJson = R"({"topics":null})";
inline constexpr const char* kAllQuotasJson = R"({"components":[],"strict":false})";
inline constexpr const char* kDescribeQuorumJson =
    R"({"topics":[{"topicName":"__cluster_metadata","partitions":[{"partitionIndex":0}]}]})";
std::string describeConfigsJson(const std::vector<ResourceKey>& resources, bool withSynonyms,
                                const std::vector<std::string>& names = {});
std::string describeProducersJson(const std::vector<PartitionKey>& partitions);
std::string listTransactionsJson(const std::vector<std::int64_t>& producerIds = {});
std::string jsonTextOrNull(const std::optional<std::string>& text);

}  // namespace brokerscope
