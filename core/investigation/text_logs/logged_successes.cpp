#include "core/investigation/text_logs/logged_successes.h"

#include "core/base/strings/parse_integer.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinWorkingConnectionMs = 60'000;  // no failed login takes that long

// librdkafka names a broker by its host in some lines, and by its IP address in others.
std::string brokerOfEntry(const LogEntry& entry) {
    return entry.text(entry.number(LogField::Broker) >= 0 ? LogField::Broker : LogField::Address);
}

}  // namespace

LoggedSuccesses::LoggedSuccesses(const std::vector<LogEntry>& entries) {
    for (const LogEntry& entry : entries) {
        const auto add = [&](const std::string& kind) { m_times[{entry.clock, kind}].push_back(entry.timeMs); };
        if (entry.fact == LogFact::Connected && !brokerOfEntry(entry).empty()) {
            add("connected " + brokerOfEntry(entry));
        } else if (entry.isOneOf({LogFact::Connected, LogFact::Synced, LogFact::MemberEpoch, LogFact::Assigned})) {
            add("worked");
        } else if (entry.fact == LogFact::Serving) {
            add("started");
        } else if (entry.fact == LogFact::Error &&
                   parseInteger<std::int64_t>(entry.text(LogField::DurationMs)) >= kMinWorkingConnectionMs) {
            add("ended " + brokerOfEntry(entry));
        }
    }
}

std::int64_t LoggedSuccesses::next(const LogEntry& error, const std::string& kind, std::int64_t fromMs) const {
    const auto times = m_times.find({error.clock, kind});
    return times == m_times.end() || times->second.back() < fromMs ? INT64_MAX
                                                                   : *std::ranges::lower_bound(times->second, fromMs);
}

std::int64_t LoggedSuccesses::reconnectedMs(const LogEntry& error) const {
    return std::min(next(error, "connected " + error.text(LogField::Address), error.timeMs),
                    next(error, "connected " + error.text(LogField::Broker), error.timeMs));
}

bool LoggedSuccesses::hadWorked(const LogEntry& error) const {
    return next(error, "ended " + brokerOfEntry(error), error.timeMs - kMinWorkingConnectionMs) <= error.timeMs;
}

}  // namespace brokerscope
