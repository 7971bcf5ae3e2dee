#include "ui/pages/groups/group_selection.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class GroupSelectionTest : public ::testing::Test {
protected:
    static constexpr std::int64_t kStartMs = 1'000'000;
    static constexpr std::int64_t kExpiryMs = kStartMs + GroupSelection::kProvisionalMs;
    static constexpr GroupSelection::Listing kLiveWithoutMembers{.isLive = true, .hasMembers = false};
    static constexpr GroupSelection::Listing kLiveWithMembers{.isLive = true, .hasMembers = true};
    static constexpr GroupSelection::Listing kFileWithoutMembers{.isLive = false, .hasMembers = false};
    static constexpr GroupSelection::Listing kFileWithMembers{.isLive = false, .hasMembers = true};

    void selectAutomatically(GroupSelection::Listing listing) {
        ASSERT_TRUE(m_selection.needsAutomatic(listing, kStartMs));
        m_selection.select("orders");
        m_selection.markAutomatic(listing, kStartMs);
        ASSERT_TRUE(m_selection.isAutomatic());
    }

    GroupSelection m_selection;
};

TEST_F(GroupSelectionTest, EmptyGroupIsReplacedOnlyIfMembersJoinInTime) {
    selectAutomatically(kLiveWithoutMembers);
    EXPECT_FALSE(m_selection.needsAutomatic(kLiveWithoutMembers, kExpiryMs - 1));
    EXPECT_TRUE(m_selection.needsAutomatic(kLiveWithMembers, kExpiryMs - 1));
    EXPECT_FALSE(m_selection.needsAutomatic(kLiveWithMembers, kExpiryMs));
}

TEST_F(GroupSelectionTest, GroupWithMembersStaysUntilItIsMadeProvisional) {
    selectAutomatically(kLiveWithMembers);
    EXPECT_FALSE(m_selection.needsAutomatic(kLiveWithMembers, kStartMs));
    m_selection.makeProvisional(kStartMs);
    EXPECT_TRUE(m_selection.needsAutomatic(kLiveWithMembers, kStartMs));
}

TEST_F(GroupSelectionTest, SelectionInAFileIsFinal) {
    selectAutomatically(kFileWithoutMembers);
    EXPECT_FALSE(m_selection.needsAutomatic(kFileWithMembers, kStartMs));
}

TEST_F(GroupSelectionTest, UserSelectionOfAnotherGroupIsFinal) {
    selectAutomatically(kLiveWithoutMembers);
    EXPECT_FALSE(m_selection.select("orders"));
    EXPECT_TRUE(m_selection.isAutomatic());
    EXPECT_TRUE(m_selection.select("billing"));
    EXPECT_EQ(m_selection.group(), "billing");
    EXPECT_FALSE(m_selection.isAutomatic());
    EXPECT_FALSE(m_selection.needsAutomatic(kLiveWithMembers, kStartMs));
}

TEST_F(GroupSelectionTest, RequestForTheSelectedGroupMakesItFinal) {
    selectAutomatically(kLiveWithoutMembers);
    m_selection.request("orders", true);
    EXPECT_EQ(m_selection.requested(), "");
    EXPECT_FALSE(m_selection.isAutomatic());
    EXPECT_FALSE(m_selection.needsAutomatic(kLiveWithMembers, kStartMs));
}

TEST_F(GroupSelectionTest, OnlyALiveSourceWaitsForARequestedGroup) {
    m_selection.request("billing", false);
    EXPECT_FALSE(m_selection.needsAutomatic(kLiveWithMembers, kStartMs));
    EXPECT_TRUE(m_selection.needsAutomatic(kFileWithMembers, kStartMs));
    m_selection.request("", false);
    EXPECT_TRUE(m_selection.needsAutomatic(kLiveWithMembers, kStartMs));
}

TEST_F(GroupSelectionTest, RequestSurvivesAChangeOfSource) {
    m_selection.select("orders");
    m_selection.request("billing", false);
    m_selection.clear();
    EXPECT_EQ(m_selection.group(), "");
    EXPECT_EQ(m_selection.requested(), "billing");
}

}  // namespace
}  // namespace brokerscope
