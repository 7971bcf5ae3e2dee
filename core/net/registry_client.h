#pragma once

#include "core/base/limits.h"
#include "core/exchange/brokers/socks5_proxy.h"
#include "core/payloads/schema_text.h"
#include "core/security/registry_settings.h"

#include <chrono>

namespace brokerscope {

struct RegistryAccess {
    ClientConfig config;    // resolved
    std::string urls = {};  // in place of schema.registry.url. Credentials are not sent to another host than its.
    std::chrono::milliseconds timeout{5000};
    std::optional<Socks5Proxy> socks5 = {};
    Limits limits = {};
};

// Reads schemas over Confluent's REST API, and Apicurio's for global ids and references. It only sends GET, follows no
// redirect, retries what Confluent's client retries, and leaves a URL alone for a minute once that has failed to
// respond. Needs a QCoreApplication.
SchemaSource registrySource(const RegistryAccess& access);

}  // namespace brokerscope
