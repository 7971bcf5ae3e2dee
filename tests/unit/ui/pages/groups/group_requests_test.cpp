#include "ui/pages/groups/group_requests.h"

#include "core/exchange/brokers/broker_versions.h"
#include "core/schema/definitions/api_keys.h"
#include "tests/unit/ui/pages/groups/story_feed.h"

#include <QJsonDocument>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr std::int16_t kOffsetDelete = 47;
constexpr std::int16_t kDeleteShareGroupOffsets = 92;

BrokerVersions versionsOfRelease(bool isKafka4) {
    BrokerVersions versions;
    versions.apis = {{api_key::kLeaveGroup, VersionRange::all()},
                     {kOffsetDelete, VersionRange::all()},
                     {api_key::kConsumerGroupHeartbeat, isKafka4 ? VersionRange::all() : VersionRange{0, 0}}};
    if (isKafka4) {
        versions.apis.push_back({kDeleteShareGroupOffsets, VersionRange::all()});
    }
    return versions;
}

std::string composedBody(const std::optional<Location>& request) {
    return request ? QJsonDocument(request->view[u"body"].toObject()).toJson(QJsonDocument::Compact).toStdString() : "";
}

TEST(GroupRequests, RemovalIsOfferedWhereTheBrokerSupportsIt) {
    const auto removal = [](GroupType type, bool isKafka4, std::uint32_t member = 0) {
        stories::GroupStory story(type);
        MemberStatus first = stories::has("A", 1, {0});
        first.instanceId = "web-1";
        story.at(stories::kZero).group("Stable", 1, 1).member(first).member(stories::has("B", 1, {1}));
        story.at(stories::kZero + 1000).gone("B");
        return composedBody(memberRemoval(*stories::timelineOf(story.events()).snapshot(), MemberIndex{member},
                                          versionsOfRelease(isKafka4)));
    };
    const std::string body = R"({"groupId":"g","members":[{"groupInstanceId":"web-1","memberId":"A"}]})";
    EXPECT_EQ(removal(GroupType::Classic, false), body);
    EXPECT_EQ(removal(GroupType::Consumer, true), body);
    EXPECT_EQ(removal(GroupType::Consumer, false), "");
    EXPECT_EQ(removal(GroupType::Share, true), "");
    EXPECT_EQ(removal(GroupType::Streams, true), "");
    EXPECT_EQ(removal(GroupType::Consumer, true, 1), "");
}

TEST(GroupRequests, OffsetsAreDeletedByTheApiOfTheGroupsKind) {
    GroupLag lag;
    lag.partitions = std::make_shared<const std::vector<PartitionLag>>(
        std::vector<PartitionLag>{{"t", 0, 7, 9, 9, 2, {}}, {"t", 1, 7, 9, 9, 2, {}}, {"t", 2, -1, 9, 9, {}, {}}});
    const BrokerVersions current = versionsOfRelease(true);
    EXPECT_EQ(composedBody(offsetDeletion({.group = QStringLiteral("g")}, lag, current)),
              R"({"groupId":"g","topics":[{"name":"t","partitions":[{"partitionIndex":0},{"partitionIndex":1}]}]})");
    EXPECT_EQ(composedBody(offsetDeletion({.group = QStringLiteral("g"), .topic = QStringLiteral("t"), .partition = 1},
                                          lag, current)),
              R"({"groupId":"g","topics":[{"name":"t","partitions":[{"partitionIndex":1}]}]})");
    EXPECT_EQ(composedBody(offsetDeletion({.group = QStringLiteral("g"), .topic = QStringLiteral("t"), .partition = 2},
                                          lag, current)),
              "");
    const KafkaObject share{.group = QStringLiteral("g"), .groupType = GroupType::Share};
    EXPECT_EQ(composedBody(offsetDeletion(share, lag, current)), R"({"groupId":"g","topics":[{"topicName":"t"}]})");
    EXPECT_EQ(composedBody(offsetDeletion(share, lag, versionsOfRelease(false))), "");
}

}  // namespace
}  // namespace brokerscope
