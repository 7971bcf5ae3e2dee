#pragma once

#include "core/exchange/exchange.h"
#include "core/net/cluster/metadata_failure.h"

namespace brokerscope {

inline constexpr std::string_view kTlsRequired = "TLS_REQUIRED";

// Why a connection failed, in the terms of `bscope diagnose`.
struct FailureCause {
    std::string code;  // "HOSTNAME_MISMATCH"
    std::string message;
    std::string nextStep;
};

// The last exchange of an attempt, if its ApiVersions response is malformed; else null.
std::shared_ptr<const Exchange> malformedVersions(const std::vector<std::shared_ptr<const Exchange>>& exchanges);
// The hint for that response as a next step; empty: there is none. It searches, so it is not for the GUI thread.
std::string encodingAdvice(const Exchange& versions);

// `exchanges`: those of the attempt, for what the peer sent.
FailureCause failureCause(const Error& error, const std::vector<std::shared_ptr<const Exchange>>& exchanges = {});
// The next step is the hint, where there is one.
FailureCause failureCause(const MetadataFailure& failure);

}  // namespace brokerscope
