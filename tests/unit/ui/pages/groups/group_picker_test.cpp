#include "tests/unit/ui/pages/groups/story_feed.h"
#include "ui/pages/groups/group_delegate.h"
#include "ui/pages/groups/group_picker.h"

#include <QApplication>
#include <QLineEdit>
#include <QMouseEvent>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

GroupHealth listedAs(const std::string& name, LagState verdict) {
    return {.listing = stories::listingOf(name, GroupType::Consumer, "Stable", 2, 0), .verdict = verdict};
}

std::vector<std::string> namesIn(const GroupPicker& picker) {
    std::vector<std::string> names;
    for (const GroupHealth& group : picker.filteredGroups()) {
        names.push_back(group.listing.group);
    }
    return names;
}

TEST(GroupPicker, NoGroupIsLostWhileVerdictsAndTheFilterChange) {
    constexpr std::array kVerdicts{LagState::Ok, LagState::Ok, LagState::Unknown, LagState::Stuck};
    const std::vector<std::string> names{"a1", "a2", "b1", "b2"};
    for (unsigned seed = 1; seed <= 20; ++seed) {
        std::mt19937 random(seed);
        const auto withAnyVerdict = [&](const std::string& name) {
            return listedAs(name, kVerdicts.at(random() % kVerdicts.size()));
        };
        GroupPicker picker;
        picker.show();
        auto* filter = picker.findChild<QLineEdit*>();
        for (int step = 0; step < 100; ++step) {
            if (step > 0 && random() % 4 == 0) {
                filter->setText(QStringList{QString(), QStringLiteral("a"), QStringLiteral("b1")}.at(
                    static_cast<int>(random() % 3)));
            } else {
                std::vector<GroupHealth> groups;
                std::ranges::transform(names, std::back_inserter(groups), withAnyVerdict);
                picker.setGroups(groups);
            }
            if (random() % 10 == 0) {
                picker.choose(QString::fromStdString(names.at(random() % names.size())));
            }
            if (filter->text().isEmpty()) {
                ASSERT_THAT(namesIn(picker), ::testing::UnorderedElementsAreArray(names)) << seed << ", step " << step;
            }
        }
    }
}

TEST(GroupPicker, StarredGroupsComeFirstAndShowUnderAFoldedHeading) {
    using ::testing::ElementsAre;
    GroupPicker picker;
    picker.resize(200, 600);
    picker.show();
    const std::vector groups{listedAs("a", LagState::Ok), listedAs("b", LagState::Ok), listedAs("c", LagState::Ok),
                             listedAs("x", LagState::Stuck), listedAs("y", LagState::Growing)};
    picker.setGroups(groups);
    picker.setStarred(std::set<std::string>{"b", "c", "y"});
    EXPECT_THAT(namesIn(picker), ElementsAre("y", "x", "b", "c", "a"));
    EXPECT_THAT(picker.visibleGroups(), ElementsAre("b", "c", "x", "y"));
    picker.choose(QStringLiteral("a"));
    EXPECT_THAT(picker.visibleGroups(), ElementsAre("a", "b", "c", "x", "y"));
    picker.choose(QStringLiteral("x"));
    picker.setStarred(std::set<std::string>{"gone"});
    picker.setGroups(groups);
    EXPECT_THAT(picker.visibleGroups(), ElementsAre("gone", "x", "y"));
}

TEST(GroupPicker, AClickOnAStarSelectsNothing) {
    GroupPicker picker;
    picker.show();
    picker.setGroups({listedAs("a", LagState::Ok)});
    picker.setStarred(std::set<std::string>());
    const QSignalSpy starred(&picker, &GroupPicker::starClicked);
    const QSignalSpy chosen(&picker, &GroupPicker::chosen);
    const QTreeView& list = picker.list();
    const QModelIndex row = list.model()->index(0, 0, list.model()->index(1, 0));
    const QRect star = picker.findChild<GroupDelegate*>()->starRect(list.visualRect(row), list.font(), row);
    QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, star.center());
    EXPECT_EQ(starred.count(), 1);
    EXPECT_EQ(chosen.count(), 0);
}

TEST(GroupPicker, RowsHoldStillUnderThePointer) {
    GroupPicker picker;
    picker.setGroups({listedAs("a", LagState::Ok), listedAs("b", LagState::Ok)});
    QMouseEvent move(QEvent::MouseMove, QPointF(9, 9), QPointF(9, 9), Qt::NoButton, Qt::NoButton, Qt::NoModifier);
    QApplication::sendEvent(picker.list().viewport(), &move);
    const std::vector changed{listedAs("a", LagState::Ok), listedAs("b", LagState::Stuck)};
    picker.setGroups(changed);
    EXPECT_THAT(namesIn(picker), ::testing::ElementsAre("a", "b"));
    QEvent leave(QEvent::Leave);
    QApplication::sendEvent(picker.list().viewport(), &leave);
    picker.setGroups(changed);
    EXPECT_THAT(namesIn(picker), ::testing::ElementsAre("b", "a"));
}

}  // namespace
}  // namespace brokerscope
