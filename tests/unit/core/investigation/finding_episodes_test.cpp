#include "core/base/files/input_path.h"
#include "core/base/strings/utc_time.h"
#include "core/investigation/detectors/partition_progress.h"
#include "core/investigation/investigate_files.h"
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

constexpr std::int64_t kEpisodeStartMs = 1'772'416'800'000;
constexpr std::int64_t kEpisodeDayMs = 86'400'000;

// The logs of a coordinator, a controller and a client, with random timing and sizes.
class GeneratedLogs {
public:
    using Scenario = void (GeneratedLogs::*)();

    GeneratedLogs& play(Scenario scenario, unsigned seed, std::int64_t startMs) {
        m_random.seed(seed);
        m_nowMs = startMs;
        (this->*scenario)();
        return *this;
    }

    std::vector<Finding> findings() const {
        const auto source = [](const std::string& text) {
            return std::make_shared<MemoryByteSource>(ByteBuffer(text.begin(), text.end()));
        };
        const NamedInput broker("broker.log", source(m_broker));
        const NamedInput client("client.log", source(m_client));
        std::vector<Finding> all =
            investigateFiles(SchemaRegistry::embedded(), {broker.path(), client.path()}).findings;
        std::erase_if(all, [](const Finding& one) { return one.code == "NOT_OBSERVED"; });
        return all;
    }

    void job() {
        for (int runs = between(6, 20); runs > 0; --runs) {
            const std::string member = join("job");
            wait(2, 90);
            leave(member);
            wait(1, 200);
        }
    }

    void deployments() {
        std::vector<std::string> members(static_cast<std::size_t>(between(2, 12)));
        std::ranges::generate(members, [this] { return join("app"); });
        for (int rounds = between(1, 8); rounds > 0; --rounds) {
            wait(20, 300);
            for (std::string& member : members) {
                leave(member);
                wait(1, 8);
                member = join("app");
            }
        }
        std::ranges::for_each(members, [this](const std::string& member) { leave(member); });
    }

    void restart() {
        broker("[QuorumController id=9] Unfenced broker 2 has requested and been granted a controlled shutdown.");
        refusals();
        broker("[QuorumController id=9] Fencing broker 2 at epoch 4 because its session has timed out.");
        refusals();
        broker(
            "[QuorumController id=9] The request from broker 2 to unfence has been granted because it has caught up.");
    }

    void crashLoop() {
        for (int runs = between(6, 9); runs > 0; --runs) {
            const std::string member = join("worker");
            wait(50, 90);
            broker(fmt::format(
                "[GroupCoordinator 1]: Member {} in group billing has failed, removing it from the group", member));
            rebalance(fmt::format("removing member {} on heartbeat expiration", member), -1);
        }
    }

    void pollTimeout() {
        const std::string member = join("slow");
        wait(310, 400);
        leave(member, "consumer poll timeout has expired.");
        rejectedCommits();
    }

    void rejectedCommits() {
        for (int lines = between(1, 5); lines > 0; --lines) {
            wait(1, 5);
            client("ERROR [Consumer clientId=slow, groupId=billing] Offset commit failed on partition t-0 at offset 7: "
                   "Specified group generation id is not valid.");
        }
    }

    void outage() {
        broker("[QuorumController id=9] Fencing broker 2 at epoch 4 because its session has timed out.");
        refusals();
    }

    void refusals() {
        for (int lines = between(21, 30); lines > 0; --lines) {
            wait(1, 2);
            client("WARN [Producer clientId=shop] Connection to node 2 (k2/192.0.2.2:9092) could not be established.");
        }
    }

private:
    int between(int min, int max) { return min + static_cast<int>(m_random() % static_cast<unsigned>(max - min + 1)); }
    void wait(int minSeconds, int maxSeconds) { m_nowMs += between(1000 * minSeconds, 1000 * maxSeconds); }
    void broker(const std::string& text) { m_broker += fmt::format("[{}] INFO {}\n", utcTime(++m_nowMs), text); }
    void client(const std::string& text) { m_client += fmt::format("[{}] {}\n", utcTime(++m_nowMs), text); }

    std::string join(const std::string& clientId) {
        std::string member = fmt::format("{}-{:08x}-2222-4333-8444-555555555555", clientId, m_random());
        rebalance(fmt::format("Adding new member {} with group instance id None; client reason: not provided", member),
                  1);
        return member;
    }

    void leave(const std::string& member, const std::string& reason = "the consumer is being closed") {
        rebalance(fmt::format("Removing member {} on LeaveGroup; client reason: {}", member, reason), -1);
    }

    void rebalance(const std::string& reason, int change) {
        broker(fmt::format("[GroupCoordinator 1]: Preparing to rebalance group billing in state PreparingRebalance "
                           "with old generation {} (__consumer_offsets-1) (reason: {})",
                           m_generation++, reason));
        m_members += change;
        if (m_members == 0) {
            broker(fmt::format(
                "[GroupCoordinator 1]: Group billing with generation {} is now empty (__consumer_offsets-1)",
                m_generation));
        } else {
            wait(0, 3);
            broker(fmt::format(
                "[GroupCoordinator 1]: Stabilized group billing generation {} (__consumer_offsets-1) with {} members",
                m_generation, m_members));
            broker(
                fmt::format("[GroupCoordinator 1]: Assignment received from leader for group billing for generation {}",
                            m_generation));
        }
        wait(1, 2);
    }

    std::mt19937 m_random;
    std::string m_broker = "INFO broker\n";
    std::string m_client = "INFO client\n";
    std::int64_t m_nowMs = 0;
    int m_generation = 0;
    int m_members = 0;
};

