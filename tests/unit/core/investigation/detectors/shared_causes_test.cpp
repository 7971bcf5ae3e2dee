#include "core/groups/lag/lag_episodes.h"
#include "core/groups/timeline/rebalance_runs.h"
#include "core/investigation/detectors/group_findings.h"
#include "tests/unit/core/groups/group_story.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <random>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// A consumer group on "orders" whose members come and go. A member's client id is its name.
class Fleet {
public:
    Fleet(int members, int partitions, unsigned seed = 0) : m_random(seed), m_seed(seed), m_owners(partitions) {
        for (int number = 0; number < members; ++number) {
            join(fmt::format("pod-{:02}", number));
        }
        wait(600'000);
    }

    void wait(std::int64_t ms) { m_nowMs += ms; }
    std::int64_t nowMs() const { return m_nowMs; }
    std::string ownerOf(int partition) const { return m_owners.at(static_cast<std::size_t>(partition)); }
    std::string anyMember() { return std::next(m_ids.begin(), static_cast<int>(m_random() % m_ids.size()))->first; }

    void join(const std::string& name) {
        m_ids[name] = fmt::format("{}.{}", name, m_epoch);
        m_story.at(m_nowMs += 100);
        assign();
    }

    void depart(const std::string& name, GroupReason reason = GroupReason::Left) {
        m_story.at(m_nowMs += 100).gone(m_ids.at(name), reason);
        m_ids.erase(name);
        assign();
    }

    void restart(const std::string& name, const std::string& successor) {
        depart(name);
        wait(3'000);
        join(successor);
        wait(4'000);
    }

    SharedTimeline timeline() {
        m_story.at(m_nowMs).group(m_ids.empty() ? "Empty" : "Stable", m_epoch, m_epoch);
        return stories::timelineOf(m_story.events()).snapshot();
    }

    // Each partition gets one record a second. Those of `troubled` members have that verdict and rate.
    GroupLag lag(const std::set<std::string>& troubled, LagState state, std::int64_t readPerHour) const {
        auto rows = std::make_shared<std::vector<PartitionLag>>();
        auto status = std::make_shared<LagStatus>();
        for (const std::string& owner : m_owners) {
            const bool isTroubled = troubled.contains(owner);
            const std::int64_t unread = isTroubled ? 500 : 0;
            rows->push_back({"orders", static_cast<std::int32_t>(rows->size()), 80, 80 + unread, -1, unread, {}});
            status->partitions.push_back({.state = isTroubled ? state : LagState::Ok,
                                          .owner = owner,
                                          .ownerId = m_ids.at(owner),
                                          .hasUnread = isTroubled,
                                          .unreadOffset = 80,
                                          .stalledMs = 100'000,
                                          .writtenPerHour = 3'600,
                                          .readPerHour = isTroubled ? readPerHour : 3'600});
        }
        GroupLag lag{.group = "g", .timeMs = m_nowMs, .partitions = rows, .problem = {}, .status = status};
        lag.episodes = withReading(nullptr, lag);
        return lag;
    }

private:
    // By ranges, or with a seed at random.
    void assign() {
        std::vector<std::string> names;
        std::ranges::transform(m_ids, std::back_inserter(names), [](const auto& entry) { return entry.first; });
        for (std::size_t at = 0; at < m_owners.size() && !names.empty(); ++at) {
            m_owners[at] = names[at * names.size() / m_owners.size()];
        }
        if (m_seed != 0) {
            std::ranges::shuffle(m_owners, m_random);
        }
        ++m_epoch;
        m_story.group(names.empty() ? "Empty" : "Stable", m_epoch, m_epoch);
        for (const std::string& name : names) {
            std::vector<std::int32_t> owned;
            for (std::size_t at = 0; at < m_owners.size(); ++at) {
                if (m_owners[at] == name) {
                    owned.push_back(static_cast<std::int32_t>(at));
                }
            }
            MemberStatus status = stories::has(m_ids.at(name), m_epoch, owned);
            status.clientId = name;
            status.host = name == "pod-00" || name == "pod-01" ? "/10.0.0.1" : "/10.0.0.2";
            m_story.member(status);
        }
    }

    std::mt19937 m_random;
    unsigned m_seed;
    stories::GroupStory m_story{GroupType::Consumer};
    std::map<std::string, std::string> m_ids;  // by name
    std::vector<std::string> m_owners;         // by partition
    std::int64_t m_nowMs = 1'800'000'000'000;
    std::int32_t m_epoch = 0;
};

// "CODE/cause" of the warnings that are no effects.
std::vector<std::string> causesAmong(const std::vector<Finding>& findings) {
    std::vector<std::string> causes;
    for (const Finding& finding : findings) {
        if (finding.severity != Severity::Note && finding.effectOf.empty()) {
            causes.push_back(finding.code + '/' + finding.cause);
        }
    }
    return causes;
}

bool blamesPartition(const std::vector<Finding>& findings) {
    return std::ranges::any_of(findings, [](const Finding& one) { return one.cause == "partition"; });
}

class SharedPartition : public ::testing::TestWithParam<unsigned> {
protected:
    Fleet m_fleet{4 + static_cast<int>(GetParam()), 120, GetParam()};
};

TEST_P(SharedPartition, ItIsNamedAlthoughEachStartHasANewName) {
    for (int crash = 0; crash < 14; ++crash) {
        m_fleet.join(fmt::format("new-{:02}", crash));
        m_fleet.wait(2'000);
        m_fleet.depart(m_fleet.ownerOf(7));
        m_fleet.wait(3'000);
    }
    const SharedTimeline timeline = m_fleet.timeline();
    const std::vector<Finding> findings = groupFindings(*timeline);
    ASSERT_THAT(causesAmong(findings), ElementsAre("RESTART_LOOP/partition"));
    EXPECT_EQ(findings.front().message, "14 members died within seconds of getting orders-7");
    EXPECT_EQ(rebalanceRuns(*timeline)->list.back().kind, EventKind::CrashLoop);
}

TEST_P(SharedPartition, MembersThatDieAtRandomShareNone) {
    for (int crash = 0; crash < 40; ++crash) {
        const std::string name = m_fleet.anyMember();
        m_fleet.restart(name, name);
    }
    EXPECT_FALSE(blamesPartition(groupFindings(*m_fleet.timeline())));
}

INSTANTIATE_TEST_SUITE_P(Seeds, SharedPartition, ::testing::Range(1U, 9U));

TEST(SharedCause, ARolloutInTheOrderOfTheAssignorIsNoLoop) {
    Fleet fleet(8, 8);
    for (int number = 0; number < 8; ++number) {
        fleet.restart(fleet.ownerOf(0), fmt::format("pod-next-{:02}", number));
    }
    const SharedTimeline timeline = fleet.timeline();
    EXPECT_THAT(causesAmong(groupFindings(*timeline)), IsEmpty());
    EXPECT_EQ(rebalanceRuns(*timeline)->list.back().kind, EventKind::Deployment);
}

// Every member of a group of three is replaced that many times, one every 40 s.
std::ptrdiff_t deploymentsIn(int rounds, std::int64_t pauseMs) {
    Fleet fleet(3, 12);
    for (int number = 0; number < 3 * rounds; ++number) {
        fleet.depart(fmt::format("pod-{:02}", number));
        fleet.wait(20'000);
        fleet.join(fmt::format("pod-{:02}", number + 3));
        fleet.wait(20'000 + (number % 3 == 2 ? pauseMs : 0));
    }
    const auto runs = rebalanceRuns(*fleet.timeline());
    return std::ranges::count(runs->list, EventKind::Deployment, &RebalanceRun::kind);
}

TEST(SharedCause, SteadyChurnIsNoDeployment) {
    EXPECT_EQ(deploymentsIn(5, 0), 0);
    EXPECT_EQ(deploymentsIn(3, 0), 3) << "a deployment, its fix and a rollback";
    EXPECT_EQ(deploymentsIn(5, 40'000), 5);
}

TEST(SharedCause, OneClientThatAlwaysGetsTheSamePartitionIsItselfTheCause) {
    Fleet fleet(6, 6);
    for (int crash = 0; crash < 12; ++crash) {
        fleet.restart("pod-03", "pod-03");
    }
    const std::vector<Finding> findings = groupFindings(*fleet.timeline());
    ASSERT_THAT(causesAmong(findings), ElementsAre("RESTART_LOOP/"));
    EXPECT_EQ(findings.front().subject.clientId, "pod-03");
}

TEST(SharedCause, MembersThatKeepLeavingAreAWarningEvenIfNoneSurvives) {
    Fleet fleet(3, 12);
    for (int crash = 0; crash < 21; ++crash) {
        const std::string name = fmt::format("pod-{:02}", crash % 3);
        fleet.restart(name, name);
    }
    EXPECT_THAT(causesAmong(groupFindings(*fleet.timeline())), ElementsAre("RESTART_LOOP/several"));
}

TEST(SharedCause, AJobThatEndsByLeavingIsNoCrashLoop) {
    Fleet fleet(1, 12);
    for (int run = 0; run < 10; ++run) {
        fleet.restart("pod-00", "pod-00");
    }
    const SharedTimeline timeline = fleet.timeline();
    EXPECT_THAT(causesAmong(groupFindings(*timeline)), IsEmpty());
    EXPECT_EQ(rebalanceRuns(*timeline)->list.back().kind, EventKind::Restart);
    EXPECT_EQ(rebalanceRuns(*timeline)->list.back().departures.size(), 10U);
}

TEST(SharedCause, TimeoutsOfAllMembersOnAHostNameIt) {
    const auto findingsAfter = [](const char* one, const char* other) {
        Fleet fleet(6, 12);
        fleet.depart(one, GroupReason::SessionTimeout);
        fleet.depart(other, GroupReason::SessionTimeout);
        fleet.wait(60'000);
        return groupFindings(*fleet.timeline());
    };
    const std::vector<Finding> findings = findingsAfter("pod-00", "pod-01");
    ASSERT_THAT(causesAmong(findings), ElementsAre("SESSION_TIMEOUT/host"));
    EXPECT_THAT(findings.front().message, HasSubstr("ran on host 10.0.0.1; the 4 members on other hosts stayed"));
    EXPECT_THAT(causesAmong(findingsAfter("pod-02", "pod-03")), ElementsAre("SESSION_TIMEOUT/brokerSession"));
}

TEST(SharedCause, GrowthIsBlamedOnAMemberOnlyIfItIsSlowerThanItsPeers) {
    Fleet fleet(4, 24);
    const SharedTimeline timeline = fleet.timeline();
    const auto findingsOf = [&](const std::set<std::string>& members, std::int64_t readPerHour) {
        return groupFindings(*timeline, fleet.lag(members, LagState::Growing, readPerHour));
    };
    const std::vector<Finding> findings = findingsOf({"pod-02"}, 1'200);
    ASSERT_THAT(causesAmong(findings), ElementsAre("LAG_GROWING/member"));
    EXPECT_EQ(findings.front().message,
              "pod-02 reads 2 records a second; its 3 peers read 6. The lag is 3000 in 6 partitions");
    EXPECT_THAT(causesAmong(findingsOf({"pod-00", "pod-01"}, 1'200)), ElementsAre("LAG_GROWING/host"));
    EXPECT_THAT(causesAmong(findingsOf({"pod-02"}, 3'000)), ElementsAre("LAG_GROWING/cluster"));
    EXPECT_THAT(causesAmong(findingsOf({"pod-00", "pod-03"}, 1'200)), ElementsAre("LAG_GROWING/cluster"));
    EXPECT_THAT(causesAmong(findingsOf({"pod-00", "pod-01", "pod-02", "pod-03"}, 1'200)),
                ElementsAre("LAG_GROWING/cluster"));
}

TEST(SharedCause, MembersThatAreStuckOnOneHostNameIt) {
    Fleet fleet(4, 24);
    const SharedTimeline timeline = fleet.timeline();
    EXPECT_THAT(causesAmong(groupFindings(*timeline, fleet.lag({"pod-00", "pod-01"}, LagState::Stuck, 0))),
                ElementsAre("CONSUMER_STUCK/host"));
}

}  // namespace
}  // namespace brokerscope
