#include "core/capture/log_lines/log_time.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/written_time.h"
#include "core/capture/log_lines/keyed_values.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>

namespace brokerscope {
namespace {

constexpr std::string_view kLogDigits = "0123456789";
constexpr int kCentury = 2000;
constexpr int kFirstLogYear = 2014;

std::string_view leadingDigits(std::string_view text) {
    return text.substr(0, text.find_first_not_of(kLogDigits));
}

int smallNumber(std::string_view text) {
    return text.size() <= 4 ? static_cast<int>(parseInteger<std::int64_t>(text).value_or(-1)) : -1;
}

int monthNumber(std::string_view name) {
    const std::size_t at = std::string_view("jan feb mar apr may jun jul aug sep oct nov dec").find(asciiLowered(name));
    return name.size() == 3 && at % 4 == 0 ? static_cast<int>(at / 4) + 1 : 0;
}

std::optional<std::int64_t> midnightOf(int year, int month, int day) {
    const auto date = std::chrono::year(year) / month / day;
    if (year < 2000 || year > 2200 || month < 1 || month > 12 || day < 1 || day > 31 || !date.ok()) {
        return std::nullopt;
    }
    return std::chrono::sys_days(date).time_since_epoch().count() * kLogDayMs;
}

// Of day and month in either order.
LogTime dateWithYearLast(int first, int second, int year, DateOrder order) {
    const auto dayFirst = order != DateOrder::MonthFirst ? midnightOf(year, second, first) : std::nullopt;
    const auto monthFirst = order != DateOrder::DayFirst ? midnightOf(year, first, second) : std::nullopt;
    if (dayFirst && monthFirst && dayFirst != monthFirst) {
        return {.needsDateOrder = true};
    }
    const auto date = dayFirst ? dayFirst : monthFirst;
    return date ? LogTime{*date, LogTime::Form::NoZone} : LogTime();
}

// Of the last three words before a clock time.
LogTime dateBefore(std::string_view text, std::int64_t nowMs, DateOrder order) {
    std::array<std::string_view, 3> words;
    char separator = ' ';
    text.remove_suffix(text.ends_with('T') ? 1 : 0);
    for (std::size_t index = words.size(); index-- > 0;) {
        separator = text.empty() ? ' ' : text.back();
        text = text.substr(0, text.find_last_not_of(" -/.,@_:;\t\"[]()|") + 1);
        words.at(index) = text.substr(text.find_last_of(" -/.,;:[]()|\"=\t<>") + 1);
        text.remove_suffix(words.at(index).size());
    }
    const int first = smallNumber(words[0]);
    const int second = smallNumber(words[1]);
    const int third = smallNumber(words[2]);
    const bool isShortYearFirst = separator == '/' && kCentury + first >= kFirstLogYear;  // as Spark writes it
    for (const auto& date : {midnightOf(first, second, third), midnightOf(third, monthNumber(words[1]), first),
                             midnightOf(third, monthNumber(words[0]), second),
                             isShortYearFirst ? midnightOf(kCentury + first, second, third) : std::nullopt}) {
        if (date) {
            return {*date, LogTime::Form::NoZone};
        }
    }
    if (first > 0 && second > 0 && separator != ' ' && separator != ':') {
        const int fullYear = words[2].size() == 2 && separator != '-' ? kCentury + third : third;
        return dateWithYearLast(first, second, fullYear, separator == '.' ? DateOrder::DayFirst : order);
    }
    const int year = static_cast<int>(
        std::chrono::year_month_day(std::chrono::sys_days(std::chrono::days(nowMs / kLogDayMs))).year());
    for (const int candidate : {year, year - 1}) {
        if (const auto date = midnightOf(candidate, monthNumber(words[1]), third); date && *date <= nowMs + kLogDayMs) {
            return {*date, LogTime::Form::NoYear};
        }
    }
    return {};
}

std::optional<std::int64_t> zoneAfter(std::string_view text) {
    if (text.starts_with('Z')) {
        return 0;
    }
    text.remove_prefix(text.starts_with(' ') ? 1 : 0);
    const bool isNamed = text.starts_with("UTC") || text.starts_with("GMT");
    text.remove_prefix(isNamed ? 3 : 0);
    if (!text.starts_with('+') && !text.starts_with('-')) {
        return isNamed ? std::optional<std::int64_t>(0) : std::nullopt;
    }
    std::string offset(text.substr(0, text.find_first_not_of("0123456789:", 1)).substr(0, 6));
    offset.erase(offset.find_last_not_of(':') + 1);
    if (isNamed && leadingDigits(text.substr(1)).size() == 1) {
        offset.insert(1, "0");
    }
    if (isNamed && offset.size() == 3) {
        offset += ":00";
    }
    const auto zoned = readTime("1970-01-01T00:00" + offset);
    return zoned ? std::optional(-zoned->fromMs) : std::nullopt;
}

// Removes "AM", "pm" or "p.m." from the start, and returns the time at which that half of the day begins.
std::optional<std::int64_t> takeHalfDay(std::string_view& text) {
    std::string_view rest = text;
    // Java and browsers write a narrow no-break space.
    for (const std::string_view blank : {" ", "\xe2\x80\xaf", "\\u202f"}) {
        rest.remove_prefix(rest.starts_with(blank) ? blank.size() : 0);
    }
    for (const std::string_view mark : {"am", "pm", "a.m.", "p.m."}) {
        if (equalIgnoringCase(rest.substr(0, mark.size()), mark) &&
            (rest.size() == mark.size() || (!isLogWordCharacter(rest[mark.size()]) && rest[mark.size()] != '-'))) {
            text = rest.substr(mark.size());
            return mark.starts_with('p') ? kLogDayMs / 2 : 0;
        }
    }
    return std::nullopt;
}

std::int64_t fractionMs(std::string_view digits) {
    return smallNumber((std::string(digits.substr(0, 3)) + "000").substr(0, 3));
}

// `at`: where a run of `length` digits starts.
std::optional<LogTime> clockAt(std::string_view text, std::size_t at, std::size_t length, std::int64_t nowMs,
                               DateOrder order) {
    std::string_view rest = text.substr(at + length);
    if (length > 2 || rest.size() < 6 || rest[0] != ':' || rest[3] != ':') {
        return std::nullopt;
    }
    const auto clock = readTime((length == 1 ? "0" : "") + std::string(text.substr(at, length + 6)));
    if (!clock) {
        return std::nullopt;
    }
    rest.remove_prefix(6);
    LogTime time = dateBefore(text.substr(0, at), nowMs, order);
    const std::string_view fraction =
        rest.substr(0, 1).find_first_of(".,:") == 0 ? leadingDigits(rest.substr(1)) : std::string_view();
    time.hasFraction = !fraction.empty();
    rest.remove_prefix(fraction.empty() ? 0 : fraction.size() + 1);
    const auto halfDayMs = takeHalfDay(rest);
    time.ms += fractionMs(fraction) + (halfDayMs ? *halfDayMs + clock->fromMs % (kLogDayMs / 2) : clock->fromMs);
    if (const auto zone = zoneAfter(rest); zone && time.form == LogTime::Form::NoZone) {
        time.ms -= *zone;
        time.form = LogTime::Form::Complete;
    }
    return time;
}

// From 2014 to 2039, and as a column or value of its own: other numbers are as long.
std::optional<LogTime> epochAt(std::string_view text, std::size_t at, std::size_t length) {
    constexpr std::string_view kNanos = ",\"nanoOfSecond\":";  // log4j2's JsonLayout
    const std::int64_t seconds = length >= 10 && length <= 19 && length % 3 == 1
                                     ? parseInteger<std::int64_t>(text.substr(at, 10)).value_or(0)
                                     : 0;
    if (seconds < 1'400'000'000 || seconds > 2'200'000'000 ||
        (at > 0 && std::string_view(" \t|,;:=\"[").find(text[at - 1]) == std::string_view::npos)) {
        return std::nullopt;
    }
    const std::string_view rest = text.substr(at + 10);
    if (rest.starts_with(kNanos)) {
        return LogTime{seconds * 1000 +
                           parseInteger<std::int64_t>(leadingDigits(rest.substr(kNanos.size(), 9))).value_or(0) /
                               1'000'000,
                       LogTime::Form::Complete, true};
    }
    const std::string_view fraction = leadingDigits(rest.substr(rest.starts_with('.') ? 1 : 0));
    return LogTime{seconds * 1000 + fractionMs(fraction), LogTime::Form::Complete, !fraction.empty()};
}

// All of them: a line may have a collector's timestamp before its own.
std::optional<LogTime> timesIn(std::string_view text, std::int64_t nowMs, DateOrder order, bool isEpoch) {
    std::optional<LogTime> found;
    int count = 0;
    for (std::size_t at = text.find_first_of(kLogDigits); at != std::string_view::npos && count < 3;) {
        const std::size_t length = leadingDigits(text.substr(at)).size();
        const auto time = isEpoch ? epochAt(text, at, length) : clockAt(text, at, length, nowMs, order);
        found = completedLogTime(time, found);
        count += time ? 1 : 0;
        at = text.find_first_of(kLogDigits, at + length + (time ? 6 : 0));
    }
    return found;
}

}  // namespace

std::int64_t nearestZoneOffset(std::int64_t ms) {
    constexpr std::int64_t kQuarterMs = 900'000;
    return (ms + (ms < 0 ? -kQuarterMs : kQuarterMs) / 2) / kQuarterMs * kQuarterMs;
}

std::optional<LogTime> findLogTime(std::string_view text, std::int64_t nowMs, DateOrder order) {
    return completedLogTime(timesIn(text, nowMs, order, false), timesIn(text, nowMs, order, true));
}

std::optional<LogTime> findRecordTime(std::string_view fields, std::int64_t nowMs, DateOrder order) {
    const std::string lowered = asciiLowered(fields);
    const auto valueOf = [&](std::string_view key) {
        const std::string_view value = keyedValue(lowered, key);
        return std::string(value.empty()
                               ? value
                               : fields.substr(static_cast<std::size_t>(value.data() - lowered.data()), value.size()));
    };
    std::optional<LogTime> named;
    for (const std::string_view key :
         {"asctime", "instant", "timemillis", "timeunixnano", "eventtime", "event_time", "timestamp", "@timestamp",
          "ts", "time", "_time", "@t", "_messagetime", "timegenerated", "datetime", "date"}) {
        const std::string value = valueOf(key);
        auto time = findLogTime(value, nowMs, order);
        if (time && time->form == LogTime::Form::Clock) {
            time = findLogTime(valueOf("date") + valueOf("day") + ' ' + value, nowMs, order);
        }
        named = completedLogTime(named, time);
    }
    return completedLogTime(named, findLogTime(fields, nowMs, order));
}

std::optional<LogTime> completedLogTime(const std::optional<LogTime>& inner, const std::optional<LogTime>& outer) {
    constexpr std::int64_t kMaxDelayMs = 120'000;
    if (!inner || !outer || outer->form <= inner->form) {
        return inner ? inner : outer;
    }
    const std::int64_t ms = inner->ms + nearestZoneOffset(outer->ms - inner->ms);
    // Otherwise it is the time of an export, or no time at all.
    if (std::abs(outer->ms - ms) > kMaxDelayMs ||
        (inner->form == LogTime::Form::NoZone && std::abs(ms - inner->ms) > kLogDayMs)) {
        return inner;
    }
    return inner->hasFraction ? LogTime{ms, outer->form, true} : outer;
}

}  // namespace brokerscope
