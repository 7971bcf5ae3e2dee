#include "ui/pages/groups/stars/watch_gaps.h"

#include "tests/unit/ui/pages/groups/story_feed.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class WatchGapsTest : public ::testing::Test {
protected:
    // The notifications while the groups have these problems for so long. All but "other" are starred.
    std::vector<std::string> during(int seconds, const std::map<std::string, std::string>& problems,
                                    const std::string& failure = {}) {
        std::vector<GroupHealth> groups;
        for (const auto& [name, problem] : problems) {
            groups.push_back({.listing = stories::listingOf(name, GroupType::Consumer, "Stable", 1)});
            groups.back().listing.row.problem = problem;
        }
        const auto isStarred = [](const std::string& group) { return group != "other"; };
        std::vector<std::string> texts;
        for (int second = 0; second < seconds; ++second) {
            m_nowMs += 1'000;
            if (const auto due = m_gaps.update(groups, failure, isStarred, m_nowMs); !due.empty()) {
                texts.push_back(watchGapsText(due).toStdString());
            }
        }
        return texts;
    }
    void interrupt() { m_gaps.interrupt(); }

private:
    WatchGaps m_gaps;
    std::int64_t m_nowMs = 0;
};

TEST_F(WatchGapsTest, EachOutageOfTheClusterIsReportedOnce) {
    const std::map<std::string, std::string> groups{{"a", ""}, {"b", ""}, {"other", ""}};
    EXPECT_THAT(during(60, groups), IsEmpty());
    EXPECT_THAT(during(25, groups, "refused"), IsEmpty());
    EXPECT_THAT(during(1, groups), IsEmpty());
    EXPECT_THAT(during(25, groups, "refused"), IsEmpty());
    EXPECT_THAT(during(900, groups, "refused"), ElementsAre("a, b can no longer be watched: refused"));
    EXPECT_THAT(during(10, groups), IsEmpty());
    EXPECT_THAT(during(900, groups, "timed out"), IsEmpty()) << "it is the same outage";
    EXPECT_THAT(during(60, groups), IsEmpty());
    EXPECT_THAT(during(900, groups, "timed out"), ElementsAre("a, b can no longer be watched: timed out"));
}

TEST_F(WatchGapsTest, TheGroupsOfALostCoordinatorAreOneNotification) {
    EXPECT_THAT(during(1, {{"a", ""}, {"b", ""}, {"c", ""}}), IsEmpty());
    EXPECT_THAT(during(10, {{"a", "no\nresponse"}, {"b", ""}, {"c", ""}}), IsEmpty());
    EXPECT_THAT(during(900, {{"a", "no\nresponse"}, {"b", "no\nresponse"}, {"c", ""}}),
                ElementsAre("a, b can no longer be watched: no\\x0aresponse"));
}

TEST_F(WatchGapsTest, AGroupThatHasNoStarOrWasNeverWatchedIsNotReported) {
    EXPECT_THAT(during(1, {{"a", "GROUP_AUTHORIZATION_FAILED"}, {"other", ""}}), IsEmpty());
    EXPECT_THAT(during(900, {{"a", "GROUP_AUTHORIZATION_FAILED"}, {"other", "NOT_COORDINATOR"}}), IsEmpty());
}

TEST_F(WatchGapsTest, AfterAPauseAGapMustLastAnew) {
    EXPECT_THAT(during(1, {{"a", ""}}), IsEmpty());
    EXPECT_THAT(during(25, {{"a", "refused"}}), IsEmpty());
    interrupt();
    EXPECT_THAT(during(25, {{"a", "refused"}}), IsEmpty());
    EXPECT_THAT(during(10, {{"a", "refused"}}), ElementsAre("a can no longer be watched: refused"));
}

}  // namespace
}  // namespace brokerscope
