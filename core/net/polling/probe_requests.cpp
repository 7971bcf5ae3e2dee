#include "core/net/polling/probe_requests.h"

#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/groups/offsets/offset_fetch.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {

Result<ValueDraft> probeFetchBody(const GroupLagFlow::Context& context, int version,
                                  const std::map<TopicAndPartition, ProbeFetch>& fetches) {
    constexpr int kMinProbeFetchVersion = 4;
    if (version < kMinProbeFetchVersion) {
        return failure(MessageId::Other, {"its leader does not support Fetch v4"});
    }
    auto body = newRequestBody(context.registry, api_key::kFetch, version, context.choice);
    if (!body) {
        return body;
    }
    DraftStruct& root = body->root;
    std::vector<DraftStruct> topics;
    for (auto fetch = fetches.begin(); fetch != fetches.end();) {
        const std::string& name = fetch->first.first;
        DraftStruct& topic = topics.emplace_back(newElement(root, "Topics"));
        std::vector<DraftStruct> partitions;
        for (; fetch != fetches.end() && fetch->first.first == name; ++fetch) {
            DraftStruct& partition = partitions.emplace_back(newElement(topic, "Partitions"));
            setField(partition, "Partition", std::int64_t{fetch->first.second});
            setField(partition, "FetchOffset", fetch->second.offset);
            setField(partition, "PartitionMaxBytes", static_cast<std::int64_t>(fetch->second.bytes));
        }
        setField(topic, "Topic", DraftText{name});
        setField(topic, "Partitions", arrayOf(std::move(partitions)));
    }
    setField(root, "ReplicaId", std::int64_t{-1});
    setField(root, "MaxBytes", std::int64_t{kMaxProbeResponseBytes});
    setField(root, "IsolationLevel", std::int64_t{fetches.begin()->second.readsCommitted ? 1 : 0});
    setField(root, "Topics", arrayOf(std::move(topics)));
    return body;
}

tl::expected<flow_step::Ask, std::string> probeRequest(const GroupLagFlow::Context& context, const Endpoint& broker,
                                                       std::int16_t apiKey, const PreparedResult& versions,
                                                       const MakeProbeBody& makeBody) {
    if (!versions) {
        return tl::unexpected(versions.error().text());
    }
    std::int16_t version = ownRequestVersion(context.registry, versions->get(), apiKey, context.choice);
    if (apiKey == api_key::kFetch) {
        version = std::min(version, kMaxProbeFetchVersion);
    } else if (apiKey == api_key::kOffsetFetch) {
        version = std::min(version, kOffsetFetchNamesUntil);
    }
    auto body = makeBody(version);
    if (!body) {
        return tl::unexpected(body.error().text());
    }
    return flow_step::Ask{broker, apiKey, version, std::move(*body)};
}

}  // namespace brokerscope
