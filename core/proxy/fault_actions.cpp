#include "core/proxy/fault_actions.h"
#include "core/exchange/request_frame.h"

#include "core/capture/exchange_fields.h"
#include "core/codec/decoder.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/proxy/client_state.h"
#include "core/proxy/error_response.h"
#include "core/proxy/partial_error.h"
#include "core/proxy/path_edit.h"
#include "core/schema/definitions/api_keys.h"
#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::int64_t delayNsOf(const FaultRule& rule, const ProxiedExchange& proxied, double jitter) {
    constexpr double kMaxDelayMs = 86'400'000;
    const auto bytes =
        static_cast<double>((proxied.received != nullptr ? proxied.received : proxied.exchange.request)->size());
    const double ms = rule.action == FaultAction::Bandwidth ? 1e3 * bytes / rule.bytesPerSecond : rule.delayMs;
    return static_cast<std::int64_t>(std::clamp(ms + jitter * rule.jitterMs, 0.0, kMaxDelayMs) * 1e6);
}

}  // namespace

FaultActions::Tree FaultActions::requestOf(const FrameBytes& frame) const {
    return decodeRequestFrame(m_policy.registry(), frame, m_policy.options().schemas, m_policy.options().limits);
}

FaultActions::Tree FaultActions::responseOf(const FrameBytes& frame) const {
    const Exchange& exchange = m_proxied.exchange;
    return decodeResponseFrame(m_policy.registry(), exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(-1),
                               frame, m_policy.options().schemas, m_policy.options().limits);
}

// With all partitions of its fetch session.
FaultActions::Tree FaultActions::wholeRequest() const {
    const Tree request = requestOf(m_proxied.exchange.request);
    const auto& session = m_proxied.session;
    const FrameBytes whole = session != nullptr && session->kind == FetchKind::Incremental
                                 ? withSessionPartitions(*request, session->positions())
                                 : nullptr;
    return whole != nullptr ? requestOf(whole) : request;
}

Result<void> FaultActions::applyToRequest(const FaultRule& rule) {
    return applySide(rule, false).and_then([&] {
        if (m_proxied.exchange.response != nullptr) {
            return applySide(rule, true);
        }
        if (std::ranges::any_of(rule.furtherActions, &FaultRule::isOnResponse)) {
            m_proxied.pendingRule = std::make_shared<const FaultRule>(rule);
        }
        return Result<void>();
    });
}

Result<void> FaultActions::applyToResponse(const FaultRule& rule) {
    return applySide(rule, true);
}

Result<void> FaultActions::applySide(const FaultRule& rule, bool isOnResponse) {
    Result<void> applied = rule.appliesTo(isOnResponse) ? apply(rule, rule) : Result<void>();
    for (const FaultRule& action : rule.furtherActions) {
        if (applied && action.isOnResponse == isOnResponse) {
            applied = apply(rule, action);
        }
    }
    return applied;
}

Result<void> FaultActions::apply(const FaultRule& rule, const FaultRule& action) {
    Exchange& exchange = m_proxied.exchange;
    FrameBytes& frame = action.isOnResponse ? exchange.response : m_proxied.forwarded;
    switch (action.action) {
        case FaultAction::Delay:
        case FaultAction::Bandwidth:
            m_proxied.isTransferDelay = m_proxied.isTransferDelay || action.action == FaultAction::Bandwidth;
            m_proxied.delayNs += delayNsOf(action, m_proxied, m_jitter);
            break;
        case FaultAction::Drop:
            m_proxied.drop = ProxiedExchange::Drop{rule.text, rule.count || rule.probability < 1};
            [[fallthrough]];
        case FaultAction::Close:
            m_proxied.outcome =
                action.action == FaultAction::Drop ? ProxiedExchange::Outcome::Drop : ProxiedExchange::Outcome::Close;
            if (!action.isOnResponse) {
                frame = nullptr;
            }
            break;
        case FaultAction::Error:
            return action.isOnResponse || action.failsOnlyMatching ? failEntries(rule, action)
                                                                   : respondWithError(action);
        case FaultAction::Set:
        case FaultAction::Remove:
            return applyPathEdit(action.isOnResponse ? *responseOf(frame) : *requestOf(frame), pathEditOf(action))
                .transform([&frame](FrameBytes edited) { frame = std::move(edited); });
        case FaultAction::Cap:
            frame =
                exchange.apiKey == api_key::kApiVersions ? withVersionCaps(*responseOf(frame), action.caps) : nullptr;
            return frame != nullptr ? Result<void>() : failure(MessageId::Other, {"it lists no version above the cap"});
        case FaultAction::Pause:
            m_proxied.isPaused = true;
            break;
        case FaultAction::Pieces:
            m_proxied.pace = action.pace;
            break;
    }
    return {};
}

