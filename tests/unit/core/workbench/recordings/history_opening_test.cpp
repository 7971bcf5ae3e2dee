#include "core/workbench/recordings/history_opening.h"

#include "tests/support/full_disk.h"

#include <QDir>
#include <QTemporaryDir>
#include <filesystem>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

Exchange requestWithId(std::uint8_t correlationId) {
    Exchange exchange;
    exchange.apiKey = 18;
    exchange.correlationId = correlationId;
    exchange.request =
        std::make_shared<const ByteBuffer>(ByteBuffer{0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, correlationId, 0, 0});
    return exchange;
}

TEST(SharedHistory, ASecondProgramHasOneThatTheNextStartTakesOver) {
    const QTemporaryDir folder;
    const auto open = [path = folder.filePath(QStringLiteral("history.bsrec")).toStdString()] {
        return openHistory(path, SchemaRegistry::embedded(), {}).takeResult().value();
    };
    auto first = open();
    auto second = open();
    ASSERT_TRUE(first->add(requestWithId(1)));
    ASSERT_TRUE(second->add(requestWithId(2)));
    first.reset();
    EXPECT_EQ(open()->list()->size(), 1U) << "the second program still runs";
    second.reset();
    EXPECT_EQ(open()->list()->size(), 2U);
    EXPECT_EQ(open()->list()->size(), 2U);
    EXPECT_FALSE(QDir(folder.path()).exists(QStringLiteral("history-2.bsrec")));
}

class MovedHistory : public ::testing::Test {
protected:
    void SetUp() override { store(formerPath(), {1, 2, 3}); }

    std::string localPath() const { return m_folder.path().toStdString() + "/local/history.bsrec"; }
    std::string formerPath() const { return m_folder.path().toStdString() + "/roaming/history.bsrec"; }
    static std::shared_ptr<ExchangeHistory> open(const std::string& path, const std::string& former = {}) {
        return openHistory(path, SchemaRegistry::embedded(), {}, former).takeResult().value();
    }
    std::shared_ptr<ExchangeHistory> start() const { return open(localPath(), formerPath()); }
    static void store(const std::string& path, const std::vector<std::uint8_t>& ids) {
        const auto history = open(path);
        for (const std::uint8_t id : ids) {
            EXPECT_TRUE(history->add(requestWithId(id)));
        }
    }
    // The correlation ids in the stored bytes, oldest first.
    static std::vector<int> idsIn(const std::shared_ptr<ExchangeHistory>& history) {
        constexpr std::size_t kIdByte = 11;
        const ExchangeHistory::List list = history->list();
        std::vector<int> ids;
        for (const HistorySummary& summary : *list) {
            ids.push_back(history->load(summary.id).value().exchange.request->at(kIdByte));
        }
        return ids;
    }

private:
    QTemporaryDir m_folder;
};

TEST_F(MovedHistory, TheFormerFilesMoveInTheirOrder) {
    auto running = open(formerPath());
    store(formerPath(), {4});  // into history-2.bsrec
    running.reset();
    auto history = start();
    ASSERT_TRUE(history->add(requestWithId(5)));
    EXPECT_EQ(idsIn(history), (std::vector{1, 2, 3, 4, 5}));
    EXPECT_TRUE(std::filesystem::is_empty(std::filesystem::path(formerPath()).parent_path()));
    history.reset();
    EXPECT_EQ(idsIn(start()), (std::vector{1, 2, 3, 4, 5}));
}

TEST_F(MovedHistory, AnInterruptionAtAnyPointLosesAndRepeatsNothing) {
    namespace fs = std::filesystem;
    constexpr std::uintmax_t kStepBytes = 23;
    const std::string former = formerPath() + ".saved";
    const std::string local = localPath() + ".saved";
    fs::copy_file(formerPath(), former);
    ASSERT_EQ(idsIn(start()), (std::vector{1, 2, 3}));
    fs::copy_file(localPath(), local);
    for (std::uintmax_t size = fs::file_size(local); size >= kRecordingHeadBytes; size -= kStepBytes) {
        fs::copy_file(former, formerPath());
        fs::copy_file(local, localPath(), fs::copy_options::overwrite_existing);
        fs::resize_file(localPath(), size);
        EXPECT_EQ(idsIn(start()), (std::vector{1, 2, 3})) << size;
        ASSERT_FALSE(fs::exists(formerPath())) << size;
        EXPECT_EQ(idsIn(start()), (std::vector{1, 2, 3})) << size;
    }
}

TEST_F(MovedHistory, TheFileOfARunningProgramMovesAfterItsEnd) {
    auto earlierRelease = open(formerPath());
    auto history = start();
    EXPECT_FALSE(history->status().error);
    ASSERT_TRUE(history->add(requestWithId(9)));
    ASSERT_TRUE(earlierRelease->add(requestWithId(4)));
    earlierRelease.reset();
    EXPECT_THAT(idsIn(start()), ::testing::IsEmpty()) << "only the program that has the main file moves any";
    history.reset();
    EXPECT_EQ(idsIn(start()), (std::vector{9, 1, 2, 3, 4}));
}

TEST_F(MovedHistory, WhereBothFoldersAreOneTheFileStays) {
    EXPECT_EQ(idsIn(open(formerPath(), formerPath())), (std::vector{1, 2, 3}));
    EXPECT_EQ(idsIn(open(formerPath())), (std::vector{1, 2, 3}));
}

#ifndef _WIN32
TEST_F(MovedHistory, AFullDiskLeavesTheFormerFileAndNamesIt) {
    std::optional<testing::FullDisk> full(std::filesystem::file_size(formerPath()) - 1);
    auto history = start();
    full.reset();
    EXPECT_EQ(history->status().error.value().text(),
              "Earlier requests remain in " + formerPath() + ": cannot write " + localPath() + ": File too large");
    EXPECT_EQ(history->status().fileBytes, kRecordingHeadBytes);
    history.reset();
    EXPECT_EQ(idsIn(start()), (std::vector{1, 2, 3}));
}
#endif

}  // namespace
}  // namespace brokerscope
