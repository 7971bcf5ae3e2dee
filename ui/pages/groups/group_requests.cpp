#include "ui/pages/groups/group_requests.h"

#include "core/exchange/brokers/broker_versions.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/pages/groups/timeline/member_rows.h"

#include <QJsonArray>

namespace brokerscope {
namespace {

constexpr std::int16_t kOffsetDeleteKey = 47;
constexpr std::int16_t kDeleteShareOffsetsKey = 92;
constexpr std::int16_t kLeaveGroupWithMembers = 3;

bool hasApiVersion(const BrokerVersions& versions, std::int16_t apiKey, std::int16_t version) {
    const auto* api = versions.api(apiKey);
    return api != nullptr && api->versions.contains(version);
}

Location composedRequest(std::int16_t apiKey, std::int16_t version, const QJsonObject& body) {
    return {.page = Page::Compose,
            .object = {.apiKey = apiKey, .version = version},
            .view = {{QStringLiteral("body"), body}}};
}

}  // namespace

std::optional<Location> memberRemoval(const TimelineSnapshot& timeline, MemberIndex member,
                                      const BrokerVersions& versions) {
    if (member == MemberIndex::None) {
        return std::nullopt;
    }
    const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(member)];
    // Kafka 4.0 added this version, and lets LeaveGroup remove members that use the consumer protocol.
    const bool removesAnyConsumer = hasApiVersion(versions, api_key::kConsumerGroupHeartbeat, 1);
    const bool isRemovable = timeline.type == GroupType::Classic ||
                             (timeline.type == GroupType::Consumer && (removesAnyConsumer || lane.isClassic == true));
    if (!isRemovable || hasLeft(lane, timeline) ||
        !hasApiVersion(versions, api_key::kLeaveGroup, kLeaveGroupWithMembers)) {
        return std::nullopt;
    }
    // With both ids, the broker refuses it if the instance has come back meanwhile.
    QJsonObject identity{{QStringLiteral("memberId"), QString::fromStdString(lane.memberId)}};
    if (!lane.instanceId.empty()) {
        identity[u"groupInstanceId"] = QString::fromStdString(lane.instanceId);
    }
    return composedRequest(api_key::kLeaveGroup, kLeaveGroupWithMembers,
                           {{QStringLiteral("groupId"), QString::fromStdString(timeline.group)},
                            {QStringLiteral("members"), QJsonArray{identity}}});
}

std::optional<Location> offsetDeletion(const KafkaObject& selected, const GroupLag& lag,
                                       const BrokerVersions& versions) {
    const bool isShare = selected.groupType == GroupType::Share;
    const std::int16_t apiKey = isShare ? kDeleteShareOffsetsKey : kOffsetDeleteKey;
    if (lag.partitions == nullptr || !hasApiVersion(versions, apiKey, 0)) {
        return std::nullopt;
    }
    std::map<QString, QJsonArray> byTopic;
    for (const PartitionLag& one : *lag.partitions) {
        const QString topic = QString::fromStdString(one.topic);
        if (one.done >= 0 &&
            (selected.partition < 0 || (topic == selected.topic && one.partition == selected.partition))) {
            byTopic[topic].append(QJsonObject{{QStringLiteral("partitionIndex"), one.partition}});
        }
    }
    QJsonArray topics;
    for (const auto& [topic, partitions] : byTopic) {
        topics.append(isShare
                          ? QJsonObject{{QStringLiteral("topicName"), topic}}
                          : QJsonObject{{QStringLiteral("name"), topic}, {QStringLiteral("partitions"), partitions}});
    }
    if (topics.isEmpty()) {
        return std::nullopt;
    }
    return composedRequest(apiKey, 0,
                           {{QStringLiteral("groupId"), selected.group}, {QStringLiteral("topics"), topics}});
}

}  // namespace brokerscope
