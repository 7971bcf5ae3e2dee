#include "ui/pages/topics/topic_rows_view.h"

#include "tests/unit/core/workbench/topics/written_topic.h"
#include "ui/pages/topics/key_placement_label.h"
#include "ui/parts/filter_field.h"

#include <QScrollBar>
#include <QTableView>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;

class TopicRowsViewTest : public ::testing::Test {
protected:
    TopicRowsViewTest() {
        view.resize(900, 400);
        view.show();
        EXPECT_TRUE(QTest::qWaitForWindowExposed(&view));
        view.begin({&SchemaRegistry::embedded(), "orders", "", {}}, true);
    }
    void appendRecords(int count) {
        WrittenBatch batch;
        for (int i = 0; i < count; ++i) {
            batch.records.push_back(plainRecord("k", "v"));
        }
        addBatch(m_builder, 0, sealed(batch, m_offset));
        m_offset += count;
        const int before = view.model().rowCount();
        view.append({m_builder.take()});
        ASSERT_TRUE(QTest::qWaitFor([&] { return view.model().rowCount() == before + count; }));
    }
    QScrollBar& bar() { return *view.table().verticalScrollBar(); }
    bool isAtEnd() {
        return QTest::qWaitFor([&] { return bar().maximum() > 0 && bar().value() == bar().maximum(); }, 1000);
    }

    TopicRowsView view;

private:
    TopicRowBuilder m_builder{SchemaRegistry::embedded(), {}};
    std::int64_t m_offset = 0;
};

TEST_F(TopicRowsViewTest, ThePartitionerIsMentionedOnlyIfTheKeysDoNotFit) {
    for (const bool fits : {true, false}) {
        int partitions = 2;
        const auto isInFirst = [&partitions](const auto& known) {
            return keyPartition(known.partitioner, asBytes(std::string_view("k")), partitions) == 0;
        };
        while (std::ranges::any_of(kPartitioners, isInFirst) != fits) {
            ++partitions;
        }
        view.begin({&SchemaRegistry::embedded(), "orders", "", {}}, false, partitions);
        appendRecords(1);
        ASSERT_TRUE(QTest::qWaitFor([this] { return view.keys().text().contains(u"partitioner"); }));
        EXPECT_EQ(view.keys().isVisible(), !fits) << view.keys().text().toStdString();
    }
}

TEST_F(TopicRowsViewTest, FollowsWhatComes) {
    appendRecords(100);
    EXPECT_TRUE(isAtEnd());
    appendRecords(100);
    EXPECT_TRUE(isAtEnd());
}

// The rows come from the pool then.
TEST_F(TopicRowsViewTest, FollowsWhatAFilterLetsThrough) {
    view.setFilterText(QStringLiteral("offset>=0"));
    ASSERT_TRUE(view.filter().problem().isEmpty());
    appendRecords(100);
    EXPECT_TRUE(isAtEnd());
    appendRecords(100);
    EXPECT_TRUE(isAtEnd());
}

TEST_F(TopicRowsViewTest, TheSelectionSurvivesAFilterThatHidesIt) {
    appendRecords(300);
    view.table().setCurrentIndex(view.model().index(120, 0));
    for (const char* filter : {"offset>100", "offset<50", ""}) {
        view.setFilterText(QLatin1String(filter));
        ASSERT_TRUE(QTest::qWaitFor([&] { return view.model().waitingCount() == 0; }));
        const bool isHidden = view.model().rowCount() == 50;
        EXPECT_EQ(view.selected().isValid() ? view.selected().row->offset : -1, isHidden ? -1 : 120) << filter;
    }
    QCoreApplication::processEvents();
    EXPECT_TRUE(view.table().viewport()->rect().intersects(view.table().visualRect(view.table().currentIndex())));
}

TEST_F(TopicRowsViewTest, WhoScrolledUpStaysThere) {
    appendRecords(100);
    ASSERT_TRUE(isAtEnd());
    bar().setValue(3);
    appendRecords(100);
    ASSERT_TRUE(QTest::qWaitFor([&] { return bar().maximum() > 150; }));
    EXPECT_EQ(bar().value(), 3);
}

}  // namespace
}  // namespace brokerscope
