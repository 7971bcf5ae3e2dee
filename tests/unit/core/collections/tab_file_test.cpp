#include "core/collections/detail/tab_file.h"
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

TEST_F(TabFileTest, ASecretIsNotStored) {
    ASSERT_TRUE(m_file.save(tabs({"a"}, "SaslAuthenticateRequest", R"({"authBytes":"cHc="})")));
    EXPECT_EQ(storedSubjects(), "");
}

TEST_F(TabFileTest, AnUnreadableLineIsReportedAndStays) {
    std::ofstream(m_path) << "{\"format\":1}\n{\"apiKey\":";
    EXPECT_THAT(m_file.load({}).problems, ::testing::ElementsAre(::testing::StartsWith(m_path + ":2: ")));
    ASSERT_TRUE(m_file.save(tabs({"a"})));
    EXPECT_EQ(storedSubjects(), "a");
    EXPECT_EQ(m_file.load({}).problems.size(), 1U);
}

TEST_F(TabFileTest, ANewerFormatIsNotOverwritten) {
    std::ofstream(m_path) << "{\"format\":2}\n";
    EXPECT_FALSE(m_file.save(tabs({"a"})));
    EXPECT_THAT(m_file.load({}).problems, ::testing::ElementsAre(::testing::HasSubstr("newer release")));
}

}  // namespace
}  // namespace brokerscope
