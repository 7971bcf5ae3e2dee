#include "core/requests/tabs/draft_file.h"

#include "core/base/hex.h"
#include "core/requests/tabs/tab_file.h"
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

TEST(DraftFile, NoSecretIsStoredWithATab) {
    const std::string path = temporaryPath("secret-tabs.jsonl").string();
    ComposedRequest raw = unfinished(18, "{}");
    raw.raw = *fromHex("0000000a 0012 0000 00000001 ffff  00000010 0024 0000 00000002 ffff 00000002 7077");
    StoredTabs stored;
    stored.tabs.emplace_back().request = std::make_shared<ComposedRequest>(unfinished(36, R"({"authBytes":"cHc="})"));
    stored.tabs.emplace_back().request = std::make_shared<ComposedRequest>(std::move(raw));
    ASSERT_TRUE(TabFile(path, SchemaRegistry::embedded()).save(stored));
    std::string text;
    std::getline(std::ifstream(path, std::ios::binary), text, '\0');
    std::filesystem::remove(path);
    EXPECT_THAT(text, ::testing::Not(::testing::AnyOf(::testing::HasSubstr("cHc="), ::testing::HasSubstr("7077"))));
}

TEST(DraftFile, KeepsWhatWasTouchedAndReadsOnBehindABadLine) {
    const std::string path = temporaryPath("drafts.jsonl").string();
    ComposedRequest draft = unfinished(12, R"({"groupInstanceId":"of a later version"})");
    draft.raw = ByteBuffer{1, 2};
    std::ofstream(path, std::ios::binary) << lineOfDraft(draft) << "{\"apiKey\":\n"
                                          << R"({"apiKey":3,"version":0,"header":{},"body":{}})";
    const LoadedDrafts loaded = loadDrafts(path, SchemaRegistry::embedded());
    std::filesystem::remove(path);
    ASSERT_EQ(loaded.drafts.size(), 2U);
    EXPECT_EQ(draftToJson(*loaded.drafts[0].body, -1).text, R"({"groupInstanceId":"of a later version"})");
    EXPECT_EQ(loaded.drafts[0].raw, (ByteBuffer{1, 2}));
    EXPECT_THAT(loaded.problems, ::testing::ElementsAre(::testing::StartsWith(path + ":2: ")));
}

}  // namespace

}  // namespace brokerscope
