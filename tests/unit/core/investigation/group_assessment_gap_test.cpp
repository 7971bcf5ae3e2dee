#include "core/groups/lag/lag_episodes.h"
#include "core/investigation/event_analysis.h"
#include "core/investigation/group_assessment.h"
#include "core/investigation/lag_histories.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// One group whose lag is read every 5 s.
class GroupInAGap : public ::testing::Test {
protected:
    void SetUp() override {
        GroupListing listing{.group = "g", .row = {}};
        listing.row.state = "Stable";
        m_snapshot.groups = std::make_shared<const std::vector<GroupListing>>(1, listing);
        auto timeline = std::make_shared<TimelineSnapshot>();
        timeline->group = "g";
        m_snapshot.timelines.push_back(timeline);
    }

    // Nothing: the reading fails.
    GroupHealth read(std::optional<LagState> state, int readings = 1, bool isPartial = false) {
        for (int count = 0; count < readings; ++count) {
            m_nowMs += 5'000;
            GroupLag lag{
                .group = "g", .timeMs = m_nowMs, .partitions = {}, .problem = state && !isPartial ? "" : "cut"};
            if (state) {
                lag.partitions =
                    std::make_shared<const std::vector<PartitionLag>>(1, PartitionLag{"t", 0, 1, 9, 9, 8, {}});
                lag.status =
                    std::make_shared<const LagStatus>(LagStatus{.partitions = {{.state = *state}}, .worst = *state});
            }
            lag.episodes = withReading(m_snapshot.latestLag("g").episodes, lag);
            addLag(m_lags, lag);
            m_snapshot.lags = std::make_shared<const std::map<std::string, LagHistory>>(m_lags);
        }
        EventAnalysis().concludeAll(m_snapshot);
        return assessGroups(m_snapshot, m_nowMs).front();
    }

private:
    InvestigationSnapshot m_snapshot;
    std::map<std::string, LagHistory> m_lags;
    std::int64_t m_nowMs = 1'800'000'000'000;
};

TEST_F(GroupInAGap, KeepsItsProblemUntilThereIsANewVerdict) {
    EXPECT_FALSE(read(LagState::Growing, 3).isStale);
    const GroupHealth inGap = read(std::nullopt, 40);
    EXPECT_EQ(inGap.section(), GroupHealth::Section::Now);
    EXPECT_EQ(inGap.verdict, LagState::Growing);
    EXPECT_TRUE(inGap.isStale);
    EXPECT_EQ(inGap.verdictAgeMs, 200'000);
    EXPECT_EQ(read(LagState::Unknown, 3).section(), GroupHealth::Section::Now);
    EXPECT_FALSE(read(LagState::Growing).isStale);
    EXPECT_EQ(read(LagState::Ok).section(), GroupHealth::Section::Earlier);
}

TEST_F(GroupInAGap, LosesItsOldVerdictIfItStaysUndecided) {
    read(LagState::Stuck, 3);
    read(std::nullopt);
    EXPECT_EQ(read(LagState::Unknown, 14).verdict, LagState::Unknown);
}

TEST_F(GroupInAGap, StaysHealthy) {
    read(LagState::Ok);
    read(LagState::Unknown, 1, true);
    const GroupHealth inGap = read(std::nullopt, 20);
    EXPECT_EQ(inGap.section(), GroupHealth::Section::Healthy);
    EXPECT_TRUE(inGap.isStale);
    EXPECT_EQ(read(LagState::Unknown).section(), GroupHealth::Section::NoVerdict);
}

}  // namespace
}  // namespace brokerscope
