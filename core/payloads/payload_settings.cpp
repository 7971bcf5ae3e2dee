#include "core/payloads/payload_settings.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/payloads/formats/json_access.h"
#include "core/payloads/schema_file.h"
#include "core/value/json_object.h"

#include <fmt/format.h>

namespace brokerscope {

Result<PayloadChoice> PayloadChoice::parse(std::string_view text) {
    for (int i = 0; i <= static_cast<int>(PayloadFormat::Protobuf); ++i) {
        if (equalIgnoringCase(text, payloadFormatName(static_cast<PayloadFormat>(i)))) {
            return PayloadChoice{static_cast<PayloadFormat>(i)};
        }
    }
    for (const std::string_view head : {text, text.substr(0, text.rfind(':'))}) {
        PayloadChoice choice{
            PayloadFormat::Unknown, {}, std::string(text.substr(std::min(head.size() + 1, text.size())))};
        const std::string lower = asciiLowered(head);
        if (lower.ends_with(".proto") || (isAvroFileName(head) && head == text)) {
            choice.schema = {SchemaKey::Kind::File, 0, std::string(head)};
        } else if (lower == "latest") {
            choice.schema = {SchemaKey::Kind::Subject, SchemaKey::kLatest};
        } else if (const auto id = parseInteger<std::int32_t>(lower.substr(lower.find(':') + 1));
                   lower.starts_with("id:") && id > 0) {
            choice.schema = {SchemaKey::Kind::Id, *id};
        } else {
            continue;
        }
        return choice;
    }
    return failure(
        MessageId::InvalidValue,
        {"format", std::string(text),
         "auto, text, json, hex, int32, int64, double, uuid, protobuf, FILE.avsc, FILE.proto:MESSAGE, id:N or latest"});
}

std::string PayloadChoice::toString() const {
    if (format != PayloadFormat::Unknown) {
        return std::string(payloadFormatName(format));
    }
    const std::string head = schema.kind == SchemaKey::Kind::Id     ? fmt::format("id:{}", schema.number)
                             : schema.kind == SchemaKey::Kind::File ? schema.text
                                                                    : "latest";
    return message.empty() ? head : head + ':' + message;
}

SchemaKey schemaKeyInTopic(SchemaKey key, std::string_view topic, RecordSide side) {
    if (key.kind == SchemaKey::Kind::Subject || (key.kind == SchemaKey::Kind::Id && !topic.empty())) {
        key.text = fmt::format("{}-{}", topic, sideName(side));
    }
    return key;
}

const PayloadChoices& PayloadSettings::choices(std::string_view topic) const {
    const auto found = topics.find(topic);
    return found != topics.end() ? found->second : defaults;
}

std::string PayloadSettings::topicsJson() const {
    std::string out;
    for (JsonObject object(out); const auto& [topic, both] : topics) {
        object.addKey(topic);
        JsonObject sides(out);
        for (const RecordSide side : kRecordSides) {
            sides.add(sideName(side), both[static_cast<std::size_t>(side)].toString());
        }
    }
    return out;
}

void PayloadSettings::addTopics(const JsonValue& object) {
    if (const auto* members = object.as<JsonValue::Object>()) {
        for (const JsonMember& topic : *members) {
            const auto key = PayloadChoice::parse(memberAs<std::string>(topic.value, "key"));
            const auto value = PayloadChoice::parse(memberAs<std::string>(topic.value, "value"));
            if (key && value) {
                topics[topic.name] = {*key, *value};
            }
        }
    }
}

}  // namespace brokerscope
