#include "core/base/files/output_file.h"

#include "tests/support/temporary_path.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <iterator>

namespace brokerscope {
namespace {

using std::filesystem::perms;

class SavedFile : public ::testing::Test {
protected:
    void SetUp() override {
        std::filesystem::create_directories(m_folder);
        ASSERT_TRUE(saveFile(m_file.string(), asBytes("old")));
    }
    void TearDown() override { std::filesystem::remove_all(m_folder); }
    std::string text() const {
        std::ifstream file(m_file);
        return {std::istreambuf_iterator<char>(file), {}};
    }

    std::filesystem::path m_folder = temporaryPath("saved-file");
    std::filesystem::path m_file = m_folder / "file";
};

#ifndef _WIN32
TEST_F(SavedFile, KeepsItsPermissionsAndTheLinkToIt) {
    std::filesystem::permissions(m_file, perms::owner_read | perms::owner_write);
    std::filesystem::create_symlink(m_file, m_folder / "link");
    ASSERT_TRUE(saveFile((m_folder / "link").string(), asBytes("new")));
    EXPECT_EQ(text(), "new");
    EXPECT_TRUE(std::filesystem::is_symlink(m_folder / "link"));
    EXPECT_EQ(std::filesystem::status(m_file).permissions(), perms::owner_read | perms::owner_write);
}
#endif

TEST_F(SavedFile, IsNotOneThatIsReadOnlyOrAFolder) {
    std::filesystem::permissions(m_file, perms::owner_read);
    const auto readOnly = saveFile(m_file.string(), asBytes("new"));
    ASSERT_FALSE(readOnly);
    EXPECT_THAT(readOnly.error().text(), ::testing::EndsWith("it is read-only"));
    EXPECT_EQ(text(), "old");
    std::filesystem::permissions(m_file, perms::owner_all);  // Windows does not delete a read-only file
    const auto folder = saveFile(m_folder.string(), asBytes("new"));
    ASSERT_FALSE(folder);
    EXPECT_THAT(folder.error().text(), ::testing::EndsWith("not a regular file"));
}

}  // namespace
}  // namespace brokerscope
