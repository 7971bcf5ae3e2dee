#include "core/workbench/recordings/view_saving.h"

#include "core/groups/lag/lag_status.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(ViewSaving, LogsAreNamedWithoutTheSendersFolders) {
    SavedView view;
    Finding& finding = view.findings.emplace().emplace_back().finding;
    for (const char* path : {"/home/ops/app.log", "/home/ops/b1/server.log", "/home/ops/b2/server.log"}) {
        finding.citations.emplace_back().place.line =
            std::make_shared<LogPlace>(finding.lines.emplace_back(LogPlace{path, 7}));
        view.logLines[{path, 7}] = std::to_string(finding.lines.size());
    }
    const ByteBuffer payload = viewPayloadWithEvidence(view, {});
    EXPECT_EQ(asText(payload).find("ops"), std::string_view::npos);
    const auto saved = readSavedView(payload);
    std::vector<std::string> lines;
    for (const Citation& citation : saved->findings->at(0).finding.citations) {
        lines.push_back(citation.place.line->file + '=' + saved->lineOf(*citation.place.line).value());
    }
    EXPECT_THAT(lines, ::testing::ElementsAre("app.log=1", "b1/server.log=2", "b2/server.log=3"));
}

TEST(ViewSaving, APartialLagStaysPartial) {
    SavedView view;
    view.lags.push_back({"g", 1'000, 3, {}, {}});
    view.lags.back().setPartial(true);
    view.lags.push_back({"g", 2'000, 4, {}, {}});
    const auto saved = readSavedView(viewPayloadWithEvidence(view, {}));
    EXPECT_TRUE(saved->lags.at(0).isPartial());
    EXPECT_FALSE(saved->lags.at(1).isPartial());
}

TEST(ViewSaving, AnUnmarkedTotalOfAnEarlierReleaseIsJudgedByItsPartitions) {
    const std::vector<PartitionLag> partitions{{"t", 0, 7, 7, 7, 0, {}}, {"t", 1, -1, 35, 35, std::nullopt, {}}};
    const LagStatus status{.partitions = {{.state = LagState::Ok}, {.state = LagState::Ok, .hasUnread = true}},
                           .worst = LagState::Ok};
    SavedView view;
    view.lags.push_back({"g", 1'000, 0, {}, {}});
    view.lags.push_back({"g",
                         2'000,
                         0,
                         std::make_shared<const std::vector<PartitionLag>>(partitions),
                         {},
                         std::make_shared<const LagStatus>(status)});
    const auto saved = readSavedView(viewPayloadWithEvidence(view, {}));
    EXPECT_TRUE(std::ranges::all_of(saved->lags, &GroupLag::isPartial));
    EXPECT_EQ(saved->lags.at(1).status->worst, LagState::Unknown);
    EXPECT_THAT(saved->lags.at(1).problem, ::testing::HasSubstr("t-1"));
}

}  // namespace
}  // namespace brokerscope
