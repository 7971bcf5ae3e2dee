#include "core/requests/tabs/draft_file.h"

#include "core/base/hex.h"
#include "core/value/draft_json.h"
#include "core/value/json_reader.h"
#include "tests/support/temporary_path.h"

#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

ComposedRequest unfinished(std::int16_t apiKey, std::string_view body) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    return {apiKey,
            1,
            "auto",
            ValueDraft::fromDefaults(*registry.spec("RequestHeader")),
            std::move(draftFromJson((*registry.request(apiKey, 1))->spec, body)->draft),
            std::nullopt};
}

TEST(DraftFile, KeepsWhatWasTouchedButNoSecretAndReadsOnBehindABadLine) {
    const std::string path = temporaryPath("drafts.jsonl").string();
    std::vector<ComposedRequest> drafts;
    drafts.push_back(unfinished(36, R"({"authBytes":"cHc="})"));
    drafts.push_back(unfinished(18, "{}"));
    drafts.back().raw = *fromHex("0000000a 0012 0000 00000001 ffff  00000010 0024 0000 00000002 ffff 00000002 7077");
    drafts.push_back(unfinished(12, R"({"groupInstanceId":"of a later version"})"));
    drafts.back().raw = ByteBuffer{1, 2};
    ASSERT_TRUE(saveDrafts(path, drafts, SchemaRegistry::embedded()));
    std::ofstream(path, std::ios::app | std::ios::binary) << "{\"apiKey\":\n"
                                                          << R"({"apiKey":3,"version":0,"header":{},"body":{}})";
    const LoadedDrafts loaded = loadDrafts(path, SchemaRegistry::embedded());
    std::filesystem::remove(path);
    ASSERT_EQ(loaded.drafts.size(), 2U);
    EXPECT_EQ(loaded.unread, "{\"apiKey\":\n");
    EXPECT_EQ(draftToJson(*loaded.drafts[0].body, -1).text, R"({"groupInstanceId":"of a later version"})");
    EXPECT_EQ(loaded.drafts[0].raw, (ByteBuffer{1, 2}));
    EXPECT_THAT(loaded.problems, ::testing::ElementsAre(::testing::StartsWith(path + ":2: ")));
}

TEST(DraftFile, TwoProgramsKeepEachOthersDrafts) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const std::string path = temporaryPath("shared-drafts.jsonl").string();
    const auto draftsOf = [](std::initializer_list<std::pair<std::int16_t, const char*>> groups) {
        std::vector<ComposedRequest> drafts;
        for (const auto& [apiKey, group] : groups) {
            drafts.push_back(unfinished(apiKey, std::string(R"({"groupId":")") + group + "\"}"));
        }
        return drafts;
    };
    const auto old = draftsOf({{11, "old"}, {12, "old"}, {13, "old"}});
    ASSERT_TRUE(saveDrafts(path, old, registry));
    DraftLines first = draftLines(old, registry);
    DraftLines second = first;
    ASSERT_TRUE(mergeDrafts(path, draftsOf({{12, "old"}, {11, "first"}}), registry, first));
    ASSERT_TRUE(mergeDrafts(path, draftsOf({{11, "old"}, {12, "old"}, {13, "old"}, {14, "second"}}), registry, second));
    EXPECT_EQ(draftLines(loadDrafts(path, registry).drafts, registry),
              draftLines(draftsOf({{11, "first"}, {12, "old"}, {14, "second"}}), registry));
    std::filesystem::remove(path);
}

}  // namespace

}  // namespace brokerscope
