#include "core/records/writing/editable_body.h"
#include "core/requests/tabs/draft_file.h"
#include "core/requests/tabs/tab_file.h"
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(StoredTabFormats, EveryReleasedDraftBecomesATab) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    for (const char* release : {"b457a55a", "4e3b6fce", "964ccef0"}) {
        const std::string drafts =
            std::string(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/") + release + "/data/drafts.jsonl";
        const QTemporaryDir folder;
        TabFile file(folder.path().toStdString() + "/tabs.jsonl", registry);
        ASSERT_TRUE(file.save(file.load(drafts)));
        std::vector<std::string> migrated;
        for (const StoredTab& tab : file.load({}).tabs) {
            EXPECT_FALSE(tab.isPreview || tab.isExample);
            migrated.push_back(lineOfDraft(*tab.request));
        }
        EXPECT_FALSE(migrated.empty()) << release;
        std::vector<std::string> released;
        for (const ComposedRequest& draft : loadDrafts(drafts, registry).drafts) {
            released.push_back(lineOfDraft(draft));
        }
        EXPECT_THAT(migrated, ::testing::UnorderedElementsAreArray(released));
    }
}

TEST(StoredTabFormats, Format1) {
    const StoredTabs stored =
        TabFile(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/tabs_format_1.jsonl", SchemaRegistry::embedded()).load({});
    ASSERT_EQ(stored.tabs.size(), 3U);
    EXPECT_EQ(stored.current, 1U);
    EXPECT_TRUE(stored.tabs[0].isExample);
    EXPECT_EQ(stored.tabs[0].request->version, 8);
    EXPECT_EQ(stored.tabs[1].timeout, std::chrono::seconds(5));
    const ComposedRequest& request = *stored.tabs[1].request;
    EXPECT_EQ(request.target, "1");
    EXPECT_TRUE(request.delivery.skipsApiVersions);
    EXPECT_EQ(draftToJson(request.body.value(), -1).text, R"({"groups":["billing"]})");
    EXPECT_THAT(stored.tabs[2].assertions, ::testing::ElementsAre("response.errorCode == NONE"));
    EXPECT_EQ(stored.tabs[2].inputs.at(0).path, "authBytes");
    EXPECT_TRUE(stored.tabs[2].hasOmissions);
}

TEST(StoredTabFormats, Format1WithLinksStepsAndListedRecords) {
    const std::string path = BROKERSCOPE_SOURCE_DIR "/tests/compatibility/tabs_format_1_steps.jsonl";
    const StoredTabs stored = TabFile(path, SchemaRegistry::embedded()).load({});
    EXPECT_THAT(stored.problems, ::testing::IsEmpty());
    ASSERT_EQ(stored.tabs.size(), 4U);
    const StoredLink link = stored.tabs[0].link.value();
    EXPECT_EQ(link.path, "requests/brokers.request");
    EXPECT_EQ(link.checksum, 3808858755U);
    EXPECT_TRUE(link.isEdited);
    EXPECT_TRUE(stored.tabs[1].isHiddenStep);
    EXPECT_EQ(stored.tabs[2].step, 2);
    EXPECT_THAT(editableBodyToJson(stored.tabs[2].request->body.value(), -1).text,
                ::testing::HasSubstr(R"("records":[{"value":"paid"}])"));
}

TEST(StoredTabFormats, Format1WithResponses) {
    const std::string path = BROKERSCOPE_SOURCE_DIR "/tests/compatibility/tabs_format_1_responses.jsonl";
    const StoredTabs stored = TabFile(path, SchemaRegistry::embedded()).load({});
    EXPECT_THAT(stored.problems, ::testing::IsEmpty());
    ASSERT_EQ(stored.tabs.size(), 2U);
    const ComposedRequest& edited = *stored.tabs[0].request;
    EXPECT_EQ(edited.version, 4);
    EXPECT_EQ(edited.body.value().spec->name, "HeartbeatResponse");
    EXPECT_EQ(draftToJson(edited.header.value(), -1).text, R"({"correlationId":7})");
    EXPECT_EQ(draftToJson(edited.body.value(), -1).text, R"({"throttleTimeMs":0,"errorCode":27})");
    EXPECT_EQ(stored.tabs[0].original.value().version, 1);
    EXPECT_EQ(*stored.tabs[0].original.value().frame, (ByteBuffer{0, 0, 0, 10, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0}));
    EXPECT_EQ(stored.tabs[1].request->raw.value().size(), 13U);
}

TEST(StoredTabFormats, Format1WithASecondCluster) {
    const std::string path = BROKERSCOPE_SOURCE_DIR "/tests/compatibility/tabs_format_1_clusters.jsonl";
    const StoredTabs stored = TabFile(path, SchemaRegistry::embedded()).load({});
    ASSERT_EQ(stored.tabs.size(), 2U);
    EXPECT_EQ(stored.tabs[0].alsoSendTo, "staging");
    EXPECT_EQ(stored.tabs[0].isVersionChosen, true);
    EXPECT_EQ(stored.tabs[1].alsoSendTo, "");
    EXPECT_EQ(stored.tabs[1].isVersionChosen, std::nullopt);
}

TEST(StoredTabFormats, TheTabsOfA97491c4) {
    const std::string path = BROKERSCOPE_SOURCE_DIR "/tests/compatibility/a97491c4/data/tabs.jsonl";
    const StoredTabs stored = TabFile(path, SchemaRegistry::embedded()).load({});
    EXPECT_THAT(stored.problems, ::testing::IsEmpty());
    ASSERT_EQ(stored.tabs.size(), 3U);
    EXPECT_EQ(stored.current, 1U);
    const StoredTab& edited = stored.tabs[1];
    EXPECT_FALSE(edited.isExample || edited.isPreview);
    EXPECT_EQ(edited.timeout, std::chrono::seconds(30));
    EXPECT_EQ(edited.request->apiKey, 60);
    EXPECT_EQ(edited.request->version, 2);
    EXPECT_EQ(draftToJson(edited.request->body.value(), -1).text, R"({"includeFencedBrokers":true})");
    EXPECT_TRUE(stored.tabs[2].isExample && stored.tabs[2].isPreview);
    EXPECT_EQ(stored.tabs[2].subject, "customers");
}

TEST(StoredTabFormats, TheTabsOfC442fc01) {
    const std::string path = BROKERSCOPE_SOURCE_DIR "/tests/compatibility/c442fc01/data/tabs.jsonl";
    const StoredTabs stored = TabFile(path, SchemaRegistry::embedded()).load({});
    EXPECT_THAT(stored.problems, ::testing::IsEmpty());
    ASSERT_EQ(stored.tabs.size(), 2U);
    const StoredTab& unfinished = stored.tabs[0];
    EXPECT_EQ(unfinished.request->apiKey, 60);
    EXPECT_THAT(unfinished.assertions, ::testing::ElementsAre("response.errorCode == NONE"));
    ASSERT_EQ(unfinished.inputs.size(), 1U);
    EXPECT_EQ(unfinished.inputs[0].path, "endpointType");
    EXPECT_EQ(unfinished.inputs[0].text, "one?");
    EXPECT_FALSE(unfinished.hasOmissions);
    const StoredTab& login = stored.tabs[1];
    EXPECT_EQ(login.inputs.at(0).path, "authBytes");
    EXPECT_TRUE(login.hasOmissions);
}

}  // namespace
}  // namespace brokerscope
