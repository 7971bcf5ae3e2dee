#include "core/groups/lag/group_activity.h"
#include "core/investigation/group_assessment.h"
#include "core/investigation/investigation.h"

#include <gmock/gmock.h>

#include <filesystem>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::StartsWith;

std::filesystem::path recordingsFolder(const char* name) {
    return std::filesystem::path(BROKERSCOPE_SOURCE_DIR) / "tests/proxy" / name;
}

SharedSnapshot investigated(const std::filesystem::path& path, InvestigationGoal goal = InvestigationGoal::Views) {
    Investigation investigation(SchemaRegistry::embedded(), {.files = classifyFiles({path.string()}, {})},
                                {.goal = goal});
    investigation.run({});
    return investigation.finish();
}

std::vector<std::string> titlesOf(const ConcludedEvents& events, bool onlyProblems = false) {
    std::vector<std::string> titles;
    for (const InvestigationEvent& event : events) {
        if (event.needsAttention || !onlyProblems) {
            titles.push_back(event.title());
        }
    }
    return titles;
}

// A figure is the sum of the best estimates unless it is marked as a bound.
void expectCostsToAddUp(const TimelineSnapshot& timeline, const GroupLag& lag, const ConcludedEvents& events) {
    const auto unread = unreadWithLag(timeline, lag);
    std::int64_t totalMs = 0;
    for (const UnreadPeriod& period : unread->endingIn(INT64_MIN, kStillGoing)) {
        totalMs +=
            std::max<std::int64_t>(0, std::min(period.toMs, std::max(timeline.lastMs, lag.timeMs)) - period.fromMs);
    }
    std::int64_t sumMs = 0;
    bool mayBeLess = false;
    bool mayBeMore = false;
    for (const InvestigationEvent& event : events) {
        const Figure& cost = event.cost.partitionMs;
        sumMs += cost.value;
        mayBeMore = mayBeMore || cost.bound == Figure::Bound::AtMost;
        mayBeLess = mayBeLess || cost.bound == Figure::Bound::AtLeast ||
                    (!cost.isKnown() && (!event.runStartsMs.empty() || event.toMs > event.fromMs));
    }
    EXPECT_TRUE(mayBeMore || sumMs <= totalMs) << sumMs << " of " << totalMs;
    EXPECT_TRUE(mayBeLess || sumMs >= totalMs) << sumMs << " of " << totalMs;
}

void expectWarningsOnBothSides(const InvestigationSnapshot& snapshot) {
    for (const Finding& finding : *snapshot.findings) {
        const auto hasIt = [&finding](const InvestigationEvent& event) {
            return std::ranges::any_of(event.findings,
                                       [&finding](const SharedFinding& one) { return *one == finding; });
        };
        EXPECT_TRUE(!finding.subject.group || std::ranges::any_of(snapshot.events->of(*finding.subject.group), hasIt))
            << finding.code;
    }
    for (const auto& [group, events] : snapshot.events->ofGroups) {
        for (const InvestigationEvent& event : *events) {
            Severity worst = Severity::Note;
            std::ranges::for_each(event.findings,
                                  [&worst](const auto& one) { worst = std::max(worst, one->severity); });
            EXPECT_EQ(event.severity, worst) << group << ": " << event.title();
        }
    }
}

TEST(RecordedEvents, CostsAddUpWarningsAreOnBothSidesAndTitlesAreTheSameEverywhere) {
    for (const char* folder : {"scenarios", "deployments", "recordings"}) {
        for (const auto& file : std::filesystem::directory_iterator(recordingsFolder(folder))) {
            SCOPED_TRACE(file.path().filename().string());
            const SharedSnapshot window = investigated(file.path());
            constexpr std::uintmax_t kMaxBytesReadTwice = 30'000;
            SharedSnapshot command = window;
            if (file.file_size() <= kMaxBytesReadTwice) {
                command = investigated(file.path(), InvestigationGoal::Report);
            }
            expectWarningsOnBothSides(*window);
            for (const SharedTimeline& timeline : window->timelines) {
                SCOPED_TRACE(timeline->group);
                expectCostsToAddUp(*timeline, window->latestLag(timeline->group), window->events->of(timeline->group));
                EXPECT_EQ(titlesOf(window->events->concerning(timeline->group)),
                          titlesOf(command->events->concerning(timeline->group)));
            }
            for (const GroupHealth& health : assessGroups(*window, std::nullopt)) {
                const auto problems = titlesOf(window->events->concerning(health.listing.group), true);
                EXPECT_EQ(health.event.has_value(), !problems.empty()) << health.listing.group;
                EXPECT_TRUE(!health.event || std::ranges::contains(problems, health.event->title()));
            }
        }
    }
}

TEST(RecordedEvents, AHungMemberIsOneEventThatNamesIt) {
    const SharedSnapshot shift = investigated(recordingsFolder("deployments") / "night-shift.bsrec.zst");
    const ConcludedEvents& events = shift->events->of("route.planner");
    ASSERT_THAT(titlesOf(events), ElementsAre("Deployment: 4 members replaced", "Deployment: 4 members replaced",
                                              "A member held up a rebalance: planner-qp9qddwvs-w897w"));
    EXPECT_THAT(events.back().memberId, StartsWith("planner-qp9qddwvs-w897w"));
    EXPECT_EQ(events.back().blockingRecord, std::nullopt);
    constexpr double kTrueCostMs = 458'000;  // by the consumers' callbacks
    EXPECT_NEAR(static_cast<double>(events.back().cost.partitionMs.value), kTrueCostMs, kTrueCostMs / 10);
}

TEST(RecordedEvents, TheNamesOfMembersTellSilenceAndRollbackFromADeployment) {
    const SharedSnapshot shift = investigated(recordingsFolder("deployments") / "night-shift.bsrec.zst");
    EXPECT_EQ(shift->events->of("tax.calc").back().title(), "Session timeout: 2 members fell silent and came back");
    EXPECT_EQ(shift->events->of("ads.bidder").back().title(), "Rollback: back to bidder-dv4zlmkmr");
    EXPECT_THAT(titlesOf(shift->events->of("ledger.mover"), true), ElementsAre(StartsWith("Outage")));
    EXPECT_THAT(titlesOf(shift->events->of("img.scaler"), true),
                ElementsAre("Stopped with records waiting", "Lag growing: scaler-77rjhbzpp-mfztp"));
}

TEST(RecordedEvents, ALoopThatHasEndedDoesNotCollectTheOutageAfterIt) {
    const SharedSnapshot day = investigated(recordingsFolder("deployments") / "loop-then-stop.bsrec.xz");
    const ConcludedEvents& events = day->events->of("analytics");
    ASSERT_THAT(titlesOf(events, true), ElementsAre("Stopped with records waiting", StartsWith("Restart loop")));
    EXPECT_NE(events.at(1).toMs, kStillGoing);
}

TEST(RecordedEvents, ACommonFailureSpansItsEffects) {
    const SharedSnapshot day = investigated(recordingsFolder("scenarios") / "scene-all-killed.bsrec.xz");
    const auto& ofCluster = day->events->ofCluster;
    const auto failure =
        std::ranges::find(ofCluster, "Several groups or clients failed together", &InvestigationEvent::caption);
    ASSERT_NE(failure, ofCluster.end());
    const InvestigationEvent& outage = day->events->of("audit").front();
    EXPECT_TRUE(std::ranges::contains(failure->effects, EventPlace{"audit", outage.fromMs}));
    EXPECT_LE(failure->fromMs, outage.fromMs);
}

}  // namespace
}  // namespace brokerscope
