#include "core/groups/lag/recorded_offsets.h"
#include "core/investigation/detectors/finding_analysis.h"
#include "tests/unit/core/groups/sources/committing_group.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

// Broker 3 holds a replica of the group's partitions, and is missing from Metadata for a while.
class BrokerRestart : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kStopMs = 200'000;
    static constexpr std::int64_t kEndMs = 500'000;
    static constexpr std::int64_t kSessionMs = 45'000;
    static constexpr std::int64_t kPollMs = 5'000;

    // `code` must have been found.
    Finding found(std::string_view code, std::int64_t nowMs = kEndMs) {
        FindingAnalysis analysis(SchemaRegistry::embedded(), {}, {});
        for (std::int64_t timeMs = 0; timeMs < nowMs; timeMs += kPollMs) {
            TimedOffsets reading{.timeMs = CommittingGroup::kStartMs + timeMs, .offsets = {}};
            reading.offsets.group = "g";
            if (timeMs >= kStopMs && timeMs < m_backMs) {
                reading.offsets.offlineBrokers = {3};
            }
            analysis.observeBrokers(reading);
        }
        analysis.setTimeline(m_group.until(nowMs));
        const std::vector<Finding> findings = analysis.findings();
        return findings.at(
            static_cast<std::size_t>(std::ranges::find(findings, code, &Finding::code) - findings.begin()));
    }

    CommittingGroup m_group{GetParam()};
    std::int64_t m_backMs = kStopMs + m_group.between(50'000, 90'000);
};

TEST_P(BrokerRestart, ItIsAWarningWhileItLastsAndANoteAfterwards) {
    m_group.commit(0, kEndMs);
    const Finding during = found("BROKER_UNRESPONSIVE", kStopMs + 30'000);
    EXPECT_EQ(during.severity, Severity::Warning);
    EXPECT_THAT(during.affectedGroups, IsEmpty());
    const Finding after = found("BROKER_UNRESPONSIVE");
    EXPECT_EQ(after.severity, Severity::Note);
    EXPECT_EQ(after.subject.broker, 3);
    EXPECT_THAT(after.affectedGroups, IsEmpty());
}

TEST_P(BrokerRestart, ItDoesNotExplainAMemberThatDiedWhileTheOthersCommitted) {
    const std::int64_t deathMs = kStopMs + m_group.between(-40'000, 40'000);
    m_group.commit(0, deathMs, 0, 1);
    m_group.commit(0, kEndMs, 1);
    m_group.timeOut(0, deathMs, deathMs + kSessionMs);
    const Finding timeout = found("SESSION_TIMEOUT");
    EXPECT_EQ(timeout.severity, Severity::Warning);
    EXPECT_EQ(timeout.effectOf, "");
    EXPECT_EQ(found("BROKER_UNRESPONSIVE").severity, Severity::Note);
}

TEST_P(BrokerRestart, ItExplainsATimeoutThatBeganWhileTheWholeGroupStopped) {
    m_group.commit(0, kStopMs);
    m_group.commit(m_backMs, kEndMs, 1);
    m_group.timeOut(0, kStopMs, kStopMs + kSessionMs);
    const Finding outage = found("BROKER_UNRESPONSIVE");
    EXPECT_EQ(outage.severity, Severity::Warning);
    EXPECT_THAT(outage.affectedGroups, ElementsAre("g"));
    EXPECT_EQ(found("SESSION_TIMEOUT").effectOf, "BROKER_UNRESPONSIVE");
}

TEST_P(BrokerRestart, ItLastsForAGroupUntilThatCommitsAgain) {
    const std::int64_t silentSinceMs = m_backMs + m_group.between(10'000, 15'000);
    m_group.commit(0, kStopMs);
    m_group.mark(silentSinceMs - 400, LaneMark::Kind::Committed, MemberIndex{1});  // these two were queued
    m_group.mark(silentSinceMs, LaneMark::Kind::Committed, MemberIndex{0});
    m_group.commit(silentSinceMs + kSessionMs, kEndMs, 1);
    m_group.timeOut(0, silentSinceMs, silentSinceMs + kSessionMs);
    EXPECT_EQ(found("SESSION_TIMEOUT").effectOf, "BROKER_UNRESPONSIVE");
}

TEST_P(BrokerRestart, ItDoesNotExplainAMemberThatDiedEarlierThoughTheGroupThenStopped) {
    const std::int64_t deathMs = kStopMs - m_group.between(25'000, 40'000);
    m_group.commit(0, deathMs, 0, 1);
    m_group.commit(0, kStopMs, 1);
    m_group.commit(m_backMs, kEndMs, 1);
    m_group.timeOut(0, deathMs, deathMs + kSessionMs);
    EXPECT_EQ(found("SESSION_TIMEOUT").effectOf, "");
}

INSTANTIATE_TEST_SUITE_P(Seeds, BrokerRestart, ::testing::Range(1U, 21U));

}  // namespace
}  // namespace brokerscope
