#include "core/text/records/answer_text.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kAnswerTimeMs = 1'700'000'000'000;

TEST(AnswerText, TransactionsAndWhatWaitsForThem) {
    TransactionFact fact;
    fact.record = {4, 0};
    fact.producerId = 7;
    fact.producerEpoch = 0;
    fact.timeoutMs = 60'000;
    fact.status = 1;
    fact.partitions = {{"orders", {3}}, {"t", {0}}};
    OpenTransaction open{"tx-1", std::make_shared<TransactionFact>(fact), 500, false, kAnswerTimeMs};
    EXPECT_EQ(answerSentence(open), "transaction tx-1 of producer 7 epoch 0 (Ongoing) blocks orders-3 t-0, open since "
                                    "2023-11-14T22:13:20.000Z, for 500 ms, timeout 60000 ms (4:0)");
    open.isHanging = open.isLowerBound = true;
    EXPECT_THAT(answerSentence(open), ::testing::EndsWith("for at least 500 ms, timeout 60000 ms: hanging (4:0)"));
    const OffsetsTransaction transaction{.first = {4, 0}, .producerId = 7, .blockedBytes = 900};
    EXPECT_EQ(
        answerSentence(UndecidedCommit{{"g", "t", 0, 5, {4, 0}}, std::make_shared<OffsetsTransaction>(transaction)}),
        "group g: offset 5 of t-0 is pending in a transaction of producer 7 (4:0); compaction of "
        "__consumer_offsets-4 stops at that transaction, which holds back 900 bytes");
}

TEST(AnswerText, TransactionsThatNobodyWillEnd) {
    HangingTransaction hanging{{"orders", 3, 7, 12, 2, kAnswerTimeMs, -1}};
    const std::string sentence =
        "producer 7 epoch 2 blocks orders-3 from offset 12, last write 2023-11-14T22:13:20.000Z: the transaction is "
        "open on the leader, but no coordinator lists it";
    EXPECT_EQ(answerSentence(hanging), sentence);
    hanging.transactionalIds = {"tx-1"};
    EXPECT_EQ(answerSentence(hanging), sentence + " (the log maps this producer to tx-1)");
    EXPECT_THAT(
        answerOutput({TopicQuestion::HangingTransactions, {hanging}, 2}, true),
        ::testing::ElementsAre(
            R"({"answer":"hangingTransaction","producerId":7,"producerEpoch":2,"topic":"orders","topicPartition":3,)"
            R"("startOffset":12,"lastMs":1700000000000,"coordinatorEpoch":-1,"transactionalIds":["tx-1"]})",
            R"({"answer":"more","of":"hangingTransaction","number":2})"));
}

TEST(AnswerText, GroupsAndTheirCommits) {
    EXPECT_EQ(answerSentence(BackwardCommit{"g\n", "t", 0, {4, 0}, {4, 4}, 40, 30, 2000}),
              "group g\\x0a moved backwards on t-0 from 40 (4:0) to 30 (4:4)");
    EXPECT_EQ(answerSentence(SimpleGroup{"g", 1, 7, {}}),
              "group g is a simple (offset-only) group with 1 partition: no group record, so no members");
    EXPECT_EQ(
        answerSentence(
            BusyGroup{{.group = "g", .commits = 3, .mostInASecond = 2, .watchedMs = 2000, .sinceMs = kAnswerTimeMs}}),
        "group g writes 1.50 commit records per second over 2.0 s from 2023-11-14T22:13:20.000Z; 3 commit records "
        "in all, 2 in the busiest second");
    EXPECT_EQ(answerSentence(GroupReset{{{4, 9}, kAnswerTimeMs, 2, 1, 30, 1}, "g"}),
              "group g was reset at 2023-11-14T22:13:20.000Z: 2 partitions moved back by 30 offsets, 1 partition moved "
              "forward by 1 offset (4:9)");
}

TEST(AnswerText, SizesSayWhatIsKeptWhereSomethingIs) {
    RecordTypeSize type{{"OffsetCommit", {1, 4}, {1, 4}, {}}, 1, false};
    EXPECT_EQ(answerSentence(type), "OffsetCommit: 1 record, 4 bytes");
    type.isCompacted = true;
    EXPECT_EQ(answerSentence(type),
              "OffsetCommit: 1 record, 4 bytes; full compaction would keep 1 value (4 bytes) and 0 tombstones");
}

}  // namespace
}  // namespace brokerscope
