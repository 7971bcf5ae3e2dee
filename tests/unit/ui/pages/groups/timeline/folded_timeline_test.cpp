#include "ui/pages/groups/timeline/timeline_view.h"

#include "tests/support/spoken_step.h"
#include "tests/unit/core/groups/sources/known_rebalances.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/drawing/timeline_colours.h"
#include "ui/pages/groups/timeline/event_flags.h"
#include "ui/pages/groups/timeline_tips.h"
#include "ui/style/application_style.h"
#include "ui/style/palette.h"

#include <QApplication>
#include <QScrollBar>
#include <QTest>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::kZero;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr std::int64_t kRolloutMs = 300'000;
using PodName = std::function<std::string(int generation, int pod)>;

std::string replicaSetPod(int generation, int pod) {
    return "enricher-set" + std::to_string(generation) + "-pod" + std::to_string(pod);
}

// Each pod has the partition of its number. Every five minutes all are replaced within 40 s, the last one first. A
// partition then has no owner for 200 ms, and in the second rollout for 20 s.
SharedTimeline rollouts(int pods, int count, const PodName& clientId = replicaSetPod) {
    std::multimap<std::int64_t, std::function<void(stories::GroupStory&, int)>> steps;
    for (int generation = 0; generation <= count; ++generation) {
        for (int pod = 0; pod < pods; ++pod) {
            const std::int64_t joinMs = generation == 0 ? 0 : (generation * kRolloutMs) + (pod * 40'000LL / pods);
            const int partition = generation % 2 == 0 ? pod : pods - 1 - pod;
            steps.emplace(joinMs + (generation == 2 ? 20'000 : 200), [=](stories::GroupStory& story, int epoch) {
                MemberStatus status = stories::has(replicaSetPod(generation, pod), epoch, {partition});
                status.clientId = clientId(generation, pod);
                story.member(status);
            });
            const auto leave = [=](stories::GroupStory& story, int /*epoch*/) {
                story.gone(replicaSetPod(generation - 1, pods - 1 - pod), GroupReason::Left);
            };
            if (generation > 0) {
                steps.emplace(joinMs, leave);
            }
        }
    }
    stories::GroupStory story(GroupType::Consumer);
    int epoch = 0;
    for (const auto& [timeMs, step] : steps) {
        ++epoch;
        step(story.at(kZero + timeMs), epoch);
        story.group("Stable", epoch, epoch);
    }
    story.at(kZero + ((count + 1) * kRolloutMs)).group("Stable", epoch, epoch);
    return stories::timelineOf(story.events()).snapshot();
}

std::vector<std::size_t> foldSizes(const MemberFolds& folds) {
    std::vector<std::size_t> sizes;
    sizes.reserve(folds.list.size());
    for (const MemberFold& fold : folds.list) {
        sizes.push_back(fold.byJoin.size());
    }
    return sizes;
}

TEST(MemberFolds, FormerMembersAreFoldedOnceThereHaveBeenMoreThanSix) {
    EXPECT_TRUE(memberFolds(*rollouts(3, 1)).list.empty());
    EXPECT_THAT(foldSizes(memberFolds(*rollouts(4, 2))), ElementsAre(4, 4));
    EXPECT_EQ(memberFolds(*rollouts(4, 2)).ownRows.size(), 4U);
    EXPECT_THAT(foldSizes(memberFolds(*rollouts(9, 1))), ElementsAre(9, 9));
}

TEST(MemberFolds, PodsAreFoldedByReplicaSetAndBothEdgesAreStaircases) {
    const SharedTimeline timeline = rollouts(16, 2);
    const MemberFolds folds = memberFolds(*timeline);
    ASSERT_THAT(foldSizes(folds), ElementsAre(16, 16, 16));
    EXPECT_EQ(folds.prefix, "enricher-");
    const MemberFold& middle = folds.list[1];
    EXPECT_EQ(middle.stem, "enricher-set1");
    EXPECT_EQ(timeline->lanes.members[middle.byJoin.front()].clientId, "enricher-set1-pod0");
    EXPECT_EQ(timeline->lanes.members[middle.byDeparture.front()].clientId, "enricher-set1-pod15");
}

TEST(MemberFolds, NamesThatTellNothingAreFoldedByEvent) {
    const PodName identical = [](int /*generation*/, int /*pod*/) { return std::string("rdkafka"); };
    const PodName numbered = [](int /*generation*/, int pod) { return "app-" + std::to_string(pod); };
    for (const PodName& name : {identical, numbered}) {
        EXPECT_THAT(foldSizes(memberFolds(*rollouts(16, 2, name))), ElementsAre(16, 16, 16));
    }
}

TEST(EventFlags, AWarningKeepsItsLabelAndTheOtherEventItsBar) {
    const std::vector<InvestigationEvent> events{
        {.fromMs = 1000, .toMs = 1100, .group = "g", .caption = "Deployment"},
        {.fromMs = 1200, .toMs = 1300, .severity = Severity::Warning, .group = "g", .caption = "Deployment, timeouts"},
        {.fromMs = 1400, .toMs = 1500, .message = "It has no caption."}};
    const TimelineFrame frame{.size = {1000, 400}};
    TimeScale scale;
    scale.setWidth(frame.timeWidth());
    scale.show(1000, 20'000);
    std::vector<EventFlag> flags = layOutFlags(events, frame, scale, 20'000);
    ASSERT_EQ(flags.size(), 2U);
    EXPECT_EQ(flags[0].event, &events[1]);
    EXPECT_FALSE(flags[0].label.isEmpty());
    EXPECT_TRUE(flags[1].label.isEmpty());
    EXPECT_EQ(flagAt(flags, frame, flags[1].bar.topLeft()), events.data());
    scale.show(900, 1400);
    flags = layOutFlags(events, frame, scale, 20'000);
    EXPECT_FALSE(flags[1].label.isEmpty());
}

class FoldedTimeline : public ::testing::Test {
protected:
    void SetUp() override {
        applyStyle(*qApp, Theme::Light);
        m_view.setWords(timelineWords(m_view, [this] { return m_view.shown()->lastMs; }));
        m_view.resize(1050, 310);
        m_view.show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(&m_view));
        show(rollouts(16, 2));
    }
    void show(const SharedTimeline& timeline) {
        m_view.setTimeline(timeline, false, std::make_shared<const GroupNow>(timeline, GroupLag(), false));
    }
    void click(QPoint point) { QTest::mouseClick(m_view.viewport(), Qt::LeftButton, Qt::NoModifier, point); }
    LaneRow fold(int number) const { return m_view.rows().row(2 + number); }
    LaneRow topic() const { return m_view.rows().row(m_view.rows().rowCount() - 1); }
    QRect track() const { return {0, m_view.rowRect({}).top() - 20, m_view.width(), 20}; }
    int pixels(const QColor& colour, const QRect& row, int rollout) const {
        const QImage image = m_view.viewport()->grab().toImage();
        const std::int64_t fromMs = kZero + (rollout * kRolloutMs);
        int count = 0;
        for (int x = m_view.xOf(fromMs); x <= m_view.xOf(fromMs + 60'000); ++x) {
            for (int y = row.top(); y <= row.bottom(); ++y) {
                count += image.pixelColor(x, y) == colour ? 1 : 0;
            }
        }
        return count;
    }

    TimelineView m_view;
    const Palette& m_palette = Palette::light();
};

TEST_F(FoldedTimeline, OnlyTheHarmfulRolloutIsRedAndAShortPauseGetsAPixel) {
    for (const QRect& row : {track(), m_view.rowRect(topic())}) {
        EXPECT_EQ(pixels(m_palette.error, row, 1), 0);
        EXPECT_GT(pixels(m_palette.error, row, 2), 0);
    }
    EXPECT_GT(pixels(pauseColour(m_palette), track(), 1), 0);
    EXPECT_EQ(m_view.unread().maximum(), 16);
    EXPECT_EQ(m_view.unread().peak(kZero + kRolloutMs, kZero + kRolloutMs + 60'000).partitions, 1);
    EXPECT_EQ(m_view.unread().latest().partitions, 0);
}

TEST_F(FoldedTimeline, TwoHundredMembersFitWithoutScrolling) {
    show(rollouts(200, 3));
    ASSERT_EQ(m_view.rows().rowCount(), 7);
    EXPECT_EQ(m_view.verticalScrollBar()->maximum(), 0);
    EXPECT_GE(m_view.rowRect(fold(0)).height(), 20);
    const auto status = [this](int number) {
        return m_view.statuses()->ofMembers(m_view.folded()->foldOf(fold(number))->byJoin, 0).texts.value(0);
    };
    EXPECT_EQ(status(0), u"200 left");
    EXPECT_EQ(status(3), u"200 running");
}

TEST_F(FoldedTimeline, AFoldOpensByClickAndBySpaceWithoutMovingItself) {
    const LaneRow row = fold(1);
    const QRect place = m_view.rowRect(row);
    click({40, place.center().y()});
    EXPECT_EQ(m_view.rows().members().size(), 16U);
    EXPECT_EQ(m_view.rowRect(row).top(), place.top());
    m_view.selectRow(row);
    EXPECT_THAT(testing::spokenStep(m_view), HasSubstr("enricher-set1. 16 left"));
    QTest::keyClick(&m_view, Qt::Key_Space);
    EXPECT_TRUE(m_view.rows().members().empty());
}

TEST_F(FoldedTimeline, PointingAtAMemberShowsItsPartitionsAndAClickSelectsIt) {
    const QPoint point(m_view.xOf(kZero + kRolloutMs + 100'000), m_view.rowRect(fold(1)).center().y());
    EXPECT_EQ(pixels(m_palette.ok, m_view.rowRect(topic()), 1), 0);
    QTest::mouseMove(m_view.viewport(), point);
    EXPECT_GT(pixels(m_palette.ok, m_view.rowRect(topic()), 1), 0);
    click(point);
    EXPECT_EQ(m_view.selection().row.value_or(LaneRow()).kind, LaneKind::Member);
    EXPECT_TRUE(m_view.evidence());
    EXPECT_TRUE(m_view.rows().members().empty());
}

TEST_F(FoldedTimeline, ColourByOwnerIsALinkAndAKey) {
    const QRect heading = m_view.rowRect({.kind = LaneKind::MembersHeading, .index = 0});
    click({heading.right() - 30, heading.center().y()});
    EXPECT_EQ(m_view.folded(), nullptr);
    EXPECT_EQ(m_view.rows().members().size(), 48U);
    QTest::keyClick(&m_view, Qt::Key_C);
    EXPECT_NE(m_view.folded(), nullptr);
}

TEST_F(FoldedTimeline, ANewFoldWaitsUntilThePointerHasLeft) {
    const int rows = m_view.rows().rowCount();
    QTest::mouseMove(m_view.viewport(), m_view.rowRect(topic()).center());
    const SharedTimeline later = rollouts(16, 3);
    m_view.refresh(later, later->lastMs);
    EXPECT_EQ(m_view.rows().rowCount(), rows);
    QEvent leave(QEvent::Leave);
    QApplication::sendEvent(m_view.viewport(), &leave);
    m_view.refresh(later, later->lastMs + 1000);
    EXPECT_EQ(m_view.rows().rowCount(), rows + 1);
}

}  // namespace
}  // namespace brokerscope
