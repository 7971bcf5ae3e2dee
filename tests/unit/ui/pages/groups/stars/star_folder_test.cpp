#include "ui/pages/groups/stars/star_folder.h"

#include <QDateTime>
#include <QDir>
#include <QTemporaryDir>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class StarFolderTest : public ::testing::Test {
protected:
    static InvestigationEvent resetAt(std::int64_t minute) {
        const std::int64_t timeMs = 1'799'150'400'000 + (minute * 60'000);
        return {.fromMs = timeMs, .toMs = timeMs, .message = "Offsets were reset.", .kind = EventKind::Reset};
    }
    StarFolder opened(const std::string& address = {}) const {
        StarFolder folder(m_data.path(), address);
        folder.load();
        return folder;
    }
    QString onlyFile() const {
        return QDir(m_data.filePath(QStringLiteral("stars"))).entryInfoList(QDir::Files).value(0).filePath();
    }
    QString dataFolder() const { return m_data.path(); }

private:
    QTemporaryDir m_data;
};

TEST_F(StarFolderTest, TwoProgramsKeepEachOthersStarsAndEvents) {
    StarFolder one = opened();
    StarFolder other = opened();
    one.setStarred("../billing", true);
    other.setStarred("mail", true);
    other.setStarred("../billing", true);
    one.record("../billing", {resetAt(1)}, 0);
    other.record("../billing", {resetAt(2)}, 0);
    one.record("../billing", {resetAt(3), resetAt(2), resetAt(1)}, 0);
    other.record("../billing", {resetAt(4), resetAt(2)}, 0);
    other.record("unstarred", {resetAt(4)}, 0);
    const StarFolder later = opened();
    ASSERT_EQ(later.starred().size(), 2U);
    EXPECT_EQ(later.starred().at("../billing").events.size(), 4U);
    EXPECT_TRUE(opened("other-cluster:9092").starred().empty());
}

TEST_F(StarFolderTest, AFileThatCannotBeReadIsReportedOnceAndNotWritten) {
    opened().setStarred("billing", true);
    for (const auto& [text, reason] :
         {std::pair{R"({"version":2})", "was written by a newer release"}, {R"({"vers)", "is damaged"}}) {
        QFile file(onlyFile());
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
        file.close();
        StarFolder folder = opened();
        folder.setStarred("billing", true);
        folder.record("billing", {resetAt(1)}, 0);
        EXPECT_EQ(folder.starred().at("billing").events.size(), 1U);
        folder.setStarred("billing", false);
        const QStringList problems = folder.takeProblems();
        ASSERT_EQ(problems.size(), 1);
        EXPECT_THAT(problems.front().toStdString(), ::testing::HasSubstr(reason));
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        EXPECT_EQ(file.readAll(), text);
    }
}

TEST_F(StarFolderTest, TheEventsOutlastTheirStarByADay) {
    StarFolder folder = opened();
    folder.setStarred("billing", true);
    folder.record("billing", {resetAt(1)}, 0);
    folder.setStarred("billing", false);
    EXPECT_TRUE(opened().starred().empty());
    folder.setStarred("billing", true);
    EXPECT_EQ(folder.starred().at("billing").events.size(), 1U);
    folder.setStarred("billing", false);
    QFile file(onlyFile());
    ASSERT_TRUE(file.open(QIODevice::ReadWrite));
    file.setFileTime(QDateTime::currentDateTime().addDays(-2), QFile::FileModificationTime);
    file.close();
    opened();
    EXPECT_FALSE(file.exists());
}

TEST_F(StarFolderTest, AnOpenWindowDoesNotBringBackWhatWasDeleted) {
    StarFolder folder = opened();
    folder.setStarred("billing", true);
    StarFolder::removeAll(dataFolder());
    folder.record("billing", {resetAt(1)}, 0);
    EXPECT_TRUE(folder.starred().empty());
    EXPECT_TRUE(QDir(dataFolder()).isEmpty());
}

}  // namespace
}  // namespace brokerscope
