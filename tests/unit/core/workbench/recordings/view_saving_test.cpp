#include "core/workbench/recordings/detail/view_saving.h"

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

}  // namespace
}  // namespace brokerscope
