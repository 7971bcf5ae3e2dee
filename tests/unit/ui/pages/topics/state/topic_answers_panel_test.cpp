#include "ui/pages/topics/state/topic_answers_panel.h"

#include "tests/unit/core/workbench/topics/written_topic.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/state/topic_answer_models.h"
#include "ui/widgets/title_bar.h"

#include <QTableView>
#include <QTest>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;
using ::testing::HasSubstr;

// "tx-1" of producer 4711, Ongoing.
ByteBuffer ongoingTransaction() {
    FieldBytes value;
    value.int16(0).int64(4711).int16(3).int32(60'000).int8(1);
    value.int32(1).classicString("orders").int32(1).int32(0);
    WrittenBatch batch;
    batch.records = {{FieldBytes().int16(0).classicString("tx-1").take(), value.int64(5).int64(0).take()}};
    return sealed(batch, 0);
}

class TopicAnswersPanelTest : public ::testing::Test {
protected:
    void SetUp() override {
        logs.write("__transaction_state-4", ongoingTransaction());
        TopicListModel topics;
        QObject::connect(&directory, &TopicDirectory::filesListed, &topics, &TopicListModel::addFiles);
        directory.open(QString::fromStdString(logs.path()));
        ASSERT_TRUE(QTest::qWaitFor([&] { return topics.rowCount() == 1; }));
        topic = *topics.topic(topics.index(0, 0));
    }
    void read(std::shared_ptr<const ClusterSnapshot> cluster) {
        tab.clear();
        tab.load(topic, std::move(cluster));
        ASSERT_TRUE(QTest::qWaitFor([this] { return panel.questions().rowCount() > 0; }));
        panel.questionTable().setCurrentIndex(panel.questions().indexOf(TopicQuestion::HangingTransactions));
    }
    std::string facts() const { return panel.titleBar().facts().toStdString(); }

    WrittenLogs logs{"topic-checks"};
    ListedTopic topic;
    Workbench workbench;
    TopicDirectory directory{workbench, testing::reading()};
    OverviewTab tab{workbench, testing::reading(), directory, nullptr};
    TopicAnswersPanel& panel = tab.checks();
};

TEST_F(TopicAnswersPanelTest, WhatHangsComesFromTheCluster) {
    read(std::make_shared<const ClusterSnapshot>());
    EXPECT_THAT(facts(), HasSubstr("querying brokers"));
    Q_EMIT directory.hangingFound({{{{"orders", 2, 4711, 12, 3, 1000, 0}}}, {}});
    ASSERT_TRUE(QTest::qWaitFor([this] { return panel.answers().rowCount() == 1; }));
    const auto cell = [this](int column) { return panel.answers().index(0, column).data().toString().toStdString(); };
    EXPECT_THAT(facts(), HasSubstr("other transactions may appear to be hanging"));
    EXPECT_EQ(cell(0), "4711");
    EXPECT_EQ(cell(2), "orders");
    EXPECT_EQ(cell(4), "12");
    EXPECT_EQ(cell(6), "tx-1");
    EXPECT_TRUE(panel.answers().index(0, 0).data(TopicAnswerModel::ProblemRole).toBool());
}

TEST_F(TopicAnswersPanelTest, WhyItIsNotKnown) {
    read(nullptr);
    EXPECT_THAT(facts(), HasSubstr("requires a connection to the cluster"));
    read(std::make_shared<const ClusterSnapshot>());
    Q_EMIT directory.hangingFound({std::nullopt, QStringLiteral("ListTransactions of broker 2: timed out")});
    EXPECT_TRUE(QTest::qWaitFor([this] { return facts().find("broker 2: timed out") != std::string::npos; }))
        << facts();
    const QModelIndex question = panel.questions().indexOf(TopicQuestion::HangingTransactions);
    EXPECT_EQ(question.siblingAtColumn(TopicQuestionModel::CountColumn).data().toString(), QStringLiteral("?"));
}

}  // namespace
}  // namespace brokerscope
