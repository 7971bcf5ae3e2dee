#pragma once

#include "core/exchange/exchange.h"

#include <map>

namespace brokerscope {

// A request may be in a capture, in its client's protocol log and in the broker's, each on its own clock. To count it
// once, a client id is analysed from the kind of source that shows it first. Another takes over only if their
// clocks agree. Not thread safe.
class ClientSources {
public:
    // Whether to analyse the exchange; always true for one from the wire.
    bool accepts(const Exchange& exchange);

private:
    enum class Kind : std::uint8_t { Wire, ClientLog, BrokerLog };
    struct Source {
        Kind kind = Kind::Wire;
        std::optional<std::int32_t> lastCorrelationId = {};
        std::int64_t lastMs = 0;  // of the latest request
        bool hasBodies = false;
        bool sharesClock = false;  // two sources had one request at the same time
    };

    std::map<std::string, Source> m_sources;  // by client id
};

}  // namespace brokerscope
