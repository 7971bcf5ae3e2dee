#pragma once

#include "core/base/strings/properties.h"

#include <cstdint>

namespace brokerscope {

// The parts of a Spring `jaas` block, as keys.
inline constexpr std::string_view kJaasPartPrefix = "jaas.";

// Together they stand for security.protocol.
inline constexpr const char* kTlsSwitchKey = "tls.enabled";
inline constexpr const char* kSaslSwitchKey = "sasl.enabled";

// What a key of an application's configuration means for Kafka.
struct ConfigKeyPlacement {
    enum class Kind : std::uint8_t {
        Other,    // no connection setting
        Setting,  // `key` is Kafka's
        Unknown   // it may concern security, but Kafka has no such key, or Brokerscope cannot honour it
    };

    Kind kind = Kind::Other;
    std::string key = {};
    // With a framework's prefix, "consumer" or a channel; empty: all clients. Else the prefix itself.
    std::string client = {};
    bool hasFrameworkPrefix = false;
    int rank = 0;                // a higher one overrides it
    bool overridesMaps = false;  // of `properties`, which it did not in earlier releases of Spring Boot
    // It must not be dropped in silence, even if its prefix has no bootstrap servers.
    bool concernsKafkaSecurity = false;
};

// A key in lower case, with dots between its words: Spring's relaxed binding and Quarkus's names of variables.
std::string dottedKey(std::string_view key);

ConfigKeyPlacement placeKey(const Property& entry);

}  // namespace brokerscope
