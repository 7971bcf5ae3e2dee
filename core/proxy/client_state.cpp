#include "core/proxy/client_state.h"

#include "core/exchange/request_frame.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {

ClientState::ClientState(const ProxyPolicy& policy) : m_policy(policy) {}

void ClientState::noteRequest(ProxiedExchange& proxied) {
    constexpr std::int32_t kShareSessionId = -1;  // a connection has one, without an ID
    Exchange& exchange = proxied.exchange;
    const ProxyPolicy::Options& options = m_policy.options();
    exchange.clientSoftware = m_software;
    if (exchange.apiKey == api_key::kApiVersions) {
        ExchangeSummarizer(m_policy.registry(), options.schemas, options.limits, m_policy.topicNames())
            .request(exchange);
        m_software = exchange.clientSoftware;
    }
    const bool isShare = exchange.apiKey == api_key::kShareFetch;
    if (!isShare && exchange.apiKey != api_key::kFetch) {
        return;
    }
    if (auto facts = fetchRequestFacts(m_policy.registry(), *exchange.request, options.schemas, options.limits)) {
        facts->sessionId = isShare ? kShareSessionId : facts->sessionId;
        proxied.session = m_sessions.requested(*facts);
        if (isShare && facts->epoch == 0) {
            m_sessions.answered(proxied.session, {0, kShareSessionId, {}});
        }
    }
}

void ClientState::noteResponse(const ProxiedExchange& proxied) {
    const Exchange& exchange = proxied.exchange;
    if (exchange.apiKey != api_key::kFetch || proxied.session == nullptr || proxied.session->epoch != 0) {
        return;
    }
    const ProxyPolicy::Options& options = m_policy.options();
    if (const auto facts = fetchAnswerFacts(m_policy.registry(), *exchange.apiVersion, *proxied.received,
                                            options.schemas, options.limits)) {
        // A client has one session with a broker, and need not close it before it opens the next.
        m_sessions = {};
        m_sessions.answered(proxied.session, *facts);
    }
}

FrameBytes withSessionPartitions(const ValueTree& request, const FetchPositions& partitions) {
    return editFrame(request, [&](DraftStruct& body) {
        const auto append = [](DraftStruct& parent, std::string_view name) -> DraftStruct& {
            const FieldSpec& field = *parent.spec->find(name);
            auto& elements = std::get<std::unique_ptr<DraftArray>>(parent.fields[field.index])->elements;
            return *std::get<std::unique_ptr<DraftStruct>>(
                elements.emplace_back(std::make_unique<DraftStruct>(makeStruct(*field.structure))));
        };
        setField(body, "Topics", std::make_unique<DraftArray>());
        const FetchedPartition* previous = nullptr;
        DraftStruct* topic = nullptr;
        for (const auto& [each, position] : partitions) {
            if (previous == nullptr || previous->topic != each.topic || previous->topicId != each.topicId) {
                topic = &append(body, "topics");
                setField(*topic, each.topic.empty() ? "TopicId" : "Topic",
                         each.topic.empty() ? DraftValue(each.topicId) : DraftValue(DraftText{each.topic}));
                setField(*topic, "Partitions", std::make_unique<DraftArray>());
            }
            append(*topic, "partitions").fields.front() = std::int64_t{each.partition};
            previous = &each;
        }
        return true;
    });
}

}  // namespace brokerscope
