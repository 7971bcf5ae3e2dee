#include "core/investigation/text_logs/error_wording.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/shell_word.h"
#include "core/base/strings/text_template.h"
#include "core/schema/schema_registry.h"
#include <algorithm>
#include <functional>

namespace brokerscope {
namespace {

using PlaceholderValue = std::function<std::string(std::string_view name)>;

std::string missingValueName(std::string_view name) {
    std::string capitals(name == "address" || name == "bootstrap" ? "HOST:PORT" : name);
    std::ranges::transform(capitals, capitals.begin(),
                           [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    return capitals;
}

// A [part] is left out if one of its placeholders has no value.
std::string filledTemplate(std::string_view text, const PlaceholderValue& valueOf) {
    std::string filled;
    for (bool isOptional = false; !text.empty(); isOptional = !isOptional) {
        const std::string_view part = text.substr(0, text.find(isOptional ? ']' : '['));
        const auto lookUp = [&](std::string_view name) -> std::optional<std::string> {
            if (std::string value = valueOf(name); !value.empty()) {
                return value;
            }
            return isOptional ? std::nullopt : std::optional(missingValueName(name));
        };
        filled += fillTemplate(part, lookUp).value_or("");
        text.remove_prefix(std::min(part.size() + 1, text.size()));
    }
    return filled;
}

// By FIND_COORDINATOR, FindCoordinator or librdkafka's ApiVersion. Nothing: unknown.
std::optional<ApiInfo> apiOfError(const LogEntry& error) {
    std::string name = error.text(LogField::Api);
    std::erase(name, '_');
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    for (const ApiInfo& api : registry.apis({registry.releases().front()})) {
        if (equalIgnoringCase(api.name, name) || api.name == name + 's') {
            return api;
        }
    }
    return std::nullopt;
}

// The longest name of a protocol error that the text spells out, as in "unknown topic ID". Empty: none.
std::string spelledError(const std::string& text) {
    std::string words = asciiLowered(text);
    std::ranges::replace(words, ' ', '_');
    std::string longest;
    for (const ErrorCodeInfo& error : SchemaRegistry::embedded().errorCodes()) {
        if (std::ranges::count(error.name, '_') > 1 && error.name.size() > longest.size() &&
            words.find(asciiLowered(error.name)) != std::string::npos) {
            longest = error.name;
        }
    }
    return longest;
}

// What the broker said beyond the error code. Empty: nothing, or only the stock text, which a wording has.
std::string statedReason(const KnownError& known, const LogEntry& error) {
    const std::string& reason = error.text(LogField::Reason);
    const auto isStock = [&reason](const KnownError::Wording& wording) {
        return reason.find(wording.pattern) != std::string::npos;
    };
    if (!known.isProtocolError || known.mustPersist || known.isRoutine ||
        std::ranges::any_of(known.wordings, isStock)) {
        return {};
    }
    return reason.substr(0, reason.find_last_not_of(". ") + 1);
}

// The advice for a code that stands for many causes is a guess, which a stated reason replaces.
void addStatedReason(const KnownError& known, const LogEntry& error, Occurrence& texts) {
    const std::string reason = statedReason(known, error);
    if (reason.empty()) {
        return;
    }
    if (std::string advice = errorProperty({}, known.error, "adviceWithReason"); !advice.empty()) {
        texts.advice = std::move(advice);
        texts.next.clear();
    }
    texts.advice.insert(0, "Stated reason: " + reason + (texts.advice.empty() ? "." : ". "));
}

}  // namespace

std::string valueOfError(const LogEntry& error, LogField field) {
    const std::string& topic = error.text(LogField::Topic);
    const std::string& partition = error.text(LogField::Partition);
    if (field == LogField::TopicPartition && !topic.empty() && !partition.empty()) {
        return topic + '-' + partition;
    }
    return field == LogField::Group ? error.group : error.text(field);
}

std::optional<TopicRecordPlace> recordOfError(const LogEntry& error) {
    const TopicRecordPlace record{error.text(LogField::Topic), error.number(LogField::Partition),
                                  parseInteger<std::int64_t>(error.text(LogField::Offset)).value_or(-1)};
    return !record.topic.empty() && record.partition >= 0 && record.offset >= 0 ? std::optional(record) : std::nullopt;
}

Occurrence textsOfError(const KnownError& known, const LogEntry& error, const std::string& bootstrap) {
    const auto api = error.text(LogField::Api).empty() ? std::nullopt : apiOfError(error);
    const auto valueOf = [&](std::string_view name) {
        if (name == "oldest") {
            const std::int32_t version = error.number(LogField::Version);
            return api && version >= 0 && version < api->request.min ? std::to_string(api->request.min) : std::string();
        }
        if (name == "spelled") {
            return spelledError(error.text(LogField::Reason));
        }
        if (name == "api" && api) {
            return api->name;
        }
        return name == "bootstrap" ? bootstrap : valueOfError(error, logFieldByName(name));
    };
    const auto argumentOf = [&valueOf](std::string_view name) {
        return suggestedArgument(valueOf(name == "address" && valueOf(name).empty() ? "bootstrap" : name));
    };
    const std::string ofApi = api && known.isProtocolError ? errorProperty(api->name, known.error, "advice") : "";
    Occurrence texts{.evidence = {},
                     .detail = filledTemplate(known.meaning, valueOf),
                     .isInferred = error.isInferred && error.statement != &unrecognizedStatement(),
                     .advice = filledTemplate(ofApi.empty() ? known.advice : ofApi, valueOf),
                     .blockingRecord = known.isOfRecord ? recordOfError(error) : std::nullopt,
                     .next = filledTemplate(known.next, argumentOf),
                     .values = {.error = known.error,
                                .broker = known.isOfAddress ? error.number(LogField::Broker) : -1,
                                .known = &known,
                                .process = error.clock,
                                .library = error.text(LogField::Library)}};
    addStatedReason(known, error, texts);
    return texts;
}

}  // namespace brokerscope
