#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace brokerscope {

// The steps of connecting to a cluster, in their order.
enum class ConnectionStep : std::uint8_t { Config, Dns, Tcp, Tls, ApiVersions, Token, Sasl, Metadata, Brokers };

// What a step found, by lowerCamel names. Texts may come from the peer; secrets are masked.
using StepValue = std::variant<std::string, std::int64_t, std::vector<std::string>>;
using StepDetails = std::vector<std::pair<std::string, StepValue>>;

// Of the step Tls: the issuer of the trusted certificate, if that is no root.
inline constexpr const char* kMissingRootDetail = "missingRoot";

// Called in the network thread when a step has ended, successfully or not.
using StepObserver = std::function<void(ConnectionStep step, bool ok, StepDetails details)>;

}  // namespace brokerscope
