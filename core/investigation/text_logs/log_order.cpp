#include "core/investigation/text_logs/log_order.h"

#include <algorithm>
#include <array>
#include <tuple>

namespace brokerscope {
namespace {

constexpr std::int64_t kLogHourMs = 3'600'000;
constexpr std::int64_t kMinReportedStepMs = 100;
constexpr std::int64_t kLatestAutumnChangeMs = 4 * kLogHourMs;  // by the local clock

// By the majority of steps, since files may be concatenated in any order.
bool isNewestFirst(const std::vector<LogEntry>& entries) {
    std::int64_t balance = 0;
    const LogEntry* previous = nullptr;
    for (const LogEntry& entry : entries) {
        if (entry.timeForm && previous != nullptr && entry.timeMs != previous->timeMs) {
            balance += entry.timeMs < previous->timeMs ? 1 : -1;
        }
        previous = entry.timeForm ? &entry : previous;
    }
    return balance > 0;
}

// Beside lines with a date, a clock time alone is not of today: it is on the nearest day.
void dateClockTimes(std::vector<LogEntry>& entries) {
    const auto hasDate = [](const LogEntry& entry) { return entry.timeForm > LogTime::Form::Clock; };
    auto dated = std::ranges::find_if(entries, hasDate);
    for (auto entry = entries.begin(); dated != entries.end() && entry != entries.end(); ++entry) {
        if (hasDate(*entry)) {
            dated = entry;
        } else if (entry->timeForm) {
            entry->timeMs += (dated->timeMs - entry->timeMs + kLogDayMs / 2) / kLogDayMs * kLogDayMs;
            entry->timeForm = LogTime::Form::NoYear;
        }
    }
}

// Counts the steps of a group's rebalances: three for each generation or epoch. Below 0: the entry has no place.
constexpr std::int64_t kStepsPerEpoch = 3;
std::int64_t rebalanceStep(const LogEntry& entry) {
    if (entry.epoch < 0) {
        return -1;
    }
    const std::int64_t first = kStepsPerEpoch * entry.epoch;
    if (entry.isOneOf({LogFact::Completing, LogFact::Joined, LogFact::Epoch, LogFact::MemberEpoch})) {
        return first;
    }
    if (entry.isOneOf({LogFact::Stable, LogFact::Empty, LogFact::Synced, LogFact::Target})) {
        return first + 1;
    }
    const bool prepares =
        entry.isOfBroker() && entry.isOneOf({LogFact::Join, LogFact::Departure, LogFact::Rejoin, LogFact::Preparing});
    return prepares ? first + 2 : -1;
}

// The entries of one clock, in the order of their lines.
class LineOrder {
public:
    explicit LineOrder(std::span<LogEntry> entries) : m_entries(entries) {}

    void apply(std::vector<ClockStep>& steps) {
        std::int64_t addedMs = 0;
        std::int64_t previousMs = 0;
        for (std::size_t at = 0; at < m_entries.size(); ++at) {
            LogEntry& entry = m_entries[at];
            const std::int64_t backMs = previousMs - entry.timeMs;
            previousMs = entry.timeMs;
            if (backMs > kMaxSmallStepMs && backMs <= kLogHourMs && goesOnAt(at, addedMs)) {
                const bool isAutumn =
                    entry.timeForm != LogTime::Form::Complete && entry.timeMs % kLogDayMs < kLatestAutumnChangeMs;
                steps.push_back({&entry, isAutumn ? kLogHourMs : backMs});
                addedMs += steps.back().addedMs;
            }
            entry.timeMs += addedMs;
            if (const std::int64_t heldMs = holdBack(entry); heldMs >= kMinReportedStepMs && backMs > 0) {
                steps.push_back({&entry, heldMs});
            }
        }
    }

private:
    struct Progress {
        std::int64_t timeMs = 0;  // of its latest entry
        std::int64_t step = -1;
        std::int64_t stepMs = 0;
        std::string_view member = {};
    };

    // Of a group at its coordinator, or of one consumer.
    Progress& progressOf(const LogEntry& entry) {
        const bool isOwn = !entry.isOfBroker();
        return m_progress[{entry.group, isOwn ? entry.text(LogField::Client) : "",
                           isOwn ? entry.number(LogField::Handle) : 0}];
    }

