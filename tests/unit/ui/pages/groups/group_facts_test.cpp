#include "ui/pages/groups/group_facts.h"

#include "tests/unit/core/groups/group_story.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(FactsOfAGroup, SayDeletedOfOneThatIsAndNotAtTheEndOfAFile) {
    stories::GroupStory records(GroupType::Classic);
    const auto facts = [&records] {
        GroupTimeline timeline = stories::timelineOf(records.events());
        timeline.finish();
        return groupFacts(nullptr, timeline.snapshot().get());
    };
    records.at(1'000).group("Empty", 2);
    EXPECT_TRUE(facts().contains(u"Empty"));
    records.at(2'000).say(GroupGone{});
    EXPECT_TRUE(facts().contains(u"deleted"));
}

}  // namespace

}  // namespace brokerscope
