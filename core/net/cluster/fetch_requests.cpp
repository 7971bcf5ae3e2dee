#include "core/net/cluster/fetch_requests.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/schema/definitions/api_keys.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/storage/coordinators/transaction_state_replay.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kConsumer = -1;  // ReplicaId

void nameTopic(DraftStruct& topic, int version, const std::string& name, const Uuid& id) {
    if (version >= kFetchTopicIdSince) {
        setField(topic, "TopicId", id);
    } else {
        setField(topic, "Topic", DraftText{name});
    }
}

std::int64_t levelOf(IsolationLevel isolation) {
    return isolation == IsolationLevel::ReadCommitted ? 1 : 0;
}

}  // namespace

Result<ValueDraft> topicMetadataBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                     const std::vector<std::string>& topics) {
    constexpr int kMetadataOfKafka28 = 10;
    const auto isInternal = [](const std::string& topic) {
        return topic == kOffsetsTopic || topic == kTransactionsTopic;
    };
    auto body = existingTopicMetadataBody(registry, version, choice, topics);
    if (body && version >= kMetadataNoCreationSince && version < kMetadataOfKafka28 &&
        std::ranges::any_of(topics, isInternal)) {
        setField(body->root, "Topics", DraftNull{});
    }
    return body;
}

Result<ValueDraft> existingTopicMetadataBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                             const std::vector<std::string>& topics) {
    auto body = newRequestBody(registry, api_key::kMetadata, version, choice);
    if (!body) {
        return body;
    }
    if (version < kMetadataNoCreationSince) {
        if (version >= kMetadataNullIsAllSince) {
            setField(body->root, "Topics", DraftNull{});
        }
        return body;
    }
    std::vector<DraftStruct> wanted;
    for (const std::string& topic : topics) {
        wanted.push_back(newElement(body->root, "Topics"));
        setField(wanted.back(), "Name", DraftText{topic});
    }
    setField(body->root, "Topics", arrayOf(std::move(wanted)));
    setField(body->root, "AllowAutoTopicCreation", std::int64_t{0});
    return body;
}

Result<ValueDraft> listOffsetsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                   const FetchOptions& options, const std::vector<OffsetWanted>& partitions,
                                   std::int64_t timestamp, std::int64_t timeoutMs) {
    return listOffsetsBody(registry, version, choice, options.isolation, {{options.topic, partitions}}, timestamp,
                           timeoutMs);
}

Result<ValueDraft> listOffsetsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                   IsolationLevel isolation, const OffsetsWanted& topics, std::int64_t timestamp,
                                   std::int64_t timeoutMs) {
    auto body = newRequestBody(registry, api_key::kListOffsets, version, choice);
    if (!body) {
        return body;
    }
    std::vector<DraftStruct> named;
    for (const auto& [name, partitions] : topics) {
        DraftStruct topic = newElement(body->root, "Topics");
        std::vector<DraftStruct> wanted;
        for (const OffsetWanted& partition : partitions) {
            DraftStruct one = newElement(topic, "Partitions");
            setField(one, "PartitionIndex", std::int64_t{partition.partition});
            setKnownField(one, "CurrentLeaderEpoch", std::int64_t{partition.leaderEpoch});
            setField(one, "Timestamp", partition.timestamp.value_or(timestamp));
            wanted.push_back(std::move(one));
        }
        setField(topic, "Name", DraftText{name});
        setField(topic, "Partitions", arrayOf(std::move(wanted)));
        named.push_back(std::move(topic));
    }
    setField(body->root, "ReplicaId", kConsumer);
    if (version >= kListOffsetsIsolationSince) {
        setField(body->root, "IsolationLevel", levelOf(isolation));
    }
    setKnownField(body->root, "TimeoutMs", timeoutMs);
    setField(body->root, "Topics", arrayOf(std::move(named)));
    return body;
}

Result<ValueDraft> fetchBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                             const FetchOptions& options, const Uuid& topicId, const OwnFetchSession::Request& request,
                             std::int64_t maxWaitMs) {
    auto body = newRequestBody(registry, api_key::kFetch, version, choice);
    if (!body) {
        return body;
    }
    DraftStruct& root = body->root;
    setField(root, "MaxWaitMs", maxWaitMs);
    setField(root, "MinBytes", std::int64_t{1});
    setField(root, "MaxBytes", std::int64_t{options.maxBytes});
    setField(root, "IsolationLevel", levelOf(options.isolation));
    setField(root, "SessionId", std::int64_t{request.sessionId});
    setField(root, "SessionEpoch", std::int64_t{request.sessionEpoch});
    if (!request.named.empty()) {
        DraftStruct topic = newElement(root, "Topics");
        std::vector<DraftStruct> named;
        for (const FetchRequestPartition& partition : request.named) {
            DraftStruct one = newElement(topic, "Partitions");
            setField(one, "Partition", std::int64_t{partition.partition});
            setField(one, "CurrentLeaderEpoch", std::int64_t{partition.leaderEpoch});
            setField(one, "FetchOffset", partition.offset);
            setField(one, "PartitionMaxBytes", std::int64_t{partition.maxBytes});
            named.push_back(std::move(one));
        }
        nameTopic(topic, version, options.topic, topicId);
        setField(topic, "Partitions", arrayOf(std::move(named)));
        setField(root, "Topics", arrayOfOne(std::move(topic)));
    }
    if (!request.forgotten.empty()) {
        DraftStruct topic = newElement(root, "ForgottenTopicsData");
        nameTopic(topic, version, options.topic, topicId);
        setField(topic, "Partitions", arrayOfNumbers(request.forgotten));
        setField(root, "ForgottenTopicsData", arrayOfOne(std::move(topic)));
    }
    return body;
}

}  // namespace brokerscope
