#pragma once

#include "core/investigation/text_logs/log_entry.h"

namespace brokerscope {

// When each writer's log shows that it worked. Times are ms since 1970. A value.
class LoggedSuccesses {
public:
    // `entries` are in order of time.
    explicit LoggedSuccesses(const std::vector<LogEntry>& entries);

    // The first time from that error on at which its writer connected to the same broker; INT64_MAX: never.
    std::int64_t reconnectedMs(const LogEntry& error) const;
    // The same for a success that names no broker, such as joining a group.
    std::int64_t workedMs(const LogEntry& error) const { return next(error, "worked", error.timeMs); }
    // The same for the end of a broker's start.
    std::int64_t startedMs(const LogEntry& error) const { return next(error, "started", error.timeMs); }
    // Whether a long-lived connection to that address had ended just before.
    bool hadWorked(const LogEntry& error) const;

private:
    std::int64_t next(const LogEntry& error, const std::string& kind, std::int64_t fromMs) const;

    std::map<std::pair<std::uint32_t, std::string>, std::vector<std::int64_t>> m_times;  // by clock and kind
};

}  // namespace brokerscope
