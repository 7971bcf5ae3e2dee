#include "app/cli/offsets/answer_sentence.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using Partitions = std::vector<std::string>;
constexpr std::int64_t k7 = 7;

TEST(AnswerSentence, TransactionsAndWhatWaitsForThem) {
    AnswerRow open{{{"transactionalId", std::string("tx-1")},
                    {"state", std::string("Ongoing")},
                    {"producerId", k7},
                    {"producerEpoch", std::int64_t{0}},
                    {"openMs", std::int64_t{500}},
                    {"timeoutMs", std::int64_t{60000}},
                    {"hanging", false},
                    {"partitions", Partitions{"orders-3", "t-0"}},
                    {"from", RecordPlace{4, 0, -1}},
                    {"sinceMs", std::int64_t{1700000000000}},
                    {"atLeast", false}}};
    EXPECT_EQ(answerSentence(TopicQuestion::OpenTransactions, open),
              "transaction tx-1 of producer 7 epoch 0 (Ongoing) blocks orders-3 t-0, open since "
              "2023-11-14T22:13:20.000Z, for 500 ms, timeout 60000 ms (4:0)");
    open.facts[6].value = true;
    EXPECT_EQ(answerSentence(TopicQuestion::OpenTransactions, open),
              "transaction tx-1 of producer 7 epoch 0 (Ongoing) blocks orders-3 t-0, open since "
              "2023-11-14T22:13:20.000Z, for 500 ms, timeout 60000 ms: hanging (4:0)");
    // A copy has no now.
    open.facts[6].value = false;
    open.facts.back().value = true;
    EXPECT_THAT(answerSentence(TopicQuestion::OpenTransactions, open),
                ::testing::HasSubstr("for at least 500 ms, timeout 60000 ms (4:0)"));
    const AnswerRow pending{{{"group", std::string("g")},
                             {"topic", std::string("t")},
                             {"topicPartition", std::int64_t{0}},
                             {"producerId", k7},
                             {"offset", std::int64_t{5}},
                             {"from", RecordPlace{4, 0, -1}},
                             {"blockedBytes", std::int64_t{900}}}};
    EXPECT_EQ(answerSentence(TopicQuestion::PendingOffsets, pending),
              "group g: offset 5 of t-0 is pending in a transaction of producer 7 (4:0); compaction of "
              "__consumer_offsets-4 stops at that transaction, which holds back 900 bytes");
}

TEST(AnswerSentence, TransactionsThatNobodyWillEnd) {
    AnswerRow hanging{{{"producerId", k7},
                       {"producerEpoch", std::int64_t{2}},
                       {"topic", std::string("orders")},
                       {"topicPartition", std::int64_t{3}},
                       {"startOffset", std::int64_t{12}},
                       {"lastMs", std::int64_t{1700000000000}},
                       {"coordinatorEpoch", std::int64_t{-1}},
                       {"transactionalIds", Partitions{}}}};
    const std::string sentence =
        "producer 7 epoch 2 blocks orders-3 from offset 12, last write 2023-11-14T22:13:20.000Z: the transaction is "
        "open on the leader, but no coordinator lists it";
    EXPECT_EQ(answerSentence(TopicQuestion::HangingTransactions, hanging), sentence);
    hanging.facts.back().value = Partitions{"tx-1"};
    EXPECT_EQ(answerSentence(TopicQuestion::HangingTransactions, hanging),
              sentence + " (the log maps this producer to tx-1)");
}

TEST(AnswerSentence, GroupsAndTheirCommits) {
    const AnswerRow backward{{{"group", std::string("g\n")},
                              {"topic", std::string("t")},
                              {"topicPartition", std::int64_t{0}},
                              {"before", std::int64_t{40}},
                              {"after", std::int64_t{30}},
                              {"from", RecordPlace{4, 0, -1}},
                              {"to", RecordPlace{4, 4, -1}},
                              {"timestamp", std::int64_t{2000}}}};
    EXPECT_EQ(answerSentence(TopicQuestion::BackwardCommits, backward),
              "group g\\x0a moved backwards on t-0 from 40 (4:0) to 30 (4:4)");
    const AnswerRow alone{{{"group", std::string("g")}, {"partitions", std::int64_t{1}}, {"lastCommitMs", k7}}};
    EXPECT_EQ(answerSentence(TopicQuestion::OffsetsAlone, alone),
              "group g is a simple (offset-only) group with 1 partition: no group record, so no members");
    const AnswerRow rate{{{"group", std::string("g")},
                          {"commits", std::int64_t{3}},
                          {"perSecond", 1.5},
                          {"mostInASecond", std::int64_t{2}},
                          {"sinceMs", std::int64_t{1700000000000}},
                          {"periodMs", std::int64_t{45000}}}};
    EXPECT_EQ(answerSentence(TopicQuestion::BusiestGroups, rate),
              "group g writes 1.50 commit records per second over 45 s from 2023-11-14T22:13:20.000Z; 3 commit records "
              "in all, 2 in the busiest second");
    const AnswerRow reset{{{"group", std::string("g")},
                           {"partitionsBack", std::int64_t{2}},
                           {"offsetsBack", std::int64_t{30}},
                           {"partitionsForward", std::int64_t{1}},
                           {"offsetsForward", std::int64_t{1}},
                           {"from", RecordPlace{4, 9, -1}},
                           {"timestamp", std::int64_t{1700000000000}}}};
    EXPECT_EQ(answerSentence(TopicQuestion::Resets, reset),
              "group g was reset at 2023-11-14T22:13:20.000Z: 2 partitions moved back by 30 offsets, 1 partition moved "
              "forward by 1 offset (4:9)");
}

TEST(AnswerSentence, SizesSayWhatIsKeptWhereSomethingIs) {
    AnswerRow type{{{"type", std::string("OffsetCommit")},
                    {"typeId", std::int64_t{1}},
                    {"records", std::int64_t{1}},
                    {"bytes", std::int64_t{4}}}};
    EXPECT_EQ(answerSentence(TopicQuestion::RecordTypes, type), "OffsetCommit: 1 record, 4 bytes");
    type.facts.push_back({"keptRecords", std::int64_t{1}});
    type.facts.push_back({"keptBytes", std::int64_t{4}});
    type.facts.push_back({"tombstones", std::int64_t{0}});
    EXPECT_EQ(answerSentence(TopicQuestion::RecordTypes, type),
              "OffsetCommit: 1 record, 4 bytes; full compaction would keep 1 value (4 bytes) and 0 tombstones");
}

}  // namespace
}  // namespace brokerscope
