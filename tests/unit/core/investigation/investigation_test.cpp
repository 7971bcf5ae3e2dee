#include "core/investigation/investigation.h"

#include "core/investigation/text_logs/log_statements.h"
#include "core/text/groups/group_report_json.h"
#include "tests/support/temporary_path.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const std::string kSamples = BROKERSCOPE_SOURCE_DIR "/resources/samples/";
const std::string kScenarios = BROKERSCOPE_SOURCE_DIR "/tests/proxy/scenarios/";
const std::string kSyncRefused = kScenarios + "problem-sync-refused.pcap.xz";

InvestigationResult investigate(const std::vector<std::string>& paths) {
    return investigateFiles(SchemaRegistry::embedded(), paths);
}

std::string conclusionsOf(const std::vector<std::string>& paths) {
    const InvestigationResult result = investigate(paths);
    EXPECT_THAT(result.problems, IsEmpty());
    std::string text;
    for (const SharedTimeline& timeline : result.timelines) {
        text += timelineJson(*timeline);
    }
    for (const Finding& finding : result.findings) {
        text += finding.message;
    }
    return text;
}

class InvestigatedFolder : public ::testing::Test {
protected:
    void SetUp() override { std::filesystem::create_directories(m_folder); }
    void TearDown() override { std::filesystem::remove_all(m_folder); }

    std::string copy(const std::string& from, const std::string& name) const {
        std::filesystem::copy(from, m_folder / name, std::filesystem::copy_options::recursive);
        return (m_folder / name).string();
    }

    std::filesystem::path m_folder = temporaryPath("investigation");
};

TEST_F(InvestigatedFolder, AFileCountsOnceHoweverItIsNamed) {
    const std::string log = copy(kSamples + "broker.log", "server.log");
    const std::string capture = copy(kSyncRefused, "clients.pcap.xz");
    const std::string once = conclusionsOf({log, capture});
    EXPECT_THAT(once, HasSubstr("23 occurrences"));
    EXPECT_EQ(conclusionsOf({log, capture, log, (m_folder / "." / "clients.pcap.xz").string()}), once);
    EXPECT_EQ(conclusionsOf({log, m_folder.string()}), once);
    const std::string second = copy(log, "server.log.bak");
    EXPECT_EQ(conclusionsOf({m_folder.string()}), once);
    EXPECT_THAT(classifyFiles({m_folder.string()}, {}).notes, ElementsAre(HasSubstr(second)));
}

TEST_F(InvestigatedFolder, ASegmentCountsOnceBesideItsFolder) {
    const std::string partition = copy(kSamples + "__consumer_offsets-0", "__consumer_offsets-0");
    const std::string segment = partition + "/00000000000000000000.log";
    EXPECT_THAT(classifyFiles({segment, partition, m_folder.string(), partition + '/'}, {}).offsets,
                ElementsAre(m_folder.string()));
    EXPECT_EQ(conclusionsOf({segment, partition}), conclusionsOf({partition}));
}

TEST(Investigation, AFindingNamesItsCauseAndItsEffects) {
    const std::vector<Finding> findings = investigate({kSyncRefused, kSamples + "broker.log"}).findings;
    ASSERT_THAT(findings,
                ElementsAre(Field(&Finding::code, "REQUEST_FAILING"), Field(&Finding::code, "REBALANCE_STORM")));
    EXPECT_THAT(findings[0].effects, ElementsAre("REBALANCE_STORM"));
    EXPECT_EQ(findings[1].effectOf, "REQUEST_FAILING");
    EXPECT_EQ(findings[1].title, "Rebalance storm");
    EXPECT_EQ(mainCitation(findings[0])->field, "response.errorCode");
}

TEST(Investigation, FramesCountOnThroughSeveralFiles) {
    const std::string recording = kScenarios + "problem-commit-backwards.bsrec.zst";
    const InvestigationResult alone = investigate({recording});
    const InvestigationResult first = investigate({kSyncRefused});
    const InvestigationResult both = investigate({recording, kSyncRefused});
    EXPECT_EQ(both.exchanges, alone.exchanges + first.exchanges);
    const auto later = std::ranges::find(both.findings, alone.findings.at(0).message, &Finding::message);
    ASSERT_NE(later, both.findings.end());
    EXPECT_GT(later->evidence.at(0), first.findings.at(0).evidence.back());
    EXPECT_EQ(both.findings.at(0), first.findings.at(0));
}