Result<FrameBytes> FaultActions::errorsFor(const ValueTree& request, const FaultRule& error) const {
    FrameBytes response = errorResponse(m_policy.registry(), m_policy.options().schemas, request, error.errorCode);
    if (response == nullptr) {
        return failure(MessageId::Other, {"the response to this request has no place for an error code"});
    }
    if (error.leaderId < 0) {
        return response;
    }
    const bool isProduce = m_proxied.exchange.apiKey == api_key::kProduce;
    const auto path = FilterPath::parse(isProduce ? "responses[].partitionResponses[].currentLeader"
                                                  : "responses[].partitions[].currentLeader");
    m_proxied.hintedLeader = error.leaderId;
    return applyPathEdit(
        *responseOf(response),
        {*path, {fmt::format(R"({{"leaderId":{},"leaderEpoch":{}}})", error.leaderId, error.leaderEpoch)}});
}

Result<void> FaultActions::respondWithError(const FaultRule& error) {
    m_proxied.forwarded = nullptr;
    if (m_proxied.exchange.noResponseByDesign) {
        m_proxied.outcome = ProxiedExchange::Outcome::Close;  // as a broker does
        return {};
    }
    return errorsFor(*wholeRequest(), error).transform([this](FrameBytes response) {
        m_proxied.exchange.response = std::move(response);
        addBrokers();
    });
}

Result<void> FaultActions::failEntries(const FaultRule& rule, const FaultRule& error) {
    const Exchange& exchange = m_proxied.exchange;
    // A fetch goes on whole, so that its session stays the one that the client knows.
    const bool isFetch = exchange.apiKey == api_key::kFetch || exchange.apiKey == api_key::kShareFetch;
    const auto matches = [&](const FrameBytes& entry) {
        CapturedExchange seen{exchange, *exchange.client, {}, {}};
        seen.exchange.request = entry;
        seen.exchange.response = nullptr;
        const ExchangeFields fields(m_policy.registry(), seen, m_policy.options().schemas, m_policy.options().limits);
        return std::ranges::all_of(rule.filters, [&fields](const Filter& filter) { return filter.matches(fields); });
    };
    const Tree request =
        isFetch ? wholeRequest() : requestOf(m_proxied.forwarded != nullptr ? m_proxied.forwarded : exchange.request);
    const SplitRequest parts =
        error.failsOnlyMatching ? splitRequest(*request, matches) : SplitRequest{request->bytes, {}};
    if (parts.matching == nullptr) {
        return failure(MessageId::Other, {"no single topic or partition of the request matches the whole filter"});
    }
    if (!error.isOnResponse && ((parts.others == nullptr && !isFetch) || exchange.noResponseByDesign)) {
        return respondWithError(error);
    }
    return errorsFor(*requestOf(parts.matching), error).transform([&](const FrameBytes& errors) {
        if (error.isOnResponse && parts.others == nullptr && !isFetch) {
            m_proxied.exchange.response = errors;
            addBrokers();
            return;
        }
        m_proxied.errorEntries = errors;
        if (error.isOnResponse) {
            mergeErrorEntries();
        } else if (!isFetch) {
            m_proxied.forwarded = parts.others;
        }
    });
}

void FaultActions::mergeErrorEntries() {
    if (const FrameBytes errors = std::exchange(m_proxied.errorEntries, nullptr)) {
        const FrameBytes merged = withErrorEntries(*responseOf(m_proxied.exchange.response), *responseOf(errors));
        m_proxied.exchange.response = merged != nullptr ? merged : errors;
        if (m_proxied.hintedLeader >= 0) {
            addBrokers();
        }
    }
}

// Kafka lists its brokers beside a topic's error, and the leader's address beside a hint (KIP-951).
void FaultActions::addBrokers() {
    const auto& identity = m_policy.options().identity;
    const bool isMetadata = m_proxied.exchange.apiKey == api_key::kMetadata;
    if (identity == nullptr || (!isMetadata && m_proxied.hintedLeader < 0)) {
        return;
    }
    const std::vector<BrokerInfo> brokers = identity->brokers();
    const FrameBytes listed = editFrame(*responseOf(m_proxied.exchange.response), [&](DraftStruct& body) {
        const char* list = isMetadata ? "Brokers" : "NodeEndpoints";
        std::vector<DraftStruct> entries;
        for (const BrokerInfo& broker : brokers) {
            if (isMetadata || broker.id == m_proxied.hintedLeader) {
                DraftStruct& entry = entries.emplace_back(newElement(body, list));
                setField(entry, "NodeId", std::int64_t{broker.id});
                setField(entry, "Host", DraftText{broker.endpoint.host});
                setField(entry, "Port", std::int64_t{broker.endpoint.port});
            }
        }
        setField(body, list, arrayOf(std::move(entries)));
        if (isMetadata && !brokers.empty()) {
            setField(body, "ClusterId", DraftText{identity->clusterId().value_or("")});
            setField(body, "ControllerId", std::int64_t{brokers.front().id});
        }
        return true;
    });
    if (listed != nullptr) {
        m_proxied.exchange.response = listed;
    }
}

}  // namespace brokerscope
