#include "core/groups/assignors/assignment_explanation.h"
#include "core/groups/assignors/assignment_prediction.h"

#include <gmock/gmock.h>
#include <numeric>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

// Members m0, m1 and so on, which subscribe to all of the topics t0, t1 and so on.
ObservedAssignment groupAssignedBy(const std::string& assignor, int members, OwnersByPartition owners) {
    ObservedAssignment observed;
    observed.assignorName = assignor;
    observed.assignor = assignorOfProtocol(assignor, false);
    std::vector<std::uint32_t> topics(owners.size());
    std::iota(topics.begin(), topics.end(), 0);
    for (const std::uint32_t topic : topics) {
        observed.group.topics.push_back('t' + std::to_string(topic));
    }
    for (int member = 0; member < members; ++member) {
        const std::string id = 'm' + std::to_string(member);
        observed.group.members.push_back({id, memberSortKey(id + "-x", {}), topics, id});
    }
    observed.group.owners = std::move(owners);
    return observed;
}

TEST(AssignmentExplanation, NamesTheReasonAndABetterAssignor) {
    const AssignmentExplanation explanation = explainAssignment(groupAssignedBy("range", 3, {{0}, {0}, {0}}));
    EXPECT_THAT(explanation.imbalance, HasSubstr("m0 has 3 partitions and another member 0"));
    EXPECT_THAT(explanation.advice, HasSubstr("With roundrobin, each member would have 1."));
    EXPECT_TRUE(explanation.isSevere);
    EXPECT_EQ(explainAssignment(groupAssignedBy("range", 3, {{0, 1}})).advice, "");
}

TEST(AssignmentExplanation, WeighsTraffic) {
    ObservedAssignment observed = groupAssignedBy("cooperative-sticky", 2, {{0, 0}, {1, 1}});
    EXPECT_EQ(explainAssignment(observed).imbalance, "");
    observed.writtenPerHour = {{900'000, 900'000}, {100'000, 100'000}};
    const AssignmentExplanation explanation = explainAssignment(observed);
    EXPECT_THAT(explanation.imbalance, HasSubstr("m0 gets 90 % of the records with 2 of 4 partitions"));
    EXPECT_THAT(explanation.advice, HasSubstr("With range, no member would get more than 50 %"));
}

TEST(AssignmentExplanation, ConcludesNothingFromAnotherResult) {
    const AssignmentExplanation explanation = explainAssignment(groupAssignedBy("range", 2, {{1}, {1}, {1}}));
    EXPECT_THAT(explanation.summary, HasSubstr("is not what Kafka's range assignor gives"));
    EXPECT_EQ(explanation.text(), explanation.summary);
    const ObservedAssignment custom = groupAssignedBy("mine", 2, {{1, kNoOwner, 0}});
    EXPECT_THAT(explainAssignment(custom).text(), HasSubstr("Without a known owner: 1."));
    EXPECT_FALSE(predictAssignment(custom, {.members = 3}));
}

TEST(AssignmentPrediction, ANewMemberTakesAddedPartitions) {
    const ObservedAssignment observed = groupAssignedBy("range", 3, {{0, 0, 1, 1, 2, 2, kNoOwner, kNoOwner}});
    EXPECT_TRUE(explainAssignment(observed).isAsExpected);
    const AssignmentPrediction sticky = predictAssignment(observed, {Assignor::CooperativeSticky, 4}).value();
    EXPECT_EQ(sticky.paused, 0U);
    EXPECT_THAT(sticky.members.back().partitions->at(0).partitions, ::testing::ElementsAre(6, 7));
    EXPECT_EQ(predictAssignment(observed, {.members = 4}).value().paused, 6U);
}

TEST(AssignmentPrediction, IsExactOnlyIfTheNewMembersPlaceIsKnown) {
    const ObservedAssignment observed = groupAssignedBy("range", 3, {{0, 0, 1, 1, 2, 2}});
    const AssignmentPrediction namesake = predictAssignment(observed, {.newMembers = {"m1"}}).value();
    EXPECT_EQ(namesake.precision, AssignmentPrediction::Precision::Counts);
    EXPECT_THAT(namesake.notes.at(0), HasSubstr("how many move: 1 to 5."));
    const AssignmentPrediction first = predictAssignment(observed, {.newMembers = {"a"}}).value();
    EXPECT_EQ(first.precision, AssignmentPrediction::Precision::Exact);
    EXPECT_EQ(first.members.front().id, "a");
    EXPECT_EQ(first.moved, 5U);
}

TEST(AssignmentPrediction, MembersLeaveAndTopicsAreAdded) {
    const AssignmentPrediction prediction =
        predictAssignment(groupAssignedBy("sticky", 3, {{0, 0, 1, 1, 2, 2}}), {.members = 2, .partitions = {{"a", 2}}})
            .value();
    EXPECT_EQ(prediction.moved, 2U);
    EXPECT_EQ(prediction.members.at(1).changeText(), "+2");
}

TEST(AssignmentPrediction, PartitionsWithoutASubscriberDoNotMove) {
    ObservedAssignment observed = groupAssignedBy("range", 2, {{0, 1}, {1, 1}});
    observed.group.members.front().topics = {0};
    EXPECT_EQ(predictAssignment(observed, {.members = 1}).value().movesText(),
              "1 of 4 partitions moves. No subscriber is left for 2 partitions.");
}

TEST(AssignmentPrediction, RefusesTheImpossibleAndTheTooLarge) {
    const ObservedAssignment observed = groupAssignedBy("range", 1, {{0, 0}});
    EXPECT_FALSE(predictAssignment(observed, {.members = 0}));
    EXPECT_FALSE(predictAssignment(observed, {.members = UINT32_MAX}));
    EXPECT_FALSE(predictAssignment(observed, {.partitions = {{"t0", 1}}}));
    EXPECT_FALSE(predictAssignment(observed, {.partitions = {{"t0", UINT32_MAX}}}));
}

}  // namespace
}  // namespace brokerscope