// The JoinGroup of a slow rejoin is seen long after it was sent.
TEST(Investigation, AStoreThatGrowsGivesTheFindingsOfItsRecording) {
    for (const char* name : {"slow_rejoin.bad.bsrec.xz", "poll_timeout.bad.bsrec.xz"}) {
        const std::string path = BROKERSCOPE_SOURCE_DIR "/tests/proxy/recordings/" + std::string(name);
        const auto store = std::make_shared<ExchangeStore>();
        Investigation live(SchemaRegistry::embedded(), {.store = store}, {});
        const auto files = CaptureFiles::open(SchemaRegistry::embedded(), {path}, {});
        ASSERT_TRUE(files) << path;
        (*files)->readAll([&](const CaptureOutput& output) {
            for (const CapturedExchange& captured : output.exchanges) {
                store->append(captured.exchange);
                live.step(std::chrono::milliseconds(0));
            }
            return true;
        });
        const std::vector<Finding> stored = investigate({path}).findings;
        const std::vector<Finding> followed = *live.finish()->findings;
        ASSERT_EQ(followed.size(), stored.size());
        ASSERT_FALSE(stored.empty());
        EXPECT_EQ(followed[0].message, stored[0].message);
        EXPECT_EQ(followed[0].evidence, stored[0].evidence);
    }
}

// This workspace was saved from logs, so its file has no exchange to conclude anything from.
TEST(Investigation, ASavedWorkspaceKeepsItsFindingsBesideUnrelatedFiles) {
    const std::string saved = BROKERSCOPE_SOURCE_DIR "/tests/unit/ui/shell/view-1.bsrec";
    const InvestigationResult alone = investigate({saved});
    ASSERT_FALSE(alone.findings.empty());
    const InvestigationResult both = investigate({kSyncRefused, saved});
    EXPECT_THAT(both.problems, IsEmpty());
    EXPECT_EQ(both.findings.size(), alone.findings.size() + 2);
    EXPECT_THAT(both.findings, ::testing::Contains(Field(&Finding::message, alone.findings[0].message)));
    EXPECT_EQ(both.timelines.size(), alone.timelines.size() + 1);
}

TEST(Investigation, ASavedTimelineThatIsRebuiltIsReported) {
    const InvestigationResult both =
        investigate({BROKERSCOPE_SOURCE_DIR "/tests/unit/ui/shell/view-3.bsrec", kSyncRefused});
    EXPECT_THAT(both.problems, ElementsAre(HasSubstr("saved timelines that were rebuilt")));
    EXPECT_EQ(both.timelines.size(), 1U);
}

TEST(Investigation, WhatCannotBeReadIsAProblem) {
    const InvestigationResult result = investigate({"/nowhere/at/all.pcap", kSyncRefused});
    EXPECT_THAT(result.problems, ElementsAre(HasSubstr("/nowhere/at/all.pcap")));
    EXPECT_EQ(result.findings.size(), 2U);
}

// logged/CODE.CAUSE.log is the fixture of each finding that a log line states.
TEST(Investigation, EveryLoggedFindingComesFromItsFixture) {
    for (const LogStatement& statement : logStatements()) {
        if (statement.fact != LogFact::Finding) {
            continue;
        }
        ASSERT_TRUE(findingKinds().contains(statement.finding)) << statement.finding;
        std::string name = statement.finding;
        std::ranges::replace(name, '/', '.');
        const std::vector<Finding> findings =
            investigate({BROKERSCOPE_SOURCE_DIR "/tests/unit/core/investigation/logged/" + name + ".log"}).findings;
        ASSERT_EQ(findings.size(), 1U) << name;
        EXPECT_EQ(findings[0].advice, findingKinds().at(statement.finding).advice);
    }
}

TEST(Investigation, ALogLineWithoutAGroupIsAFinding) {
    const InvestigationResult result =
        investigate({BROKERSCOPE_SOURCE_DIR "/tests/unit/core/investigation/logged/RECORD_TOO_LARGE.logged.log"});
    EXPECT_THAT(result.timelines, IsEmpty());
    ASSERT_EQ(result.findings.size(), 1U);
    const Finding& finding = result.findings[0];
    EXPECT_EQ(finding.subject.group, std::nullopt);
    EXPECT_THAT(finding.message, HasSubstr("the limit is 1048576"));
    EXPECT_THAT(finding.lines, ElementsAre(Field(&LogPlace::number, 2U)));
}

}  // namespace
}  // namespace brokerscope
