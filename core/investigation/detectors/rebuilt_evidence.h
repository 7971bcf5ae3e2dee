#pragma once

#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/investigation/findings/episode.h"
#include "core/investigation/findings/finding.h"

#include <map>
#include <set>

namespace brokerscope {

// The log lines behind the exchanges of protocol logs. Not thread safe.
class RebuiltEvidence {
public:
    // `number` is the exchange's evidenceKey().
    void add(std::uint64_t number, const RebuiltOrigin& origin);
    // Adds the lines of its cited exchanges.
    void cite(EpisodePart& part) const;

private:
    struct Lines {
        const std::string* file = nullptr;  // in m_files
        LoggedMessage request;
        LoggedMessage response;
        EventSource source = EventSource::ClientLog;
    };

    std::set<std::string> m_files;
    std::map<std::uint64_t, Lines> m_lines;
};

}  // namespace brokerscope
