#include "core/text/groups/html_report.h"

#include "core/text/groups/finding_text.h"
#include "tests/support/concluded_events.h"
#include "tests/unit/core/groups/sources/known_rebalances.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class HtmlReportTest : public ::testing::Test {
protected:
    static std::size_t count(std::string_view html, std::string_view part) {
        std::size_t found = 0;
        for (std::size_t at = html.find(part); at != std::string_view::npos; at = html.find(part, at + 1)) {
            ++found;
        }
        return found;
    }
    SharedTimeline shared() const { return std::make_shared<const TimelineSnapshot>(timeline); }

    TimelineSnapshot timeline = *stories::timelineOf(stories::classicOnTheWire()).snapshot();
    Finding finding{.code = "SYNC_REFUSED",
                    .subject = {.group = "g"},
                    .message = "SyncGroup was refused",
                    .advice = "Read the broker's log.",
                    .evidence = {12, 15},
                    .timeMs = stories::kZero,
                    .title = "Refused SyncGroup",
                    .citations = {{{EventSource::Exchange, 0, exchangeInPacket(12, 0), {}}},
                                  {{EventSource::Exchange, 0, exchangeInPacket(15, 1), {}}, "response.errorCode"}}};
};

TEST_F(HtmlReportTest, ShowsSourceNoticesFindingsAndGroupsInThatOrder) {
    Finding effect = finding;
    effect.code = "REBALANCE_STORM";
    effect.effectOf = finding.code;
    effect.certainty = Certainty::Inferred;
    const std::string html = htmlWithEvents(
        {"a.pcap", {finding, effect}, {nullptr, shared()}, {"2 packets are missing"}, {{"g", {1, 2, 3}}}});
    std::size_t at = 0;
    for (const char* part :
         {"<h1>a.pcap</h1>",
          "UTC",
          "2 packets are missing",
          R"(class="warning" data-code="SYNC_REFUSED")",
          "Refused SyncGroup",
          "group g",
          "SyncGroup was refused.",
          R"(class="advice">Read the broker's log.<)",
          "frame 12, 15; response.errorCode in frame 15; 2026-11-30T03:01:40.000Z",
          R"(data-code="REBALANCE_STORM")",
          "effect of SYNC_REFUSED",
          "refused (inferred).",
          "<h2>Group g</h2>",
          "classic",
          "4 rebalances",
          "base64,AQID",
          "Generation",
          "<td>2</td><td>2026-11-30 03:01:49.500</td><td>2.5 s</td><td><details><summary>h-consumer-B joined<",
          "h-consumer-A → h-consumer-B: orders-3, orders-4, orders-5",
          "</details></td><td>1 → 2</td><td>3</td>"}) {
        at = html.find(part, at);
        ASSERT_NE(at, std::string::npos) << part << '\n' << html;
    }
    EXPECT_EQ(count(html, "<table"), 2U) << "events and rebalances";
    EXPECT_EQ(count(html, "<details>"), 4U);
    EXPECT_THAT(html, Not(HasSubstr("left out")));
}

TEST_F(HtmlReportTest, SaysThatThereAreNoFindings) {
    EXPECT_THAT(htmlWithEvents({"a.pcap", {}, {}}), HasSubstr("No findings"));
}

TEST_F(HtmlReportTest, ForeignTextStaysText) {
    const auto reportWith = [this](const std::string& text) {
        finding.code = finding.title = finding.message = finding.advice = finding.effectOf = text;
        finding.subject = {text, text, text};
        finding.citations.back().field = text;
        finding.lines = {{text, 1}};
        timeline.group = timeline.lanes.states.changeBack().assignor = text;
        timeline.lanes.members.change(1).clientId = timeline.lanes.partitions.change(0).topic = text;
        RebalanceTrigger& trigger = timeline.rebalances.change(1).triggers.front();
        trigger.words = "joined: " + text;
        trigger.evidence.line = std::make_shared<const LogPlace>(LogPlace{text, 1});
        return htmlWithEvents({text, {finding}, {shared()}, {text}});
    };
    const std::string plain = reportWith("PLAIN");
    const std::string hostile = reportWith("\"></title><script>&lt;{}\x1b\xff\n");
    for (const char* markup : {"<", ">", "\"", "\n", "\x1b", "\xff"}) {
        EXPECT_EQ(count(hostile, markup), count(plain, markup)) << markup;
    }
    EXPECT_EQ(count(hostile, "&lt;script&gt;&amp;lt;{}\\x1b"), count(plain, "PLAIN"));
    EXPECT_GT(count(plain, "PLAIN"), 20U);
}

TEST_F(HtmlReportTest, OfManyGroupsThoseWithFindingsComeFirst) {
    HtmlReport report{"a.pcap", {finding}, {}};
    for (int i = 0; i < 5'000; ++i) {
        timeline.group = "g" + std::to_string(i);
        report.timelines.push_back(shared());
    }
    report.findings[0].subject.group = "g4999";
    const std::string html = htmlWithEvents(report);
    EXPECT_EQ(html.find("<h2>Group "), html.find("<h2>Group g4999<"));
    EXPECT_EQ(count(html, "<h2>Group "), 200U);
    EXPECT_THAT(html, HasSubstr("Groups left out: 4800 of 5000."));
}

TEST_F(HtmlReportTest, OfManyRebalancesTheLatestAreShown) {
    const SharedTimeline calm = shared();
    Rebalance rebalance = timeline.rebalances[1];
    for (rebalance.number = 5; rebalance.number <= 10'000; ++rebalance.number) {
        timeline.rebalances.push_back(rebalance);
    }
    timeline.rebalances.changeBack().triggers.resize(100, rebalance.triggers[0]);
    timeline.rebalances.changeBack().moved.resize(1'000, rebalance.moved[0]);
    const std::string html = htmlWithEvents({"a.pcap", {}, {calm, shared()}});
    EXPECT_EQ(count(html, "<details>"), 2'000U);
    for (const char* part :
         {"Earlier rebalances left out: 8004.", "<td>10000</td>", "<dd>and 79 more<", "<dd>and 980 more<"}) {
        EXPECT_EQ(count(html, part), 1U) << part;
    }
    EXPECT_LT(html.size(), 2'500'000U);
}

TEST(FindingText, NamesRecordsAndLines) {
    Finding finding;
    finding.records = {{18, 3}, {18, 9}};
    finding.lines = {{"a\n.log", 7}};
    finding.timeMs = stories::kZero;
    EXPECT_EQ(findingEvidenceText(finding), "__consumer_offsets-18 @ 3, 9; a\\x0a.log:7; 2026-11-30T03:01:40.000Z");
}

}  // namespace
}  // namespace brokerscope
