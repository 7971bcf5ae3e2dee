#include "core/groups/timeline/late_member.h"

#include "tests/unit/core/groups/sources/committing_group.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;

constexpr std::int64_t kWaitFromMs = 100'000;
constexpr std::int64_t kWaitToMs = 160'000;

// All commit until the wait. Those from `firstWaiting` on also commit as it begins.
CommittingGroup groupThatWaits(unsigned seed, std::size_t firstWaiting) {
    CommittingGroup group(seed);
    group.commit(0, kWaitFromMs - 10'000);
    for (std::size_t member = firstWaiting; member < group.size(); ++member) {
        group.mark(kWaitFromMs + group.between(0, 3'000), LaneMark::Kind::Committed, static_cast<MemberIndex>(member));
    }
    return group;
}

MemberIndex lateMemberOf(CommittingGroup& group, bool isOver) {
    LaneSpan wait{.fromMs = CommittingGroup::kStartMs + kWaitFromMs};
    if (isOver) {
        wait.toMs = CommittingGroup::kStartMs + kWaitToMs;
    }
    return lateMember(*group.until(kWaitToMs), wait).value_or(LateMember()).member;
}

TEST(LateMember, IsTheOnlyOwnerThatHasNotCommitted) {
    for (unsigned seed = 0; seed < 20; ++seed) {
        CommittingGroup group = groupThatWaits(seed, 1);
        EXPECT_EQ(lateMemberOf(group, false), MemberIndex{0}) << seed;
    }
}

TEST(LateMember, OfTwoSilentOnesIsKnownOnlyOnceOneHasCommittedLate) {
    for (unsigned seed = 0; seed < 20; ++seed) {
        CommittingGroup group = groupThatWaits(seed, 2);
        EXPECT_EQ(lateMemberOf(group, false), MemberIndex::None) << seed;
        group.mark(kWaitToMs - 100, LaneMark::Kind::Committed, MemberIndex{1});
        EXPECT_EQ(lateMemberOf(group, true), group.size() > 2 ? MemberIndex{1} : MemberIndex::None) << seed;
    }
}

TEST(LateMember, IsUnknownIfAllHaveCommitted) {
    CommittingGroup group = groupThatWaits(1, 0);
    EXPECT_EQ(lateMemberOf(group, true), MemberIndex::None);
}

}  // namespace
}  // namespace brokerscope
