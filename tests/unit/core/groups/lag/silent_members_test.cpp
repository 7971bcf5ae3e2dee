#include "core/groups/lag/silent_members.h"

#include "tests/unit/core/groups/sources/committing_group.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;

class SilentMembers : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kDeathMs = 120'000;
    static constexpr std::int32_t kSessionMs = 45'000;

    void killFirstMember() {
        m_group.commit(0, kDeathMs, 0, 1);
        m_group.commit(0, 2 * kDeathMs, 1);
    }

    // In each partition, ten records have waited since kDeathMs, or none.
    std::vector<SilentMember> silentAt(std::int64_t timeMs, bool hasRecords = true) {
        const SharedTimeline timeline = m_group.until(timeMs);
        TimedOffsets reading{.timeMs = timeline->lastMs, .offsets = {}};
        LagStatus verdicts;
        for (const MemberLane& member : timeline->lanes.members) {
            reading.offsets.partitions.emplace_back().logEnd = hasRecords ? 10 : 0;
            verdicts.partitions.push_back({.state = m_verdict,
                                           .ownerId = member.memberId,
                                           .hasUnread = hasRecords,
                                           .unreadOffset = 0,
                                           .stalledMs = timeMs - kDeathMs});
        }
        MemberStatus status = stories::has("c-0-id", 1, {0});
        status.sessionTimeoutMs = kSessionMs;
        status.rebalanceTimeoutMs = kSessionMs;
        MemberTimeouts timeouts;
        timeouts.take(stories::GroupStory(GroupType::Classic).member(status).events().front());
        return silentMembers(*timeline, reading, verdicts, 0, timeouts);
    }

    CommittingGroup m_group{GetParam()};
    LagState m_verdict = LagState::Unknown;
};

TEST_P(SilentMembers, AKilledMemberIsNamedLongBeforeItsSessionExpires) {
    killFirstMember();
    EXPECT_THAT(silentAt(kDeathMs + m_group.intervalMs()), ::testing::IsEmpty());
    const auto silent = silentAt(kDeathMs + 8'000 + (2 * m_group.intervalMs()));
    ASSERT_EQ(silent.size(), 1U);
    EXPECT_EQ(silent[0].name, "c-0");
    EXPECT_EQ(silent[0].unread, 10);
    EXPECT_EQ(silent[0].expiresMs, silent[0].commitMs + kSessionMs);
}

TEST_P(SilentMembers, ANewCoordinatorPostponesTheRemoval) {
    killFirstMember();
    m_group.mark(kDeathMs + 10'000, LaneMark::Kind::CoordinatorMoved);
    EXPECT_EQ(silentAt(kDeathMs + 30'000).at(0).expiresMs, CommittingGroup::kStartMs + kDeathMs + 10'000 + kSessionMs);
}

TEST_P(SilentMembers, OnlyOneThatOutlivesItsSessionIsStuck) {
    killFirstMember();
    m_verdict = LagState::Stuck;
    EXPECT_FALSE(silentAt(kDeathMs + 30'000).at(0).isStuck);
    EXPECT_TRUE(silentAt(kDeathMs + 60'000).at(0).isStuck);
}

TEST_P(SilentMembers, AHealthyGroupHasNoneAtAnyTime) {
    m_group.commit(0, 2 * kDeathMs);
    for (std::int64_t timeMs = 0; timeMs < 2 * kDeathMs; timeMs += 3'100) {
        EXPECT_THAT(silentAt(timeMs), ::testing::IsEmpty()) << timeMs;
    }
}

TEST_P(SilentMembers, AQuietTopicHasNone) {
    killFirstMember();
    EXPECT_THAT(silentAt(kDeathMs + 30'000, false), ::testing::IsEmpty());
}

TEST_P(SilentMembers, AMemberThatCommitsInBurstsIsNotNamed) {
    m_group.commit(0, 2 * kDeathMs, 1);
    for (const std::int64_t burstMs : {0, 35'000, 70'000, 105'000}) {
        for (const std::int64_t offsetMs : {0, 1'000, 2'000, 3'000}) {
            m_group.mark(burstMs + offsetMs + m_group.between(0, 500), LaneMark::Kind::Committed, MemberIndex{0});
        }
    }
    EXPECT_THAT(silentAt(2 * kDeathMs), ::testing::IsEmpty());
}

TEST_P(SilentMembers, NobodyIsNamedWhileCommitsAreNotFollowed) {
    killFirstMember();
    m_group.draft().lanes.blind.push_back(
        {.span = {.fromMs = CommittingGroup::kStartMs + kDeathMs}, .source = EventSource::Offsets, .why = "refused"});
    EXPECT_THAT(silentAt(kDeathMs + 30'000), ::testing::IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(Seeds, SilentMembers, ::testing::Range(1U, 21U));

}  // namespace
}  // namespace brokerscope
