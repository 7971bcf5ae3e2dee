#include "core/capture/log_lines/log_dates.h"

#include "core/capture/log_lines/log_lines.h"
#include <algorithm>
#include <array>
#include <tuple>

namespace brokerscope {

std::string rotationStem(const std::string& path) {
    const std::size_t name = path.find_last_of("/\\") + 1;
    std::size_t end = path.find(".log", name);
    for (std::size_t at = path.find("20", name); at < end; at = path.find("20", at + 1)) {
        const std::string date = path.substr(at, std::string_view("2026-01-02").size());
        const bool endsName = path.find_first_not_of("0123456789-_.T", at) >= end;
        if (endsName && readTime(date + "T00:00Z")) {
            end = at > name ? at - 1 : at;
        }
    }
    return path.substr(0, end);
}

DateOrder dateOrderOf(const ByteSource& source, std::int64_t nowMs) {
    constexpr std::uint64_t kMaxDateOrderBytes = std::uint64_t{64} << 20U;
    struct Reading {
        DateOrder order;
        bool isValid = true;
        std::int64_t firstMs = INT64_MAX;
        std::int64_t lastMs = 0;
    };
    std::array readings{Reading{DateOrder::DayFirst}, Reading{DateOrder::MonthFirst}};
    const auto addLine = [&](std::string_view line, std::uint64_t) {
        const std::array times{findLogTime(line, nowMs, DateOrder::DayFirst).value_or(LogTime()),
                               findLogTime(line, nowMs, DateOrder::MonthFirst).value_or(LogTime())};
        const bool hasDate = std::max(times[0].form, times[1].form) > LogTime::Form::Clock;
        for (std::size_t index = 0; hasDate && index < times.size(); ++index) {
            Reading& reading = readings.at(index);
            reading.isValid = times.at(index).form > LogTime::Form::Clock;
            reading.firstMs = std::min(reading.firstMs, times.at(index).ms);
            reading.lastMs = std::max(reading.lastMs, times.at(index).ms);
        }
        return std::ranges::all_of(readings, &Reading::isValid);
    };
    std::ignore = readLogLines(source, {addLine, [](std::uint64_t read) { return read < kMaxDateOrderBytes; }});
    const auto doubt = [nowMs](const Reading& one) {
        return std::tuple(!one.isValid, one.lastMs - one.firstMs, one.lastMs > nowMs + kLogDayMs);
    };
    return doubt(readings[0]) == doubt(readings[1]) ? DateOrder::Unknown : std::ranges::min(readings, {}, doubt).order;
}

std::int64_t utcOfLocalTime(std::int64_t localMs, const ZoneOffset& zone, std::int64_t previousMs) {
    const std::int64_t firstMs = localMs - zone(localMs - kLogDayMs);
    const std::int64_t secondMs = localMs - zone(localMs + kLogDayMs);
    if (firstMs == secondMs || secondMs + zone(secondMs) != localMs) {
        return firstMs;
    }
    return firstMs + zone(firstMs) == localMs && firstMs >= previousMs - kMaxSmallStepMs ? firstMs : secondMs;
}

}  // namespace brokerscope
