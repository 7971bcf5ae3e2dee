#include "core/base/strings/base64.h"
#include "core/codec/encoder.h"
#include "core/requests/conversations/conversation_partitions.h"
#include "core/value/json_reader.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

NodeRef encodedBody(const std::string& name, int version, const nlohmann::json& body) {
    const auto layout = SchemaRegistry::embedded().layout(name, version).value();
    return NodeRef::root(encodeMessage(layout, draftFromJson(layout->spec, body.dump()).value().draft));
}

nlohmann::json joinedMember(const std::string& id, const std::string& owned) {
    const auto layout = SchemaRegistry::embedded().layout("ConsumerProtocolSubscription", 1).value();
    const std::string body = R"({"topics":["t"],"ownedPartitions":[{"topic":"t","partitions":)" + owned + "}]}";
    ByteBuffer bytes = encodeBytes(*layout, draftFromJson(layout->spec, body).value().draft);
    bytes.insert(bytes.begin(), {0, 1});
    return {{"memberId", id}, {"metadata", toBase64(bytes)}};
}

TEST(ProposedAssignments, FollowTheProtocolThatTheGroupChose) {
    ClusterSnapshot cluster;
    cluster.topics.emplace_back().name = "t";
    cluster.topics.back().partitions.resize(5);
    const nlohmann::json members{joinedMember("b", "[0,1,2,3]"), joinedMember("a", "[]")};
    for (const auto& [protocol, expected] : {std::pair{"range", "a012b34"},
                                             {"roundrobin", "a024b13"},
                                             {"cooperative-sticky", "a4b012"},
                                             {"custom", "a012b34"}}) {
        const ConversationTurn turn{
            SchemaRegistry::embedded(),
            cluster,
            "JoinGroup",
            5,
            encodedBody("JoinGroupRequest", 5, {{"protocolType", "consumer"}}),
            encodedBody("JoinGroupResponse", 5, {{"protocolName", protocol}, {"members", members}}),
            {}};
        std::string shares;
        for (const auto& member : nlohmann::json::parse(proposedAssignments(turn))) {
            shares += member.at("memberId").get<std::string>();
            const ByteBuffer bytes = fromBase64(member.at("assignment").get<std::string>()).value_or(ByteBuffer());
            for (const PartitionEntry& entry :
                 turn.partitionsIn(consumerStructure(turn.registry, "ConsumerProtocolAssignment", bytes))) {
                shares += std::to_string(entry.partition);
            }
        }
        EXPECT_EQ(shares, expected) << protocol;
    }
}

}  // namespace
}  // namespace brokerscope
