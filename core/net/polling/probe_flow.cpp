#include "core/net/polling/probe_flow.h"

#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/groups/offsets/offset_fetch.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {

void ProbeFlow::idle() {
    planRound();
    if (!awaitedBrokers().empty()) {
        watchForStall([this] { checkForStall(); });
    }
}

void ProbeFlow::checkForStall() {
    if (std::ranges::any_of(awaitedBrokers(), m_probing.isReceiving)) {
        watchForStall([this] { checkForStall(); });
    } else {
        stalled();
    }
}

void ProbeFlow::probe(Request probed) {
    if (probed.apiKey == api_key::kFetch) {
        probed.maxVersion = kMaxProbeFetchVersion;
    } else if (probed.apiKey == api_key::kOffsetFetch) {
        probed.maxVersion = kOffsetFetchNamesUntil;
    }
    probed.mayFallBack = false;
    probed.take = [this, take = std::move(probed.take)](const Exchange& exchange) {
        m_isThrottled = m_isThrottled || exchange.throttleMs > 0;
        take(exchange);
    };
    request(std::move(probed));
}

Result<ValueDraft> ProbeFlow::probeFetchBody(int version,
                                             const std::map<TopicAndPartition, ProbeFetch>& fetches) const {
    constexpr int kMinProbeFetchVersion = 4;
    if (version < kMinProbeFetchVersion) {
        return failure(MessageId::Other, {"its leader does not support Fetch v4"});
    }
    auto body = newRequestBody(m_context.registry, api_key::kFetch, version, m_context.choice);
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

}  // namespace brokerscope
