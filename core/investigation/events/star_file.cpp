#include "core/investigation/events/star_file.h"

#include "core/investigation/events/stored_events.h"
#include "core/value/json_object.h"
#include "core/value/json_reader_document.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr int kStarFileVersion = 1;
constexpr std::int64_t kMaxStoredNumber = 253'402'300'799'999;  // the end of the year 9999, in ms

template <typename Value>
using StoredName = std::pair<std::string_view, Value>;

constexpr auto kStoredTexts = std::to_array<StoredName<std::string InvestigationEvent::*>>({
    {"message", &InvestigationEvent::message},
    {"caption", &InvestigationEvent::caption},
    {"summary", &InvestigationEvent::summary},
    {"condition", &InvestigationEvent::condition},
});
constexpr auto kStoredFlags = std::to_array<StoredName<bool InvestigationEvent::*>>({
    {"routine", &InvestigationEvent::isRoutine},
    {"coordinatorMove", &InvestigationEvent::isCoordinatorMove},
    {"unfinished", &InvestigationEvent::isUnfinished},
});
constexpr auto kStoredCosts = std::to_array<StoredName<Figure UnreadCost::*>>({
    {"partitions", &UnreadCost::partitions},
    {"longestPauseMs", &UnreadCost::longestMs},
    {"partitionMs", &UnreadCost::partitionMs},
});
constexpr auto kStoredBounds = std::to_array<StoredName<Figure::Bound>>(
    {{"about", Figure::Bound::About}, {"atLeast", Figure::Bound::AtLeast}, {"atMost", Figure::Bound::AtMost}});

std::int64_t storableNumber(std::int64_t number) {
    return std::clamp<std::int64_t>(number, 0, kMaxStoredNumber);
}

void addStoredFigure(JsonObject& object, std::string_view key, const Figure& figure) {
    for (const auto& [name, bound] : kStoredBounds) {
        if (figure.bound == bound) {
            object.addJson(key, fmt::format(R"({{"{}":{}}})", name, storableNumber(figure.value)));
        }
    }
}

void appendStoredEvent(std::string& out, const InvestigationEvent& event) {
    JsonObject object(out);
    object.add("fromMs", storableNumber(event.fromMs));
    object.add("toMs", storableNumber(event.toMs));
    object.add("kind", eventKindName(event.kind));
    object.add("severity", severityName(event.severity));
    object.add("rebalances", static_cast<std::int64_t>(event.rebalances));
    for (const auto& [key, text] : kStoredTexts) {
        if (!(event.*text).empty()) {
            object.add(key, event.*text);
        }
    }
    for (const auto& [key, flag] : kStoredFlags) {
        if (event.*flag) {
            object.add(key, true);
        }
    }
    for (const auto& [key, figure] : kStoredCosts) {
        addStoredFigure(object, key, event.cost.*figure);
    }
    addStoredFigure(object, "peakLag", event.peakLag);
    if (event.cost.isHarmful) {
        object.add("harmful", true);
    }
    if (const auto& record = event.blockingRecord; record && record->partition >= 0 && record->offset >= 0) {
        object.add("topic", record->topic);
        object.add("partition", record->partition);
        object.add("offset", record->offset);
    }
}

// Reads the members of a JSON object, and notes the key of the first invalid one in `invalidKey`.
class StoredObject {
public:
    StoredObject(const JsonValue& value, std::string& invalidKey)
        : m_members(value.as<JsonValue::Object>()), m_invalidKey(invalidKey) {}

    void require(bool isValid, std::string_view key) const {
        if (!isValid && m_invalidKey.empty()) {
            m_invalidKey = key;
        }
    }

    // Null: it is missing.
    const JsonValue* find(std::string_view key) const {
        if (m_members == nullptr) {
            return nullptr;
        }
        const auto member = std::ranges::find(*m_members, key, &JsonMember::name);
        return member != m_members->end() ? &member->value : nullptr;
    }

    template <typename Value>
    Value optional(std::string_view key) const {
        const JsonValue* member = find(key);
        const Value* value = member != nullptr ? member->as<Value>() : nullptr;
        require(member == nullptr || value != nullptr, key);
        return value != nullptr ? *value : Value();
    }

    std::int64_t number(std::string_view key, std::int64_t max = kMaxStoredNumber) const {
        const auto value = optional<std::int64_t>(key);
        require(find(key) != nullptr && value >= 0 && value <= max, key);
        return value;
    }

