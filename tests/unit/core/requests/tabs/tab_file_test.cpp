#include "core/requests/tabs/tab_file.h"
#include "core/value/json_reader.h"
#include "tests/support/temporary_path.h"
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class TabFileTest : public ::testing::Test {
protected:
    void TearDown() override { std::filesystem::remove(m_path); }

    StoredTabs tabs(std::initializer_list<const char*> subjects, const char* message = "HeartbeatRequest",
                    const char* body = "{}") const {
        const auto spec = m_registry.spec(message).value();
        const auto request = std::make_shared<const ComposedRequest>(ComposedRequest{
            spec->apiKey.value_or(-1), 1, "auto", ValueDraft::fromDefaults(*m_registry.spec("RequestHeader")),
            std::move(draftFromJson(spec, body)->draft), std::nullopt});
        StoredTabs all;
        for (const char* subject : subjects) {
            all.tabs.push_back({request, subject});
        }
        return all;
    }
    std::string storedSubjects() const {
        std::string subjects;
        for (const StoredTab& tab : TabFile(m_path, m_registry).load({}).tabs) {
            subjects += tab.subject;
        }
        return subjects;
    }

    const SchemaRegistry& m_registry = SchemaRegistry::embedded();
    const std::string m_path = temporaryPath("tabs.jsonl").string();
    TabFile m_file{m_path, m_registry};
};

TEST_F(TabFileTest, TwoWindowsKeepEachOthersChanges) {
    ASSERT_TRUE(m_file.save(tabs({"a", "a", "b"})));
    TabFile other(m_path, m_registry);
    other.load({});
    ASSERT_TRUE(m_file.save(tabs({"a", "a", "c"})));
    ASSERT_TRUE(other.save(tabs({"a", "a", "b", "d"})));
    EXPECT_EQ(storedSubjects(), "aadc");
}

TEST_F(TabFileTest, ATabIsStoredWithoutItsSecret) {
    StoredTabs stored = tabs({"a"}, "SaslAuthenticateRequest", R"({"authBytes":"AGFsaWNlAGh1bnRlcjI="})");
    stored.tabs[0].inputs.push_back({"", R"({"authBytes":"hunter2)", "unfinished"});
    ASSERT_TRUE(m_file.save(stored));
    std::ifstream file(m_path);
    const std::string text(std::istreambuf_iterator<char>(file), {});
    EXPECT_THAT(text, ::testing::Not(::testing::ContainsRegex("hunter2|AGFsaWNl")));
    const StoredTab tab = m_file.load({}).tabs.at(0);
    EXPECT_TRUE(tab.hasOmissions);
    ASSERT_EQ(tab.inputs.size(), 1U);
    EXPECT_EQ(tab.inputs[0].path, "authBytes");
    EXPECT_EQ(tab.inputs[0].text, "");
}

TEST_F(TabFileTest, AssertionsAndUnfinishedInputAreStored) {
    StoredTabs stored = tabs({"a"});
    stored.tabs[0].assertions = {"response.errorCode == NONE", R"(response.name == "a\"b")"};
    stored.tabs[0].inputs.push_back({"generationId", "1,0\n", "no number", 2});
    ASSERT_TRUE(m_file.save(stored));
    const StoredTab tab = m_file.load({}).tabs.at(0);
    EXPECT_EQ(tab.assertions, stored.tabs[0].assertions);
    ASSERT_EQ(tab.inputs.size(), 1U);
    EXPECT_EQ(tab.inputs[0].text, "1,0\n");
    EXPECT_EQ(tab.inputs[0].format, 2);
    EXPECT_FALSE(tab.hasOmissions);
}

TEST_F(TabFileTest, AnUnreadableLineIsReportedAndStaysUntilItIsDiscarded) {
    std::ofstream(m_path) << "{\"format\":1}\n{\"apiKey\":";
    EXPECT_THAT(m_file.load({}).problems, ::testing::ElementsAre(::testing::StartsWith(m_path + ":2: ")));
    ASSERT_TRUE(m_file.save(tabs({"a"})));
    EXPECT_EQ(storedSubjects(), "a");
    const StoredTabs stored = m_file.load({});
    EXPECT_EQ(stored.problems.size(), 1U);
    m_file.discardUnreadable();
    ASSERT_TRUE(m_file.save(stored));
    EXPECT_THAT(m_file.load({}).problems, ::testing::IsEmpty());
    EXPECT_EQ(storedSubjects(), "a");
}

TEST_F(TabFileTest, ANewerFormatIsNotOverwritten) {
    std::ofstream(m_path) << "{\"format\":2}\n";
    EXPECT_FALSE(m_file.save(tabs({"a"})));
    EXPECT_THAT(m_file.load({}).problems, ::testing::ElementsAre(::testing::HasSubstr("newer release")));
}

}  // namespace
}  // namespace brokerscope
