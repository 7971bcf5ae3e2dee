#include "core/investigation/detectors/finding_analysis.h"

#include "core/capture/capture_files.h"
#include "core/investigation/detectors/group_findings.h"
#include "core/schema/definitions/api_keys.h"
#include "tests/support/investigated_exchanges.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

void replayScenario(const std::string& name, const std::function<void(const Exchange&, std::uint64_t)>& visit) {
    const auto files = CaptureFiles::open(SchemaRegistry::embedded(),
                                          {BROKERSCOPE_SOURCE_DIR "/tests/proxy/scenarios/" + name + ".bsrec.zst"}, {});
    ASSERT_TRUE(files);
    (*files)->readAll([&](const CaptureOutput& output) {
        for (const CapturedExchange& captured : output.exchanges) {
            visit(captured.exchange, captured.packet());
        }
        return true;
    });
}

TEST(FindingAnalysis, MissingFetchesAreNoSkippedRecords) {
    testing::InvestigatedExchanges analysis;
    replayScenario("problem-commit-backwards", [&](const Exchange& exchange, std::uint64_t number) {
        if (exchange.apiKey != api_key::kFetch || number / 30 % 2 == 0) {
            analysis.add(exchange);
        }
    });
    EXPECT_THAT(analysis.finish(), ::testing::ElementsAre(::testing::Field(&Finding::code, "COMMIT_BACKWARDS")));
}

TEST(FindingAnalysis, RequestsComposedByHandGiveNoFinding) {
    for (const char* scenario : {"problem-commit-backwards", "problem-poll-timeout-848", "problem-slow-handler"}) {
        testing::InvestigatedExchanges proxied;
        testing::InvestigatedExchanges composed;
        replayScenario(scenario, [&](Exchange exchange, std::uint64_t number) {
            proxied.add(exchange);
            exchange.client = nullptr;
            exchange.token = number;
            composed.add(exchange);
        });
        EXPECT_FALSE(proxied.finish().empty()) << scenario;
        EXPECT_TRUE(composed.finish().empty()) << scenario;
    }
}

TEST(FindingAnalysis, TheResultDoesNotDependOnHowOftenItIsRead) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const auto store = std::make_shared<ExchangeStore>();
    FindingAnalysis live(registry, {}, {});
    GroupSources sources(registry, {{}, 0, true, {}, {}});
    TimelineSet timelines;
    // An investigation pauses between two analyses, so its parts are driven here.
    replayScenario("problem-poll-timeout-848", [&](const Exchange& exchange, std::uint64_t) {
        const auto stored = store->append(exchange);
        std::vector<GroupEvent> events;
        sources.exchange(*stored, events);
        timelines.append(events);
        live.observe(*stored, 0);
        live.observeEvents(events);
        for (const SharedTimeline& timeline : timelines.takeNews().changed) {
            live.setTimeline(timeline);
        }
        EXPECT_LE(live.findings().size(), 1U);
    });
    Investigation once(registry, {.store = store}, {});
    const std::vector<Finding> findings = *once.finish()->findings;
    EXPECT_EQ(findings.size(), 1U);
    EXPECT_EQ(live.findings(), findings);
}

TEST(FindingAnalysis, CountsATimeoutOnce) {
    testing::InvestigatedExchanges analysis;
    replayScenario("problem-slow-handler", [&](const Exchange& exchange, std::uint64_t) { analysis.add(exchange); });
    const std::vector<Finding> findings = analysis.finish();
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_EQ(findings[0].code, "SESSION_TIMEOUT");
    EXPECT_EQ(findings[0].count, 1U);
}

constexpr std::int64_t kNoonMs = 1'800'014'400'000;

void addMember(TimelineSnapshot& timeline, const std::string& id, std::int64_t fromMs, std::int64_t toMs) {
    MemberLane lane;
    lane.memberId = id;
    lane.intervals.emplace_back().span = {kNoonMs + fromMs, kNoonMs + toMs};
    timeline.lanes.members.push_back(std::move(lane));
}

TEST(TimelineRules, ALongWaitMayBeTheInitialDelayOnlyInAnEmptyGroup) {
    const auto causeOfWaitAt = [](std::int64_t fromMs) {
        TimelineSnapshot timeline;
        timeline.firstMs = kNoonMs;
        addMember(timeline, "long", 0, 50'000);
        addMember(timeline, "short", 10'000, 20'000);
        addMember(timeline, "late", 90'000, 99'000);
        Rebalance rebalance;
        rebalance.span = {kNoonMs + fromMs, kNoonMs + fromMs + 30'000};
        rebalance.epochAfter = 5;
        rebalance.unseenWaitMs = 30'000;
        timeline.rebalances.push_back(rebalance);
        const std::vector<Finding> findings = groupFindings(timeline);
        return findings.size() == 1 ? findings[0].cause : "no single finding";
    };
    EXPECT_EQ(causeOfWaitAt(0), "unseenOrDelay");
    EXPECT_EQ(causeOfWaitAt(15'000), "unseen");
    EXPECT_EQ(causeOfWaitAt(30'000), "unseen");
    EXPECT_EQ(causeOfWaitAt(50'000), "unseen");
    EXPECT_EQ(causeOfWaitAt(50'001), "unseenOrDelay");
}

TEST(TimelineRules, ARestartLoopCountsOverlappingMemberships) {
    constexpr std::uint32_t kMemberships = 15;
    constexpr std::int64_t kPeriodMs = 10'000;
    constexpr std::int64_t kLifeMs = 25'000;
    TimelineSnapshot timeline;
    for (std::uint32_t i = 0; i < kMemberships; ++i) {
        addMember(timeline, "app-" + std::to_string(i), i * kPeriodMs, i * kPeriodMs + kLifeMs);
        timeline.lanes.members.changeBack().clientId = "app";
        GroupIncident departure;
        departure.kind = GroupIncident::Kind::Departure;
        departure.member = MemberIndex{i};
        departure.joinedMs = kNoonMs + i * kPeriodMs;
        departure.timeMs = departure.joinedMs + kLifeMs;
        timeline.incidents.push_back(departure);
    }
    const std::vector<Finding> findings = groupFindings(timeline);
    const auto loop = std::ranges::find(findings, "RESTART_LOOP", &Finding::code);
    ASSERT_NE(loop, findings.end());
    EXPECT_EQ(loop->count, kMemberships);
}

TEST(FindingTallies, EveryKindHasAMessageThatFormats) {
    for (const auto& [name, kind] : findingKinds()) {
        FindingTallies tallies;
        for (std::uint64_t count = 0; count < kind.minCount; ++count) {
            tallies.hit(name, {}, {0, {1}, "{}", kind.minValue});
        }
        EXPECT_TRUE(findingCatalog().contains(tallies.findings().at(0).code)) << name;
    }
}

}  // namespace
}  // namespace brokerscope
