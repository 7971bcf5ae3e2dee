#include "core/investigation/events/stored_events.h"

#include "core/investigation/events/star_file.h"
#include "core/text/groups/cost_text.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kStoredNoonMs = 1'799'150'400'000;  // 2027-01-05 12:00 UTC
constexpr std::int64_t kStoredWeekS = 604'800;

Figure aboutFigure(std::int64_t value) {
    return {.value = value, .bound = Figure::Bound::About};
}

// The times are seconds after noon.
InvestigationEvent deploymentAt(std::int64_t from, std::int64_t to, std::size_t rebalances = 17) {
    return {.fromMs = kStoredNoonMs + (from * 1'000),
            .toMs = to == kStillGoing ? kStillGoing : kStoredNoonMs + (to * 1'000),
            .message = "16 members were replaced.",
            .group = "billing",
            .kind = EventKind::Deployment,
            .rebalances = rebalances,
            .cost = {.partitionMs = aboutFigure(1'000'000)}};
}

InvestigationEvent episodeAt(std::int64_t from, std::int64_t to, const std::string& condition) {
    InvestigationEvent event = deploymentAt(from, to, 0);
    event.kind = EventKind::Other;
    event.condition = condition;
    return event;
}

StoredEvents storedEarlier(const std::vector<InvestigationEvent>& events, std::int64_t lastSeen = 0) {
    return {.events = storedForm(events, kStoredNoonMs + (lastSeen * 1'000))};
}

TEST(StoredEvents, TodaysDeploymentIsComparedWithLastWeeks) {
    InvestigationEvent today = deploymentAt(0, 70);
    today.cost.partitionMs = aboutFigure(5'800'000);
    const auto events = withStoredEvents({today}, storedEarlier({deploymentAt(-kStoredWeekS, 70 - kStoredWeekS)}));
    ASSERT_EQ(events.size(), 2U);
    EXPECT_TRUE(events[1].isStored);
    EXPECT_EQ(comparisonText(events[0]), "It cost 5.8 times as much as the deployment of 2026-12-29 12:00:00.");
}

TEST(StoredEvents, AnEventThatIsDerivedAgainReplacesItsRowAndKeepsItsPeakLag) {
    InvestigationEvent seen = deploymentAt(0, 70);
    seen.peakLag = aboutFigure(587);
    const auto events = withStoredEvents({deploymentAt(1, 71)}, storedEarlier({seen}));
    ASSERT_EQ(events.size(), 1U);
    EXPECT_FALSE(events[0].isStored);
    EXPECT_EQ(events[0].peakLag, aboutFigure(587));
}

TEST(StoredEvents, AnEventThatIsDerivedFromLessKeepsItsExactCost) {
    InvestigationEvent fromRecords = deploymentAt(0, 70);
    fromRecords.cost.partitionMs.bound = Figure::Bound::AtMost;
    EXPECT_THAT(withStoredEvents({fromRecords}, storedEarlier({deploymentAt(0, 70)})),
                ::testing::ElementsAre(deploymentAt(0, 70)));
}

TEST(StoredEvents, AnEventThatIsCompletedFromItsRowStillNeedsAttention) {
    InvestigationEvent whole = deploymentAt(0, 70);
    whole.needsAttention = true;
    InvestigationEvent fromRecords = whole;
    fromRecords.cost.partitionMs.bound = Figure::Bound::AtMost;
    EXPECT_THAT(withStoredEvents({fromRecords}, storedEarlier({whole})), ::testing::ElementsAre(whole));
}

TEST(StoredEvents, TheDepartureThatBeganAnOutageDoesNotReplaceIt) {
    InvestigationEvent outage = episodeAt(0, kStillGoing, "unassigned");
    outage.kind = EventKind::Outage;
    const StoredEvents stored = storedEarlier({outage}, 100);
    EXPECT_EQ(withStoredEvents({deploymentAt(0, 0, 1)}, stored).size(), 2U);
    EXPECT_EQ(withStoredEvents({deploymentAt(0, 130, 2)}, stored).size(), 1U);
}

TEST(StoredEvents, AnEventThatGrewReplacesItsRowEvenAsAnotherKind) {
    InvestigationEvent begun = deploymentAt(0, kStillGoing, 1);
    begun.kind = EventKind::Scaling;
    EXPECT_THAT(withStoredEvents({deploymentAt(0, 70)}, storedEarlier({begun}, 5)),
                ::testing::ElementsAre(deploymentAt(0, 70)));
}

TEST(StoredEvents, WhatCompactionLeftDoesNotReplaceTheWhole) {
    const StoredEvents stored = storedEarlier({deploymentAt(0, 70)});
    EXPECT_EQ(withStoredEvents({deploymentAt(69, 70, 1)}, stored), stored.events);
    EXPECT_EQ(withStoredEvents({deploymentAt(69, 70, 1), deploymentAt(1, 2, 1)}, stored), stored.events);
}

TEST(StoredEvents, AnEventThatOutlastsTheHistoryKeepsItsStart) {
    const auto events =
        withStoredEvents({deploymentAt(500, kStillGoing)}, storedEarlier({deploymentAt(0, kStillGoing)}, 600));
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].fromMs, kStoredNoonMs);
    EXPECT_EQ(events[0].toMs, kStillGoing);
    EXPECT_EQ(events[0].cost.partitionMs.bound, Figure::Bound::AtLeast);
}

TEST(StoredEvents, NeighboursAndOtherProblemsAtThatTimeStay) {
    const StoredEvents stored = storedEarlier({deploymentAt(0, 70), episodeAt(80, 200, "growing")});
    EXPECT_EQ(withStoredEvents({deploymentAt(71, 200), episodeAt(80, 200, "stuck")}, stored).size(), 4U);
}

TEST(StoredEvents, OnlyTheWatchThatRecordedAnOngoingEventWithdrawsIt) {
    StoredEvents stored = storedEarlier({episodeAt(100, kStillGoing, "stuck"), deploymentAt(0, 70)}, 160);
    const auto afterRestart = withStoredEvents({}, stored);
    ASSERT_EQ(afterRestart.size(), 2U);
    EXPECT_TRUE(afterRestart[0].isUnfinished);
    EXPECT_EQ(afterRestart[0].toMs, kStoredNoonMs + 160'000);
    stored.recorded = stored.events;
    EXPECT_THAT(withStoredEvents({}, stored), ::testing::ElementsAre(stored.events[1]));
}

TEST(StoredEvents, TheLatest200AreStoredWithoutTransientOnes) {
    std::vector<InvestigationEvent> events;
    for (std::int64_t start = 0; start <= 25'000; start += 100) {
        events.push_back(deploymentAt(start, start + 10));
    }
    events.back().isTransient = true;
    const auto stored = storedForm(events, 0);
    ASSERT_EQ(stored.size(), 200U);
    EXPECT_EQ(stored.front().fromMs, kStoredNoonMs + 24'900'000);
}

TEST(StarFile, HasAllThatIsStoredOfAnEvent) {
    InvestigationEvent stuck = episodeAt(100, kStillGoing, "stuck");
    stuck.summary = "\"<b>\n";
    stuck.blockingRecord = {.topic = "orders", .partition = 7, .offset = 83};
    const StarFile file{.address = "a:1",
                        .group = "billing",
                        .isStarred = true,
                        .events = storedEarlier({stuck, deploymentAt(0, 70)}, 160).events};
    EXPECT_EQ(parseStarFile(starFileText(file)), file);
}

TEST(StarFile, IsNeverWrittenLargerThanItCanBeRead) {
    InvestigationEvent event = deploymentAt(0, 70);
    event.message.assign(kMaxStarFileBytes / 2, 'x');
    const auto file = parseStarFile(starFileText({.group = "billing", .events = {event, event}}));
    ASSERT_TRUE(file);
    EXPECT_EQ(file->events.size(), 1U);
}

TEST(StarFile, SaysWhyItCannotBeRead) {
    const auto reasonOf = [](std::string_view text) {
        const auto file = parseStarFile(text);
        return file ? std::string() : file.error().text();
    };
    EXPECT_EQ(reasonOf(R"({"version":2})"), "was written by a newer release");
    EXPECT_EQ(reasonOf(R"({"version":1,"gro)"), "is damaged (it is not valid JSON)");
    EXPECT_EQ(reasonOf("[]"), R"(is damaged ("version" is missing or invalid))");
    EXPECT_EQ(reasonOf(R"({"version":1,"group":"g","starred":true,"events":[{"fromMs":-1}]})"),
              R"(is damaged ("fromMs" is missing or invalid))");
}

}  // namespace
}  // namespace brokerscope
