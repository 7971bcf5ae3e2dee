#include "core/groups/group_rows.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

GroupEvent rowEvent(const std::string& group, GroupSaying said, GroupType type = GroupType::Consumer,
                    EventSource source = EventSource::Describe) {
    GroupEvent event;
    event.group = group;
    event.type = type;
    event.evidence.source = source;
    event.said = std::move(said);
    return event;
}

GroupStatus stateOf(const std::string& state) {
    GroupStatus status;
    status.state = state;
    return status;
}

MemberRoster rosterOf(std::vector<std::string> members) {
    return {std::make_shared<const std::vector<std::string>>(std::move(members))};
}

TEST(GroupRows, KeepWhatWasToldLast) {
    GroupRows rows;
    EXPECT_TRUE(rows.take(std::vector{rowEvent("g", stateOf("Assigning")), rowEvent("g", rosterOf({"a", "b"})),
                                      rowEvent("g", CoordinatorSeen{2, 0}, GroupType::Unknown)}));
    const GroupRow& row = rows.rows().at("g");
    EXPECT_EQ(row.type, GroupType::Consumer);
    EXPECT_EQ(row.state, "Assigning");
    EXPECT_EQ(row.members, 2);
    EXPECT_EQ(row.coordinator, 2);
    EXPECT_FALSE(rows.take(std::vector{rowEvent("g", Unchanged{}), rowEvent("g", CoordinatorSeen{-1, 15})}));
    EXPECT_EQ(rows.rows().at("g").coordinator, 2);
    EXPECT_TRUE(rows.take(std::vector{rowEvent("g", stateOf("Empty"))}));
    EXPECT_EQ(rows.rows().at("g").members, 0);
}

TEST(GroupRows, FollowTheLeavesOfACapture) {
    GroupRows rows;
    const auto take = [&](GroupSaying said) {
        rows.take(std::vector{rowEvent("g", std::move(said), GroupType::Classic, EventSource::Exchange)});
        return std::pair(rows.rows().at("g").state, rows.rows().at("g").members);
    };
    take(rosterOf({"a", "b"}));
    take(stateOf("Stable"));
    take(MemberGone{"a", GroupReason::Left, {}, {}});
    EXPECT_EQ(take(MemberGone{"a", GroupReason::Fenced, {}, {}}), std::pair(std::string("Stable"), 1));
    EXPECT_EQ(take(MemberGone{"b", GroupReason::Left, {}, {}}), std::pair(std::string("Empty"), 0));
}

TEST(GroupRows, TheGroupsThatWereDeletedLastStay) {
    GroupRows rows(1);
    rows.take(std::vector{rowEvent("g", stateOf("Empty")), rowEvent("h", stateOf("Stable"))});
    EXPECT_TRUE(rows.take(std::vector{rowEvent("g", GroupGone{"no such group"})}));
    EXPECT_EQ(rows.rows().at("g").state, "deleted");
    EXPECT_FALSE(rows.take(std::vector{rowEvent("g", GroupGone{}), rowEvent("never there", GroupGone{})}));
    rows.take(std::vector{rowEvent("g", stateOf("Stable")), rowEvent("h", GroupGone{})});
    EXPECT_EQ(rows.rows().at("g").state, "Stable") << "made anew";
    rows.take(std::vector{rowEvent("g", GroupGone{})});
    EXPECT_FALSE(rows.rows().contains("h"));
}

TEST(GroupRows, SayWhyDescribeTellsNothingUntilItTellsAgain) {
    GroupRows rows;
    rows.take(std::vector{rowEvent("g", stateOf("Stable")), rowEvent("g", SourceBlind{"not authorized", false})});
    EXPECT_EQ(rows.rows().at("g").problem, "not authorized");
    // That records cannot be read is no fault of the list.
    rows.take(std::vector{rowEvent("g", SourceBlind{"no topic", false}, GroupType::Unknown, EventSource::Offsets)});
    EXPECT_EQ(rows.rows().at("g").problem, "not authorized");
    EXPECT_TRUE(rows.take(std::vector{rowEvent("g", Unchanged{})}));
    EXPECT_EQ(rows.rows().at("g").problem, "");
}

TEST(GroupRows, ACommitMakesAGroupAnew) {
    GroupRows rows;
    rows.take(std::vector{rowEvent("g", stateOf("Empty")), rowEvent("g", GroupGone{}), rowEvent("g", Unchanged{})});
    EXPECT_EQ(rows.rows().at("g").state, "deleted");
    std::vector commit{rowEvent("g", OffsetsCommitted{})};
    EXPECT_FALSE(rows.take(commit)) << "of before, and read late";
    commit[0].timeMs = 1;
    EXPECT_TRUE(rows.take(commit));
    EXPECT_EQ(rows.rows().at("g").state, "");
}

TEST(GroupRows, RecordsThatKnowOfNoMemberDoNotEmptyAGroupOfSeveral) {
    GroupRows rows;
    GroupStatus empty = stateOf("Empty");
    empty.isOfRecordedMembers = true;
    rows.take(std::vector{rowEvent("g", stateOf("Stable")), rowEvent("g", rosterOf({"a", "b"})), rowEvent("g", empty)});
    EXPECT_EQ(rows.rows().at("g").state, "Stable");
    EXPECT_EQ(rows.rows().at("g").members, 2);
}

}  // namespace
}  // namespace brokerscope
