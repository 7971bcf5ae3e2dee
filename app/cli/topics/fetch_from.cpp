#include "app/cli/topics/fetch_from.h"

#include "core/base/strings/epoch_time.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/written_time.h"

#include <optional>

namespace brokerscope {

Result<void> checkTimeUnit(std::string_view option, std::string_view text) {
    const auto number = text.starts_with('@') ? parseDigits<std::int64_t>(text.substr(1)) : std::nullopt;
    if (const std::string doubt = doubtAboutEpochMs(option, "@", number.value_or(0)); !doubt.empty()) {
        return failure(MessageId::Other, {doubt});
    }
    return {};
}

namespace {

Result<void> readPosition(const std::string& option, std::string_view text, FetchOptions& options) {
    if (text == "earliest" || text == "beginning") {
        options.from = FetchFrom::Beginning;
        return {};
    }
    if (text == "latest" || text == "end") {
        options.from = FetchFrom::End;
        return {};
    }
    if (auto checked = checkTimeUnit(option, text); !checked) {
        return checked;
    }
    const bool isTime = text.starts_with('@');
    const std::string_view number = text.substr(isTime ? 1 : 0);
    auto value = parseDigits<std::int64_t>(number);
    if (isTime && !value) {
        const auto time = readTime(number);
        value = time && !time->isOfAnyDay ? std::optional(time->fromMs) : std::nullopt;
    }
    if (!value || *value < 0) {
        return failure(MessageId::InvalidValue, {option, std::string(text),
                                                 "earliest, latest, an offset, or @ followed by epoch milliseconds or "
                                                 "a time such as 2026-11-30T12:00:00Z"});
    }
    options.from = isTime ? FetchFrom::Timestamp : FetchFrom::Offset;
    options.value = *value;
    return {};
}

}  // namespace

Result<void> readFetchFrom(std::string_view text, FetchOptions& options) {
    return readPosition("--from", text, options);
}

Result<ReadingEnd> readFetchUntil(std::string_view text, const FetchOptions& start) {
    FetchOptions position;
    if (const auto read = readPosition("--until", text, position); !read) {
        return std::unexpected(read.error());
    }
    if (position.from == FetchFrom::End) {
        return ReadingEnd();
    }
    const bool isTime = position.from == FetchFrom::Timestamp;
    const ReadingEnd end{isTime ? ReadingEnd::Kind::Timestamp : ReadingEnd::Kind::Offset, position.value};
    if (end.isBefore(start.from, start.value)) {
        return failure(MessageId::Other, {"--until " + std::string(text) + " is before --from"});
    }
    return end;
}

Result<void> readFetchFromOrTail(std::string_view text, FetchOptions& options) {
    const auto count = text.starts_with('-') ? parseDigits<std::int64_t>(text.substr(1)) : std::nullopt;
    if (!count) {
        return readFetchFrom(text, options).transform_error([](Error error) {
            if (error.id == MessageId::InvalidValue) {
                error.arguments.back().insert(0, "-N, ");
            }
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
        const auto partition = parseDigits<std::int64_t>(text.substr(colon + 1));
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
