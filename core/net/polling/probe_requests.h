#pragma once

#include "core/groups/lag/log_probes.h"
#include "core/net/polling/group_lag_flow.h"

namespace brokerscope {

inline constexpr std::uint64_t kMaxProbeResponseBytes = 16'777'216;

using MakeProbeBody = std::function<Result<ValueDraft>(std::int16_t version)>;

// All fetches have the same isolation level, and there is at least one.
Result<ValueDraft> probeFetchBody(const GroupLagFlow::Context& context, int version,
                                  const std::map<TopicAndPartition, ProbeFetch>& fetches);

// The request in the highest version that probes can use with that broker, or the reason why it cannot be sent.
tl::expected<flow_step::Ask, std::string> probeRequest(const GroupLagFlow::Context& context, const Endpoint& broker,
                                                       std::int16_t apiKey, const PreparedResult& versions,
                                                       const MakeProbeBody& makeBody);

}  // namespace brokerscope