    // Whether a group's next step follows the one before `from`, although its time is earlier.
    bool goesOnAt(std::size_t from, std::int64_t addedMs) {
        constexpr std::size_t kMaxLookAhead = 100;
        for (const LogEntry& entry : m_entries.subspan(from, std::min(kMaxLookAhead, m_entries.size() - from))) {
            const std::int64_t step = rebalanceStep(entry);
            if (const Progress& before = progressOf(entry); step >= 0 && before.step >= 0) {
                return step > before.step && step <= before.step + kStepsPerEpoch &&
                       entry.timeMs + addedMs < before.stepMs;
            }
        }
        return false;
    }

    // After a small step, time stands still until the clock has caught up. Returns what was added.
    std::int64_t holdBack(LogEntry& entry) {
        if (entry.group.empty() || entry.fact == LogFact::Error) {
            return 0;
        }
        Progress& progress = progressOf(entry);
        const std::int64_t step = rebalanceStep(entry);
        const std::int64_t backMs = progress.timeMs - entry.timeMs;
        const bool isSameWriter = entry.isOfBroker() || entry.member == progress.member;
        const bool isHeld =
            backMs > 0 && backMs <= kMaxSmallStepMs && isSameWriter && (step < 0 || step > progress.step);
        if (isHeld) {
            entry.timeMs = progress.timeMs;
        }
        progress.timeMs = entry.timeMs;
        progress.member = entry.member;
        if (step >= 0) {
            progress.step = step;
            progress.stepMs = entry.timeMs;
        }
        return isHeld ? backMs : 0;
    }

    std::span<LogEntry> m_entries;
    std::map<std::tuple<std::string_view, std::string, std::int32_t>, Progress> m_progress;
};

}  // namespace

void completeLogTimes(std::vector<LogEntry>& entries, const ZoneOffset& zone, std::int64_t nowMs) {
    dateClockTimes(entries);
    if (isNewestFirst(entries)) {
        std::ranges::reverse(entries);
    }
    std::map<std::uint32_t, std::int64_t> latestClocks;  // by process
    std::map<std::uint32_t, std::int64_t> latestTimes;
    for (LogEntry& entry : entries) {
        if (entry.timeForm == LogTime::Form::Clock) {
            std::int64_t& latestMs =
                latestClocks.try_emplace(entry.process, nowMs / kLogDayMs * kLogDayMs + entry.timeMs).first->second;
            entry.timeMs += (latestMs - entry.timeMs + kLogDayMs - kLogHourMs) / kLogDayMs * kLogDayMs;
            latestMs = entry.timeMs;
        }
        if (zone && entry.timeForm && entry.timeForm != LogTime::Form::Complete) {
            entry.timeMs = utcOfLocalTime(entry.timeMs, zone, latestTimes[entry.process]);
            latestTimes[entry.process] = entry.timeMs;
        }
    }
    auto dated = std::ranges::find_if(entries, [](const LogEntry& entry) { return entry.timeForm.has_value(); });
    for (auto entry = entries.begin(); dated != entries.end() && entry != entries.end(); ++entry) {
        dated = entry->timeForm ? entry : dated;
        entry->timeMs = dated->timeMs;
        entry->timeForm = dated->timeForm;
    }
}

std::vector<ClockStep> followLineOrder(std::vector<LogEntry>& entries) {
    std::map<std::uint32_t, std::int64_t> startsMs;  // by process
    for (const LogEntry& entry : entries) {
        startsMs.try_emplace(entry.process, entry.timeMs);
    }
    const auto place = [&startsMs](const LogEntry& entry) {
        return std::pair(entry.clock, startsMs.at(entry.process));
    };
    if (!std::ranges::is_sorted(entries, {}, place)) {
        std::ranges::stable_sort(entries, {}, place);
    }
    std::vector<ClockStep> steps;
    for (auto first = entries.begin(); first != entries.end();) {
        const auto end = std::ranges::upper_bound(first, entries.end(), first->clock, {}, &LogEntry::clock);
        LineOrder({first, end}).apply(steps);
        first = end;
    }
    return steps;
}

}  // namespace brokerscope