constexpr std::array kHealthyScenarios{&GeneratedLogs::job, &GeneratedLogs::deployments, &GeneratedLogs::restart};
constexpr std::array kFaultyScenarios{&GeneratedLogs::crashLoop, &GeneratedLogs::pollTimeout,
                                      &GeneratedLogs::rejectedCommits, &GeneratedLogs::outage,
                                      &GeneratedLogs::refusals};

std::multiset<std::string> episodeLines(const std::vector<Finding>& findings) {
    std::multiset<std::string> lines;
    for (const Finding& one : findings) {
        for (const auto& [fromMs, toMs, count] : one.episodes) {
            lines.insert(fmt::format("{} {} {} {}-{} x{} {}", severityName(one.severity), one.code, one.effectOf,
                                     fromMs, toMs, count, one.advice));
        }
    }
    return lines;
}

TEST(FindingEpisodes, ScenariosADayApartKeepTheFindingsThatEachHasAlone) {
    unsigned seed = 0;
    for (const auto first : kFaultyScenarios) {
        for (const auto second : kFaultyScenarios) {
            SCOPED_TRACE(seed += 2);
            const std::vector<Finding> alone = GeneratedLogs().play(first, seed, kEpisodeStartMs).findings();
            ASSERT_THAT(alone,
                        ::testing::Contains(::testing::Field(&Finding::severity, ::testing::Ne(Severity::Note))));
            std::multiset<std::string> expected = episodeLines(alone);
            expected.merge(
                episodeLines(GeneratedLogs().play(second, seed + 1, kEpisodeStartMs + kEpisodeDayMs).findings()));
            EXPECT_EQ(episodeLines(GeneratedLogs()
                                       .play(first, seed, kEpisodeStartMs)
                                       .play(second, seed + 1, kEpisodeStartMs + kEpisodeDayMs)
                                       .findings()),
                      expected);
        }
    }
}

TEST(FindingEpisodes, NoCauseFollowsItsEffect) {
    for (unsigned seed = 0; seed < 20; ++seed) {
        for (const auto& [effect, cause] : {std::pair{&GeneratedLogs::refusals, &GeneratedLogs::outage},
                                            {&GeneratedLogs::rejectedCommits, &GeneratedLogs::pollTimeout}}) {
            const std::int64_t causeMs = kEpisodeStartMs + 80'000 + std::int64_t{seed} * 15'000;
            const auto findings =
                GeneratedLogs().play(effect, seed, kEpisodeStartMs).play(cause, seed, causeMs).findings();
            ASSERT_EQ(findings.size(), 3U) << seed;
            EXPECT_NE(findings.back().effectOf, "") << seed;
            EXPECT_GE(findings.back().firstMs, causeMs) << seed;
            EXPECT_EQ(findings[0].effectOf + findings[1].effectOf, "") << seed;
        }
    }
}

TEST(FindingEpisodes, HealthyJobsDeploymentsAndRestartsGiveNoWarning) {
    std::set<std::string> notes;
    for (unsigned seed = 0; seed < 60; ++seed) {
        for (const Finding& finding :
             GeneratedLogs().play(kHealthyScenarios.at(seed % 3), seed, kEpisodeStartMs).findings()) {
            EXPECT_EQ(finding.severity, Severity::Note) << seed << ' ' << finding.message;
            notes.insert(finding.code);
        }
    }
    EXPECT_THAT(notes, ::testing::IsSupersetOf({"RESTART_LOOP", "BROKER_SHUTDOWN"}));
}

TEST(FindingEpisodes, SeeksGiveNoWarning) {
    for (unsigned seed = 0; seed < 100; ++seed) {
        std::mt19937 random(seed);
        const auto below = [&random](std::uint32_t max) { return static_cast<std::int64_t>(random() % max); };
        PartitionProgress progress({{}, "billing", "orders"}, 0);
        FindingTallies tallies;
        PartitionFetch fetch{.next = 100'000, .highWatermark = 1'000'000};
        for (SeenAt at{kEpisodeStartMs, 1}; at.number < 400; ++at.number, at.timeMs += below(5'000)) {
            const bool seeks = below(8) == 0;
            fetch.offset = fetch.next + (seeks ? below(2'000) - 1'000 : 0);
            fetch.next = fetch.offset + 1 + below(500);
            if (seeks) {
                progress.jumped(at, fetch, tallies);
            }
            progress.fetched(at, fetch);
            progress.committed(at, fetch.next, PartitionProgress::Commit::Accepted);
        }
        progress.report({}, tallies);
        ASSERT_FALSE(tallies.findings().empty());
        EXPECT_EQ(tallies.findings().front().severity, Severity::Note) << seed;
    }
}

TEST(FindingEpisodes, TheirNumberIsBounded) {
    FindingTallies tallies;
    for (std::int64_t day = 0; day < 5'000; ++day) {
        tallies.hit("THROTTLED", {}, {kEpisodeStartMs + day * kEpisodeDayMs, {1}});
    }
    EXPECT_LE(tallies.episodeParts().size(), 1'000U);
    EXPECT_EQ(tallies.findings().at(0).count, 5'000U);
    EXPECT_EQ(tallies.findings().at(0).episodes.size(), 20U);
}

TEST(FindingEpisodes, ALongDetailIsCutBetweenCharacters) {
    const std::string start(399, 'a');
    FindingTallies tallies;
    tallies.hit("THROTTLED", {}, {kEpisodeStartMs, {1}, start + "über"});
    EXPECT_EQ(tallies.episodeParts().back().latest.detail, start + "…");
}

}  // namespace
}  // namespace brokerscope