    Figure figure(std::string_view key) const {
        const JsonValue* member = find(key);
        if (member == nullptr) {
            return {};
        }
        const StoredObject bounds(*member, m_invalidKey);
        for (const auto& [name, bound] : kStoredBounds) {
            if (bounds.find(name) != nullptr) {
                return {.value = bounds.number(name), .bound = bound};
            }
        }
        require(false, key);
        return {};
    }

    template <typename Enum>
    Enum named(std::string_view key, Enum last, std::string_view (*nameOf)(Enum)) const {
        const auto name = optional<std::string>(key);
        for (int value = 0; value <= static_cast<int>(last); ++value) {
            if (nameOf(static_cast<Enum>(value)) == name) {
                return static_cast<Enum>(value);
            }
        }
        require(false, key);
        return last;
    }

private:
    const JsonValue::Object* m_members;  // null: the value is no object
    std::string& m_invalidKey;
};

InvestigationEvent readStoredEvent(const StoredObject& object, const std::string& group) {
    InvestigationEvent event{.fromMs = object.number("fromMs"), .toMs = object.number("toMs"), .message = {}};
    object.require(event.fromMs <= event.toMs, "toMs");
    event.group = group;
    event.isStored = true;
    event.kind = object.named("kind", EventKind::Other, eventKindName);
    event.severity = object.named("severity", Severity::Error, severityName);
    event.rebalances = static_cast<std::size_t>(object.number("rebalances", INT32_MAX));
    for (const auto& [key, text] : kStoredTexts) {
        event.*text = object.optional<std::string>(key);
    }
    for (const auto& [key, flag] : kStoredFlags) {
        event.*flag = object.optional<bool>(key);
    }
    for (const auto& [key, figure] : kStoredCosts) {
        event.cost.*figure = object.figure(key);
    }
    event.peakLag = object.figure("peakLag");
    event.cost.isHarmful = object.optional<bool>("harmful");
    if (object.find("topic") != nullptr) {
        event.blockingRecord = {.topic = object.optional<std::string>("topic"),
                                .partition = static_cast<std::int32_t>(object.number("partition", INT32_MAX)),
                                .offset = object.number("offset", INT64_MAX)};
    }
    return event;
}

Result<StarFile> damagedStarFile(std::string_view reason) {
    return failure(MessageId::Other, {fmt::format("is damaged ({})", reason)});
}

}  // namespace

std::string starFileText(const StarFile& file) {
    constexpr std::string_view kEnd = "]}\n";
    std::string text;
    {
        JsonObject header(text);
        header.add("version", kStarFileVersion);
        header.add("address", file.address);
        header.add("group", file.group);
        header.add("starred", file.isStarred);
    }
    text.pop_back();
    text += R"(,"events":[)";
    for (const InvestigationEvent& event : file.events) {
        std::string line = &event == &file.events.front() ? "\n" : ",\n";
        appendStoredEvent(line, event);
        if (text.size() + line.size() + kEnd.size() > kMaxStarFileBytes) {
            break;
        }
        text += line;
    }
    return text.append(kEnd);
}

Result<StarFile> parseStarFile(std::string_view text) {
    if (text.size() > kMaxStarFileBytes) {
        return damagedStarFile("it is too large");
    }
    const Result<JsonValue> json = parseJson(text, Limits());
    if (!json) {
        return damagedStarFile("it is not valid JSON");
    }
    std::string invalidKey;
    const StoredObject object(*json, invalidKey);
    const auto version = object.optional<std::int64_t>("version");
    if (version > kStarFileVersion) {
        return failure(MessageId::Other, {"was written by a newer release"});
    }
    object.require(version == kStarFileVersion, "version");
    StarFile file{.address = object.optional<std::string>("address"),
                  .group = object.optional<std::string>("group"),
                  .isStarred = object.optional<bool>("starred")};
    object.require(!file.group.empty(), "group");
    object.require(object.find("starred") != nullptr, "starred");
    const auto events = object.optional<JsonValue::Array>("events");
    object.require(events.size() <= kMaxStoredEvents, "events");
    for (std::size_t at = 0; at < events.size() && invalidKey.empty(); ++at) {
        file.events.push_back(readStoredEvent(StoredObject(events[at], invalidKey), file.group));
    }
    if (!invalidKey.empty()) {
        return damagedStarFile(fmt::format("\"{}\" is missing or invalid", invalidKey));
    }
    sortNewestFirst(file.events);
    return file;
}

}  // namespace brokerscope
