#pragma once

#include "core/investigation/text_logs/log_entry.h"

#include <set>

namespace brokerscope {

// The addresses in logs at which a client can reach the cluster, for the commands that findings suggest. A broker's log
// also has those of controllers and of listeners between brokers, so there only the advertised listener counts.
class LoggedBootstraps {
public:
    explicit LoggedBootstraps(const std::vector<LogEntry>& entries);

    std::string of(const LogEntry& error) const;  // empty: none is known

private:
    bool isUsable(const LogEntry& entry) const;

    std::set<std::uint32_t> m_brokers;                 // by clock
    std::map<std::uint32_t, std::string> m_addresses;  // likewise
};

}  // namespace brokerscope
