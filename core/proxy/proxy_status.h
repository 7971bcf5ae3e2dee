#pragma once

#include "core/exchange/exchange.h"

#include <string>
#include <vector>

namespace brokerscope {

// A local port, and the broker behind it.
struct ProxyPort {
    Endpoint advertised;
    Endpoint broker;
    std::int32_t brokerId = -1;
};

// What the user should know.
struct ProxyNotice {
    std::string text;
    std::string unappliedRule = {};  // the text of the rule that matched but did not apply; empty: about something else

    bool operator==(const ProxyNotice&) const = default;
};

struct ProxyStatus {
    Endpoint bootstrap;            // for the clients' bootstrap.servers
    std::vector<ProxyPort> ports;  // in the order in which they were opened
    std::uint64_t connections = 0;
    std::vector<ConnectionId> openConnectionIds;
    std::uint64_t exchanges = 0;
    std::uint64_t skipped = 0;         // forwarded, but not stored: decoding fell behind
    std::vector<ProxyNotice> notices;  // oldest first, each once; the first hundred
    std::vector<std::uint64_t> ruleHits;
    std::vector<bool> usedUpRules;  // their count or their duration is over
    // When a client connected after none had been connected for a second, in ms since 1970; the last hundred.
    std::vector<std::int64_t> runStartsMs;
    std::vector<Exchange> paused;  // requests that a pause rule holds, at most one a connection
    std::string outage = {};       // why a broker could not be reached; empty again once it was
    bool isReady = false;          // with opensPortsAtStart: the cluster has responded, and its brokers' ports listen
    std::optional<Error> startFailure = {};  // why not yet
};

}  // namespace brokerscope
