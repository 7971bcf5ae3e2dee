#pragma once

#include "core/base/limits.h"
#include "core/exchange/document/group_facts.h"
#include "core/exchange/exchange.h"
#include "core/schema/schema_registry.h"
#include "core/workbench/recordings/replay_identities.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A difference between two exchanges, as text.
struct ExchangeDifference {
    std::string path;         // "request.topics[0].name", "header.clientId", "response.header.correlationId", "error"
    std::string_view change;  // "changed", "added" (the second alone has it), "removed"
    std::string from;         // JSON; empty: not there
    std::string to;
    std::string volatileWhy;    // why it differs each time; empty: it need not
    std::string fromName = {};  // of an error code: "NOT_COORDINATOR (16)"; empty: it is none
    std::string toName = {};

    const std::string& fromText() const { return fromName.empty() ? from : fromName; }
    const std::string& toText() const { return toName.empty() ? to : toName; }
    bool isVolatile() const { return !volatileWhy.empty(); }
};

struct ExchangeDifferences {
    std::vector<ExchangeDifference> all;
    bool isCut = false;  // there are more

    // Whether some of them is not volatile.
    bool areReal() const;
};

struct ComparisonOptions {
    SchemaChoice schemas;
    Limits limits;
    bool mask = true;         // secrets read "***"
    bool withRequest = true;  // false: the responses alone
    // Set: the second exchange is of another cluster. The IDs that it has assigned instead are no difference, and the
    // addresses of its brokers are volatile.
    const ReplayIdentities* identities = nullptr;
    // Learns from the compared exchanges, so that the bytes of a later SyncGroup can be opened. May be null.
    GroupFacts* groups = nullptr;
};

// compareMessages() of the requests and of the responses, and how either exchange failed ("error": the code, or null).
// Differences of encoding alone are left out.
ExchangeDifferences compareExchanges(const SchemaRegistry& registry, const Exchange& before, const Exchange& after,
                                     const ComparisonOptions& options);

}  // namespace brokerscope
