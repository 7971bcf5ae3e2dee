// Seeded groups whose truth is known, observed with wrong clocks, shifted timestamps and missing permissions.
#include "core/groups/lag/lag_analysis.h"
#include "core/groups/lag/lag_query.h"

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <random>

namespace brokerscope {
namespace {

constexpr std::int64_t kEpochMs = 1'800'000'000'000;  // the other times count from it, by the cluster's clock
constexpr std::int64_t kAskedMs = 2'000'000;
constexpr std::int64_t kFaultMs = 1'000'000;
constexpr std::int64_t kHistorySinceMs = 800'000;
constexpr unsigned kSeeds = 60;  // --gtest_random_seed selects others

enum class Workload : std::uint8_t { KeepingUp, SteadilyBehind, RareCommits, WakingUp, OneStuck, Hung, Slow };

struct Conditions {
    std::int32_t partitions = 0;
    std::int64_t batchMs = 0;
    std::int64_t batchRecords = 0;
    std::int64_t commitMs = 0;
    std::int64_t phaseMs = 0;
    std::int64_t clockAheadMs = 0;
    std::int64_t timestampsAheadMs = 0;
    bool hasHistory = true;
    bool hasClock = true;
    bool hasRecords = true;
    std::int64_t pollMs = 0;
};

Conditions seededConditions(unsigned seed) {
    std::mt19937 random(seed + kSeeds * static_cast<unsigned>(GTEST_FLAG_GET(random_seed)));
    const auto below = [&random](std::int64_t end) { return static_cast<std::int64_t>(random()) % end; };
    const auto oneOf = [&below](const std::vector<std::int64_t>& values) {
        return values[static_cast<std::size_t>(below(std::ssize(values)))];
    };
    const auto shift = [&] { return oneOf({0, 1, -1}) * below(oneOf({20'000, 400'000, 200'000'000})); };
    return {.partitions = static_cast<std::int32_t>(2 + below(5)),
            .batchMs = oneOf({100, 700, 2'000, 5'000, 20'000, 30'000 + below(40'000)}),
            .batchRecords = oneOf({2, 30, 5'000}),
            .commitMs = oneOf({1'000, 3'100, 5'000, 10'000, 30'000}),
            .phaseMs = below(600'000),
            .clockAheadMs = shift(),
            .timestampsAheadMs = shift(),
            .hasHistory = below(2) == 0,
            .hasClock = below(2) == 0,
            .hasRecords = below(2) == 0,
            .pollMs = oneOf({1'000, 5'000, 20'000})};
}

class SimulatedGroup {
public:
    SimulatedGroup(Workload workload, const Conditions& conditions) : m_workload(workload), m_with(conditions) {
        if (workload == Workload::RareCommits) {
            m_with.commitMs = 120'000 + 15 * conditions.commitMs;
        }
        Assignment assigned{{"t", {}, TaskRole::Active, {}, {}}};
        for (std::int32_t partition = 0; partition < m_with.partitions; ++partition) {
            assigned[0].partitions.push_back(partition);
        }
        MemberInterval member;
        member.span = {ours(kAskedMs) - 1, kStillGoing};
        member.assigned = std::make_shared<const Assignment>(assigned);
        m_timeline.group = "g";
        m_timeline.firstMs = member.span.fromMs;
        m_timeline.lastMs = member.span.fromMs;
        m_timeline.lanes.members.push_back({"a-1", "a", {}, {}, MemberIndex::None, {member}});
        StateInterval stable{member.span, "Stable", GroupType::Classic, 1, -1, {}, {}};
        stable.evidence.source = EventSource::Describe;
        m_timeline.lanes.states.push_back(stable);
    }

    // Its member was killed, and another has had its partitions for `sinceMs` when the first reading comes.
    void takeOver(std::int64_t sinceMs, bool isStreams) {
        m_takeoverMs = kAskedMs - sinceMs;
        const LaneSpan before{ours(kHistorySinceMs), ours(m_takeoverMs)};
        const LaneSpan after{before.toMs, kStillGoing};
        MemberLane survivor = m_timeline.lanes.members[0];
        survivor.memberId = survivor.clientId = "b";
        survivor.intervals[0].span = after;
        m_timeline.lanes.members.change(0).intervals[0].span = before;
        m_timeline.lanes.members.push_back(survivor);
        m_timeline.lanes.states.changeBack().span.fromMs = m_timeline.firstMs = before.fromMs;
        for (std::int32_t partition = 0; partition < m_with.partitions; ++partition) {
            PartitionLane lane{"t", {}, TaskRole::Active, partition, std::vector<OwnershipInterval>(2)};
            for (const std::uint32_t owner : {0U, 1U}) {
                lane.intervals[owner].span = owner == 0 ? before : after;
                lane.intervals[owner].owner = MemberIndex{owner};
            }
            m_timeline.lanes.partitions.push_back(lane);
        }
        if (isStreams) {
            m_timeline.type = GroupType::Classic;
            m_timeline.topology =
                std::make_shared<SharedTopology::element_type>(SharedTopology::element_type{{"t", "0"}});
        }
    }

    // The group's verdict at each of 16 readings.
    std::vector<LagState> observe() {
        std::vector<LagState> verdicts;
        std::int64_t commitMs = kHistorySinceMs + m_with.phaseMs % m_with.commitMs;
        for (std::int64_t nowMs = kAskedMs; verdicts.size() < 16; nowMs += m_with.pollMs) {
            for (; commitMs <= nowMs; commitMs += m_with.commitMs) {
                commit(commitMs, nowMs);
            }
            TimedOffsets reading{ours(nowMs), {"g", 0, {}, {}}};
            if (m_with.hasClock && nowMs > kAskedMs) {
                reading.clockAheadMs = m_with.clockAheadMs;
            }
            for (const auto& [partition, offset] : m_committed) {
                reading.offsets.partitions.push_back(read(partition, offset, nowMs));
            }
            m_lag.addReading(reading, m_with.hasHistory ? kEpochMs + kHistorySinceMs : -1);
            verdicts.push_back(m_lag.judge(reading, m_timeline)->worst);
        }
        return verdicts;
    }

private:
    static constexpr std::int64_t kQuietMs = kAskedMs - kFaultMs - 2'000;

    std::int64_t ours(std::int64_t timeMs) const { return kEpochMs + timeMs + m_with.clockAheadMs; }

    std::int64_t logEnd(std::int64_t timeMs) const {
        if (m_workload == Workload::WakingUp && timeMs >= kFaultMs) {
            timeMs = std::max(kFaultMs - 1, timeMs - kQuietMs);
        }
        return std::max<std::int64_t>(0, timeMs) / m_with.batchMs * m_with.batchRecords;
    }

    std::int64_t timestampOf(std::int64_t offset) const {
        const std::int64_t timeMs = (offset / m_with.batchRecords + 1) * m_with.batchMs;
        const bool isAfterQuiet = m_workload == Workload::WakingUp && timeMs >= kFaultMs;
        return kEpochMs + timeMs + (isAfterQuiet ? kQuietMs : 0) + m_with.timestampsAheadMs;
    }

    std::int64_t position(std::int32_t partition, std::int64_t timeMs) const {
        const auto evenly = [this](std::int64_t ms) {
            return std::max<std::int64_t>(0, ms) * m_with.batchRecords / m_with.batchMs;
        };
        if (m_workload == Workload::SteadilyBehind) {
            return evenly(timeMs - 200'000);
        }
        if (m_workload == Workload::Slow && timeMs > kFaultMs) {
            return std::min(logEnd(timeMs), evenly(kFaultMs + (timeMs - kFaultMs) * 2 / 5));
        }
        if (m_workload == Workload::KeepingUp && timeMs < m_takeoverMs + m_with.commitMs) {
            return logEnd(std::min(timeMs, m_takeoverMs - kSessionMs));
        }
        const bool stops = m_workload == Workload::Hung || (m_workload == Workload::OneStuck && partition == 1);
        return logEnd(stops ? std::min(timeMs, kFaultMs) : timeMs - 300);
    }

    void commit(std::int64_t timeMs, std::int64_t seenMs) {
        std::vector<OffsetsCommitted::Position> positions;
        for (std::int32_t partition = 0; partition < m_with.partitions; ++partition) {
            if (const auto offset = position(partition, timeMs);
                std::exchange(m_committed[partition], offset) != offset) {
                positions.push_back({"t", partition, offset});
            }
        }
        if (m_with.hasHistory && !positions.empty()) {
            OffsetsCommitted committed;
            committed.offsets = std::make_shared<const std::vector<OffsetsCommitted::Position>>(positions);
            const GroupEvent event{
                "g", GroupType::Classic, {EventSource::Offsets, 0, {}, {0, timeMs}}, kEpochMs + timeMs, 0, committed};
            m_lag.addEvents({&event, 1}, ours(seenMs));
        }
    }

    PartitionOffsets read(std::int32_t partition, std::int64_t committed, std::int64_t nowMs) const {
        PartitionOffsets offsets;
        offsets.topic = "t";
        offsets.partition = partition;
        offsets.committed = committed;
        offsets.logEnd = logEnd(nowMs);
        offsets.lastStable = offsets.logEnd;
        PartitionLog log{.logStart = 0};
        if (m_with.hasRecords && committed < offsets.logEnd) {
            log.oldest =
                UnreadRecord{committed, timestampOf(committed), -1, {}, committed - committed % m_with.batchRecords};
        }
        if (nowMs == kAskedMs) {
            LagQuery query(ours(nowMs), {});
            query.probeRates("g");
            const auto probes = query.options().probes;
            for (const std::int64_t timeMs : probes->pastTimes.at("g")) {
                const auto found = std::min(offsets.logEnd, logEnd(timeMs - 1 - kEpochMs - m_with.timestampsAheadMs));
                log.pastEnds[timeMs] = found;
                log.newestTimestamp = found < offsets.logEnd ? timestampOf(found) : log.newestTimestamp;
            }
        }
        offsets.log = std::make_shared<const PartitionLog>(log);
        return offsets;
    }

    static constexpr std::int64_t kSessionMs = 45'000;
    std::int64_t m_takeoverMs = INT32_MIN;
    Workload m_workload;
    Conditions m_with;
    TimelineSnapshot m_timeline;
    LagAnalysis m_lag;
    std::map<std::int32_t, std::int64_t> m_committed;
};

std::string describeRun(Workload workload, const Conditions& with, const std::vector<LagState>& verdicts) {
    std::string text =
        fmt::format("workload {}: {} records every {} ms, commits {} ms, polls {} ms, clock {}, timestamps {}, "
                    "history/clock/records {:d}{:d}{:d}: ",
                    static_cast<int>(workload), with.batchRecords, with.batchMs, with.commitMs, with.pollMs,
                    with.clockAheadMs, with.timestampsAheadMs, with.hasHistory, with.hasClock, with.hasRecords);
    for (const LagState verdict : verdicts) {
        text += lagVerdict(verdict).front();
    }
    return text;
}

TEST(LagInvariance, AHealthyGroupNeverGetsAWarning) {
    for (unsigned seed = 0; seed < kSeeds; ++seed) {
        for (const Workload workload :
             {Workload::KeepingUp, Workload::SteadilyBehind, Workload::RareCommits, Workload::WakingUp}) {
            const Conditions conditions = seededConditions(seed);
            const auto verdicts = SimulatedGroup(workload, conditions).observe();
            EXPECT_TRUE(std::ranges::none_of(verdicts, isLagProblem)) << describeRun(workload, conditions, verdicts);
        }
    }
}

TEST(LagInvariance, ANewOwnerIsNotStuckBeforeItsFirstCommitIsDue) {
    for (unsigned seed = 0; seed < kSeeds; ++seed) {
        const Conditions conditions = seededConditions(seed);
        SimulatedGroup group(Workload::KeepingUp, conditions);
        group.takeOver(1 + (conditions.phaseMs % conditions.commitMs), seed % 2 == 0);
        const auto verdicts = group.observe();
        EXPECT_TRUE(std::ranges::none_of(verdicts, isLagUrgent))
            << describeRun(Workload::KeepingUp, conditions, verdicts);
    }
}

TEST(LagInvariance, ANewOwnerThatNeverCommitsIsNeverOk) {
    for (unsigned seed = 0; seed < kSeeds; ++seed) {
        const Conditions conditions = seededConditions(seed);
        SimulatedGroup group(Workload::Hung, conditions);
        group.takeOver(1 + conditions.phaseMs, seed % 2 == 0);
        const auto verdicts = group.observe();
        EXPECT_EQ(std::ranges::count(verdicts, LagState::Ok), 0) << describeRun(Workload::Hung, conditions, verdicts);
    }
}

TEST(LagInvariance, AProblemIsNeverOk) {
    for (unsigned seed = 0; seed < kSeeds; ++seed) {
        for (const Workload workload : {Workload::OneStuck, Workload::Hung, Workload::Slow}) {
            const Conditions conditions = seededConditions(seed);
            const auto verdicts = SimulatedGroup(workload, conditions).observe();
            EXPECT_EQ(std::ranges::count(verdicts, LagState::Ok), 0) << describeRun(workload, conditions, verdicts);
        }
    }
}

// "Unknown" alone would pass the tests above.
TEST(LagInvariance, FifteenSecondsSettleAGroupWithSteadyTrafficAndUsualCommits) {
    for (unsigned seed = 0; seed < kSeeds; ++seed) {
        Conditions conditions = seededConditions(seed);
        conditions.batchMs = std::min<std::int64_t>(conditions.batchMs, 5'000);
        conditions.batchRecords = std::max<std::int64_t>(conditions.batchRecords, 30);
        conditions.commitMs = std::min<std::int64_t>(conditions.commitMs, 5'000);
        conditions.pollMs = 1'000;
        std::map<Workload, LagState> expected{{Workload::KeepingUp, LagState::Ok},
                                              {Workload::OneStuck, LagState::Stuck},
                                              {Workload::Slow, LagState::Growing}};
        if (conditions.hasHistory && conditions.hasClock) {
            expected[Workload::Hung] = LagState::Stuck;
        }
        for (const auto& [workload, verdict] : expected) {
            const auto verdicts = SimulatedGroup(workload, conditions).observe();
            EXPECT_EQ(verdicts.back(), verdict) << describeRun(workload, conditions, verdicts);
        }
    }
}

}  // namespace
}  // namespace brokerscope
