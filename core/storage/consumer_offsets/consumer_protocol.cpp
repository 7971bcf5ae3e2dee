#include "core/storage/consumer_offsets/consumer_protocol.h"

#include "core/storage/layouts/record_fields.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr const char* kSubscribedTopics = "subscribedTopics";
constexpr const char* kAssignedPartitions = "assignedPartitions";

constexpr std::array kSubscriptionRows{
    FieldRow<Assignment>{
        "topics", [](Assignment& topics, const FieldValue& value) { topics.emplace_back().name = value.text(); }},
};
constexpr std::array kAssignmentRows{
    FieldRow<Assignment>{
        "assignedPartitions.topic",
        [](Assignment& topics, const FieldValue& value) { topics.emplace_back().name = value.text(); }},
    FieldRow<Assignment>{
        "assignedPartitions.partitions",
        [](Assignment& topics, const FieldValue& value) { topics.back().partitions = value.int32s(); }},
};

// Later versions only append, and what is wanted here is in version 0.
std::optional<Assignment> readConsumerBytes(const TopicRecordReader& reader, std::string_view name,
                                            std::span<const FieldRow<Assignment>> rows, ByteView bytes) {
    constexpr std::size_t kVersionBytes = sizeof(std::int16_t);
    const auto layout = reader.registry().layout(name, 0, reader.choice());
    Assignment topics;
    const bool isRead = layout && bytes.size() > kVersionBytes && readInteger(FieldType::Int16, bytes.data()) >= 0 &&
                        RecordFields<Assignment>(*layout, rows).read(bytes, kVersionBytes, true, topics, {});
    return isRead ? std::optional(std::move(topics)) : std::nullopt;
}

}  // namespace

void writeConsumerProtocol(FactJson& json, const TopicRecordReader& reader, const ClassicMemberFact& member) {
    if (const auto topics =
            readConsumerBytes(reader, "ConsumerProtocolSubscription", kSubscriptionRows, member.subscription)) {
        json.key(kSubscribedTopics).array(*topics, [&json](const AssignedTopic& topic) { json.text(topic.name); });
    }
    if (const auto topics =
            readConsumerBytes(reader, "ConsumerProtocolAssignment", kAssignmentRows, member.assignment)) {
        json.key(kAssignedPartitions).object([&] {
            for (const AssignedTopic& topic : normalized(*topics)) {
                json.key(topic.name).numbers(topic.partitions);
            }
        });
    }
}

// Within a string every quote is escaped, so these texts are found only as keys.
std::string withoutDecodedBase64(std::string json) {
    for (const auto& [raw, decoded] :
         {std::pair("subscription", kSubscribedTopics), std::pair("assignment", kAssignedPartitions)}) {
        const std::string key = fmt::format(R"(,"{}":")", raw);
        const std::size_t at = json.find(key);
        if (at != std::string::npos && json.find(fmt::format(R"(,"{}":)", decoded)) != std::string::npos) {
            json.erase(at, json.find('"', at + key.size()) + 1 - at);
        }
    }
    return json;
}

}  // namespace brokerscope
