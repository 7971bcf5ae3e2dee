#include "ui/pages/topics/models/topic_words.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

std::string words(const TopicBatch& batch) {
    return batchSentence(batch, TransactionState::None).toStdString();
}

TEST(TopicWords, ABatchWithoutRowsIsEmptyOrCannotBeRead) {
    TopicBatch batch;
    batch.compression = CompressionType::None;
    EXPECT_THAT(words(batch), HasSubstr("retained by compaction"));
    batch.isFaulty = true;
    EXPECT_THAT(words(batch), HasSubstr("records unreadable"));
    EXPECT_THAT(words(batch), Not(HasSubstr("compaction")));
}

TEST(TopicWords, ABatchThatGoesOnSaysSo) {
    TopicBatch batch;
    batch.compression = CompressionType::Gzip;
    batch.rows = 3;
    batch.isFaulty = batch.isCut = true;
    EXPECT_THAT(words(batch), HasSubstr("first 3 records (per-batch limit reached)"));
    EXPECT_THAT(words(batch), Not(HasSubstr("corrupt")));
}

}  // namespace
}  // namespace brokerscope
