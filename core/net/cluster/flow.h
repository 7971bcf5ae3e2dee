#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "core/exchange/brokers/version_fallbacks.h"
#include "core/exchange/exchange.h"
#include "core/value/draft/value_draft.h"

#include <cstdint>
#include <memory>
#include <variant>
#include <vector>

namespace brokerscope {

// What a flow wants done. Several steps may be under way at once.
namespace flow_step {
struct Prepare {  // a usable connection and what its broker lists
    Endpoint broker;
};
struct Ask {
    std::uint64_t id = 0;  // comes back with the result
    Endpoint broker;
    std::int16_t apiKey = 0;
    std::int16_t version = 0;
    ValueDraft body;
    std::int64_t timeoutMs = 0;  // 0: that of the settings
    bool internal = true;        // as Exchange::internal
};
struct Wake {  // wake() is wanted then
    std::int64_t atNs = 0;
};
struct Done {};  // no call follows, whatever is still under way
}  // namespace flow_step

using FlowStep = std::variant<flow_step::Prepare, flow_step::Ask, flow_step::Wake, flow_step::Done>;
using FlowSteps = std::vector<FlowStep>;

using PreparedResult = std::expected<std::shared_ptr<const BrokerVersions>, TransportError>;  // null: not asked
using AnsweredResult = std::expected<std::shared_ptr<const Exchange>, TransportError>;

// A conversation with a cluster, as a state machine without sockets and clocks: each call gives the steps that follow
// from it, which a FlowDriver performs. The exchange of an answer may itself hold a failure instead of a response, or
// one that does not decode: a flow asks failureOf before it reads the body. Times are steady-clock ns. Not thread safe.
class Flow {
public:
    virtual ~Flow() = default;

    virtual FlowSteps start(std::int64_t nowNs) = 0;
    virtual FlowSteps prepared(const Endpoint& broker, const PreparedResult& result, std::int64_t nowNs) = 0;
    virtual FlowSteps answered(std::uint64_t id, const AnsweredResult& result, std::int64_t nowNs) = 0;
    virtual FlowSteps wake(std::int64_t nowNs) = 0;
};

// The failure of an answer: not sent, sent and not answered, or answered with what does not decode. Nothing where there
// is a response to read. One that is a refusal (refusalOf) is a failure too.
std::optional<TransportError> failureOf(const AnsweredResult& result);

// RequestRefused for a Metadata or DescribeCluster response with a top-level error: its empty lists mean nothing.
std::optional<TransportError> refusalOf(const Exchange& exchange);

// Whether a response came that is of no use, so that the connection is not at fault.
bool isOfResponse(const TransportError& failure);

// Whether the response does not decode and the request is to be sent again: ownRequestVersion() is lower then.
bool fallBack(const SchemaRegistry& registry, const BrokerVersions* versions, const SchemaChoice& choice,
              const AnsweredResult& result);

}  // namespace brokerscope
