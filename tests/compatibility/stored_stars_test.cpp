#include "ui/pages/groups/stars/star_folder.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(StoredStars, Version1Opens) {
    StarFolder folder(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/stars_version_1"), {});
    folder.load();
    EXPECT_TRUE(folder.takeProblems().isEmpty());
    ASSERT_TRUE(folder.starred().contains("mail.dispatcher"));
    const std::vector<InvestigationEvent>& events = folder.starred().at("mail.dispatcher").events;
    ASSERT_EQ(events.size(), 2U);
    const InvestigationEvent& outage = events.front();
    EXPECT_EQ(outage.fromMs, 1'799'148'911'240);
    EXPECT_EQ(outage.kind, EventKind::Outage);
    EXPECT_EQ(outage.severity, Severity::Warning);
    EXPECT_EQ(outage.summary, "mail-1 left; 1 joined later");
    EXPECT_EQ(outage.rebalances, 2U);
    EXPECT_EQ(outage.cost.partitionMs, (Figure{.value = 530'260, .bound = Figure::Bound::About}));
    EXPECT_EQ(outage.peakLag, (Figure{.value = 428, .bound = Figure::Bound::AtLeast}));
}

}  // namespace
}  // namespace brokerscope
