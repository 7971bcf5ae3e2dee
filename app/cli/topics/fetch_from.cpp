#include "app/cli/topics/fetch_from.h"

#include "core/base/utc_time.h"
#include "core/base/written_time.h"

#include <charconv>
#include <fmt/format.h>
#include <optional>

namespace brokerscope {
namespace {

std::optional<std::int64_t> wholeNumber(std::string_view text) {
    std::int64_t number = 0;
    const auto [at, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    const bool isNumber = error == std::errc() && at == text.data() + text.size();
    return isNumber && number >= 0 ? std::optional(number) : std::nullopt;
}

bool isPlausibleEpochMs(std::int64_t ms) {
    constexpr std::int64_t kYear2001Ms = 978'307'200'000;
    constexpr std::int64_t kYear2100Ms = 4'102'444'800'000;
    return ms >= kYear2001Ms && ms < kYear2100Ms;
}

std::string adviceForNumber(std::string_view prefix, std::int64_t number) {
    const std::string digits = std::to_string(number);
    constexpr std::size_t kDateDigits = 8;
    constexpr std::int64_t kThousand = 1000;
    if (digits.size() == kDateDigits) {
        const std::string date = fmt::format("{}-{}-{}", digits.substr(0, 4), digits.substr(4, 2), digits.substr(6));
        if (readTime(date)) {
            return fmt::format("If it is a date, write {}{}", prefix, date);
        }
    }
    const std::int64_t fromSeconds = number < INT64_MAX / kThousand ? number * kThousand : 0;
    for (const auto& [unit, ms] : {std::pair{"seconds", fromSeconds},
                                   {"microseconds", number / kThousand},
                                   {"nanoseconds", number / kThousand / kThousand}}) {
        if (isPlausibleEpochMs(ms)) {
            return fmt::format("If it is in {}, write {}{} or {}{}", unit, prefix, ms, prefix, utcTime(ms));
        }
    }
    return fmt::format("Write a time such as {}2026-11-30T12:00:00Z", prefix);
}

}  // namespace

std::string doubtAboutEpochMs(std::string_view name, std::string_view prefix, std::int64_t number) {
    if (number <= 0 || isPlausibleEpochMs(number)) {
        return {};
    }
    const std::string time = utcTime(number);
    return fmt::format("{} {}{} is read as milliseconds since 1970, which is {}. {}", name, prefix, number,
                       time.empty() ? "after the year 9999" : time, adviceForNumber(prefix, number));
}

std::string doubtAboutTime(std::string_view option, std::string_view text) {
    const auto number = text.starts_with('@') ? wholeNumber(text.substr(1)) : std::nullopt;
    return doubtAboutEpochMs(option, "@", number.value_or(0));
}

void warnOfDoubtfulTime(const CommandContext& context, std::string_view option, std::string_view text) {
    if (const std::string doubt = doubtAboutTime(option, text); !doubt.empty()) {
        context.remark("bscope: warning: " + doubt);
    }
}

Result<void> readFetchFrom(std::string_view text, FetchOptions& options) {
    if (text == "earliest" || text == "beginning") {
        options.from = FetchFrom::Beginning;
        return {};
    }
    if (text == "latest" || text == "end") {
        options.from = FetchFrom::End;
        return {};
    }
    const bool isTime = text.starts_with('@');
    const std::string_view number = text.substr(isTime ? 1 : 0);
    auto value = wholeNumber(number);
    if (isTime && !value) {
        const auto time = readTime(number);
        value = time && !time->isOfAnyDay ? std::optional(time->fromMs) : std::nullopt;
    }
    if (!value || *value < 0) {
        return failure(MessageId::InvalidValue, {"--from", std::string(text),
                                                 "earliest, latest, an offset, or @ followed by epoch milliseconds or "
                                                 "a time such as 2026-11-30T12:00:00Z"});
    }
    options.from = isTime ? FetchFrom::Timestamp : FetchFrom::Offset;
    options.value = *value;
    return {};
}

Result<void> readFetchFromOrTail(std::string_view text, FetchOptions& options) {
    const auto count = text.starts_with('-') ? wholeNumber(text.substr(1)) : std::nullopt;
    if (!count) {
        return readFetchFrom(text, options).map_error([](Error error) {
            error.arguments.back().insert(0, "-N, ");
            return error;
        });
    }
    options.from = FetchFrom::BeforeEnd;
    options.value = *count;
    return {};
}

Result<void> readFetchTopic(std::string_view text, FetchOptions& options) {
    const std::size_t colon = text.rfind(':');
    options.topic = text.substr(0, colon);
    if (colon != std::string_view::npos) {
        const auto partition = wholeNumber(text.substr(colon + 1));
        if (!partition || *partition > INT32_MAX) {
            return failure(MessageId::InvalidValue, {"TOPIC", std::string(text), "TOPIC or TOPIC:PARTITION"});
        }
        options.partition = static_cast<std::int32_t>(*partition);
    }
    if (options.topic.empty()) {
        return failure(MessageId::InvalidValue, {"TOPIC", std::string(text), "TOPIC or TOPIC:PARTITION"});
    }
    return {};
}

}  // namespace brokerscope
