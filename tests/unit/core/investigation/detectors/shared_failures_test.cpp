#include "core/investigation/detectors/finding_analysis.h"
#include "tests/unit/core/groups/sources/committing_group.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

// Groups that commit steadily, each to its own partition of __consumer_offsets.
class SharedFailures : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kFaultMs = 300'000;
    static constexpr std::int64_t kEndMs = 600'000;
    static constexpr std::int64_t kCommitMs = 2'000;

    static std::string name(std::size_t group) { return "g" + std::to_string(group); }

    void SetUp() override {
        for (std::int64_t count = m_dice.between(10, 40); count > 0; --count) {
            CommittingGroup& group = m_groups.emplace_back(static_cast<unsigned>(m_dice.between(0, 1'000'000)));
            group.draft().group = name(m_groups.size() - 1);
            for (std::size_t member = 0; member < group.size(); ++member) {
                MemberLane& lane = group.draft().lanes.members.change(member);
                lane.clientId = group.draft().group + '-' + lane.clientId;
                lane.host = "/10.0." + std::to_string(m_groups.size()) + '.' + std::to_string(member);
            }
        }
    }

    void kill(std::size_t group, std::int64_t timeMs, std::int64_t sessionMs, const std::string& host = {}) {
        m_groups[group].timeOut(0, timeMs, timeMs + sessionMs);
        if (!host.empty()) {
            m_groups[group].draft().lanes.members.change(0).host = host;
        }
    }

    // Three partitions pause and get a new leader. A poll's response comes every two seconds if `isPolled`.
    void moveCoordinators(bool hasMovedBefore, bool isPolled) {
        const std::int64_t pauseMs = m_dice.between(12'000, 40'000);
        std::vector<GroupEvent> events;
        for (std::int64_t timeMs = kCommitMs; timeMs < kEndMs; timeMs += kCommitMs) {
            for (std::int32_t partition = 0; partition < 3; ++partition) {
                GroupEvent event{.group = name(static_cast<std::size_t>(partition)),
                                 .evidence = {.source = EventSource::Describe, .record = {}},
                                 .timeMs = CommittingGroup::kStartMs + timeMs,
                                 .said = Unchanged()};
                if (timeMs <= kFaultMs || timeMs > kFaultMs + pauseMs) {
                    event.evidence = {.source = EventSource::Offsets, .record = {partition, timeMs}};
                    event.said = OffsetsCommitted();
                    event.leaderEpoch = (hasMovedBefore && timeMs > kFaultMs / 2 ? 1 : 0) + (timeMs > kFaultMs ? 1 : 0);
                } else if (!isPolled) {
                    continue;
                }
                events.push_back(std::move(event));
            }
        }
        m_analysis.observeEvents(events);
    }

    std::vector<Finding> warnings() {
        for (CommittingGroup& group : m_groups) {
            m_analysis.setTimeline(group.until(kEndMs));
        }
        std::vector<Finding> found = m_analysis.findings();
        std::erase_if(found, [](const Finding& one) { return one.severity == Severity::Note; });
        return found;
    }

    static auto is(const std::string& code, const std::string& part) {
        return ::testing::AllOf(::testing::Field(&Finding::code, code),
                                ::testing::Field(&Finding::message, HasSubstr(part)));
    }

    CommittingGroup m_dice{GetParam()};
    std::deque<CommittingGroup> m_groups;
    FindingAnalysis m_analysis{SchemaRegistry::embedded(), {}, {}};
};

TEST_P(SharedFailures, AFewGroupsOnOneHostAreOneFindingThatNamesIt) {
    for (std::size_t group = 0; group < 3; ++group) {
        kill(group, kFaultMs + m_dice.between(0, 3'000), 45'000, "/10.9.9.9");
    }
    EXPECT_THAT(warnings(), ElementsAre(is("CLUSTER_DISRUPTED", "They share the host 10.9.9.9")));
}

TEST_P(SharedFailures, AFewGroupsThatShareNothingMayBeACoincidence) {
    for (std::size_t group = 0; group < 3; ++group) {
        kill(group, kFaultMs + m_dice.between(0, 3'000), 45'000);
    }
    EXPECT_THAT(warnings(), ::testing::Each(is("SESSION_TIMEOUT", "timed out")));
    EXPECT_EQ(warnings().size(), 3U);
}

TEST_P(SharedFailures, MembersWithDifferentSessionsFailTogetherFromTheFirstRemovalOn) {
    for (std::size_t group = 0; group < m_groups.size(); ++group) {
        kill(group, kFaultMs + m_dice.between(0, 5'000), 10'000 + (static_cast<std::int64_t>(group % 4) * 15'000));
    }
    const std::vector<Finding> found = warnings();
    ASSERT_THAT(found, ElementsAre(is("CLUSTER_DISRUPTED", "began to fail together")));
    EXPECT_THAT(found[0].message, Not(HasSubstr("They share")));
    EXPECT_LE(found[0].firstMs, CommittingGroup::kStartMs + kFaultMs + 15'000);
}

TEST_P(SharedFailures, TheFirstMoveAfterASilenceIsABrokersFault) {
    moveCoordinators(false, false);
    EXPECT_THAT(warnings(), ElementsAre(is("BROKER_UNRESPONSIVE", "wrote nothing for")));
}

TEST_P(SharedFailures, AMoveThatMayBeAnElectionBlamesNoBroker) {
    moveCoordinators(true, false);
    EXPECT_THAT(warnings(), ElementsAre(is("CLUSTER_DISRUPTED", "Coordinators moved, and commits paused for")));
}

TEST_P(SharedFailures, ACoordinatorThatRespondedWasNotAway) {
    moveCoordinators(false, true);
    EXPECT_THAT(warnings(), ElementsAre(is("CLUSTER_DISRUPTED", "Coordinators moved")));
}

INSTANTIATE_TEST_SUITE_P(Seeds, SharedFailures, ::testing::Range(1U, 13U));

}  // namespace
}  // namespace brokerscope
