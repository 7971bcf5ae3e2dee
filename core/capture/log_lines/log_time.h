#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope {

// Of a date that ends with its year, such as 03/04/2026.
enum class DateOrder : std::uint8_t { Unknown, DayFirst, MonthFirst };

// A timestamp as a log has it.
struct LogTime {
    // Each has more than the one before.
    enum class Form : std::uint8_t { Clock, NoYear, NoZone, Complete };

    std::int64_t ms = 0;  // since 1970, as if in UTC where the zone is missing; of a Clock, since midnight
    Form form = Form::Clock;
    bool hasFraction = false;
    bool needsDateOrder = false;  // its date is ambiguous
};

inline constexpr std::int64_t kLogDayMs = 86'400'000;

// The timestamp in the text: a clock time with whatever date precedes it and whatever zone follows, or a count
// since 1970 in s, ms, us or ns. A date such as 03/04/2026 counts as none without an `order`. A missing year is the
// latest that is not after `nowMs`.
std::optional<LogTime> findLogTime(std::string_view text, std::int64_t nowMs, DateOrder order = DateOrder::Unknown);
// The same for the fields of a record: those that are named like the time of the event outrank others, such as the
// time of ingestion.
std::optional<LogTime> findRecordTime(std::string_view fields, std::int64_t nowMs, DateOrder order);

// A wrapper's timestamp supplies what that of the message lacks.
std::optional<LogTime> completedLogTime(const std::optional<LogTime>& inner, const std::optional<LogTime>& outer);

// The nearest difference that two time zones can have.
std::int64_t nearestZoneOffset(std::int64_t ms);

}  // namespace brokerscope
