#pragma once

#include "core/base/diagnostic.h"
#include "core/exchange/brokers/broker_versions.h"

#include <cstdint>
#include <map>
#include <mutex>
#include <vector>

namespace brokerscope {

// The APIs of one cluster whose newest advertised versions give responses that do not decode, so that the program's own
// requests use an older one. What users send is not affected. Thread safe.
class VersionFallbacks {
public:
    // The response at `version` did not decode. False: `oldest` failed too, so that the version is not the cause; the
    // API then goes back to its newest version and stays there.
    bool lower(const ApiUsability& api, std::int16_t version, std::int16_t oldest, const Error& why);
    void forget(std::int16_t apiKey);  // its newest version is tried again
    std::int16_t capped(std::int16_t apiKey, std::int16_t version) const;
    // One for each API that uses an older version: VERSION_FALLBACK.
    std::vector<Diagnostic> warnings() const;

private:
    struct Fallback {
        std::int16_t max = -1;  // -1: given up
        Diagnostic warning;
    };

    mutable std::mutex m_mutex;
    std::map<std::int16_t, Fallback> m_fallbacks;  // by API key
};

// The version of the program's own requests: the highest stable one that both sides know, within the broker's
// fallbacks; -1: none. `versions` null: the broker was not asked, and it is our newest.
std::int16_t ownRequestVersion(const SchemaRegistry& registry, const BrokerVersions* versions, int apiKey,
                               const SchemaChoice& choice);

}  // namespace brokerscope
