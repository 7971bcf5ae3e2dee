#include "ui/pages/groups/stars/now_changes.h"

#include "tests/unit/ui/pages/groups/story_feed.h"

#include <gmock/gmock.h>
#include <set>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class NowChangesTest : public ::testing::Test {
protected:
    // The notifications while the groups have these verdicts for so long.
    std::vector<std::string> during(int seconds, const std::map<std::string, LagState>& verdicts) {
        std::vector<GroupHealth> groups;
        groups.reserve(verdicts.size());
        for (const auto& [name, verdict] : verdicts) {
            groups.push_back(
                {.listing = stories::listingOf(name, GroupType::Consumer, "Stable", 1), .verdict = verdict});
            groups.back().listing.row.state = verdict == LagState::Stopped ? "Empty" : "Stable";
        }
        const auto isWanted = [this](const std::string& group) { return m_starred.contains(group); };
        std::vector<std::string> texts;
        for (int second = 0; second < seconds; ++second) {
            m_nowMs += 1'000;
            if (const auto due = m_changes.update(groups, isWanted, m_nowMs); !due.empty()) {
                texts.push_back(nowChangesText(due).toStdString());
            }
        }
        return texts;
    }
    void star(const std::string& group) { m_starred.insert(group); }
    void interrupt() { m_changes.interrupt(); }

private:
    NowChanges m_changes;
    std::set<std::string> m_starred{"a", "b"};
    std::int64_t m_nowMs = 0;
};

TEST_F(NowChangesTest, AProblemAndItsEndAreReportedOnceEach) {
    EXPECT_THAT(during(5, {{"a", LagState::Stuck}}), IsEmpty());
    EXPECT_THAT(during(60, {{"a", LagState::Ok}}), IsEmpty());
    EXPECT_THAT(during(300, {{"a", LagState::Stopped}}), ElementsAre("a needs attention: stopped · Empty"));
    EXPECT_THAT(during(300, {{"a", LagState::Stuck}}), IsEmpty());
    EXPECT_THAT(during(300, {{"a", LagState::Ok}}), ElementsAre("a has recovered"));
}

TEST_F(NowChangesTest, ManyAtOnceAreOneNotification) {
    EXPECT_THAT(during(7, {{"a", LagState::Stopped}, {"b", LagState::Ok}, {"c", LagState::Stopped}}), IsEmpty());
    EXPECT_THAT(during(90, {{"a", LagState::Stopped}, {"b", LagState::Stopped}, {"c", LagState::Stopped}}),
                ElementsAre("2 groups need attention: a, b"));
    EXPECT_THAT(during(7, {{"a", LagState::Ok}, {"b", LagState::Stopped}}), IsEmpty());
    EXPECT_THAT(during(90, {{"a", LagState::Ok}, {"b", LagState::Ok}}), ElementsAre("2 groups have recovered: a, b"));
}

TEST_F(NowChangesTest, KnowingLessIsNoRecovery) {
    EXPECT_EQ(during(20, {{"a", LagState::Stuck}}).size(), 1U);
    EXPECT_THAT(during(300, {{"a", LagState::Unknown}}), IsEmpty());
    EXPECT_THAT(during(300, {}), IsEmpty());
    EXPECT_THAT(during(20, {{"a", LagState::Ok}}), IsEmpty());
    interrupt();
    EXPECT_THAT(during(20, {{"a", LagState::Ok}}), IsEmpty());
    EXPECT_THAT(during(300, {{"a", LagState::Stuck}}), IsEmpty());
}

TEST_F(NowChangesTest, AGroupThatFlapsStaysReportedUntilItIsWell) {
    std::size_t count = 0;
    for (int round = 0; round < 20; ++round) {
        count += during(60, {{"a", LagState::Growing}}).size();
        count += during(60, {{"a", LagState::Ok}}).size();
    }
    EXPECT_EQ(count, 3U);
    EXPECT_THAT(during(600, {{"a", LagState::Ok}}), ElementsAre("a has recovered"));
}

TEST_F(NowChangesTest, AGroupThatIsStarredDuringItsProblemReportsOnlyItsRecovery) {
    EXPECT_THAT(during(60, {{"c", LagState::Stuck}}), IsEmpty());
    star("c");
    EXPECT_THAT(during(60, {{"c", LagState::Stuck}}), IsEmpty());
    EXPECT_THAT(during(60, {{"c", LagState::Ok}}), ElementsAre("c has recovered"));
}

}  // namespace
}  // namespace brokerscope
