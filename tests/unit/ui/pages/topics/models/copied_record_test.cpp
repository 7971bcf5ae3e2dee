#include "core/base/hex.h"
#include "tests/unit/core/workbench/topics/written_topic.h"
#include "ui/pages/topics/models/copied_record.h"
#include <gmock/gmock.h>

namespace brokerscope {

namespace {

std::string copiedValueOf(testing::WrittenRecord record, const std::string& internalTopic = {}) {
    testing::WrittenBatch batch;
    batch.records = {std::move(record)};
    TopicRowBuilder builder(SchemaRegistry::embedded(), {});
    testing::addBatch(builder, 0, testing::sealed(batch, 0));
    const SharedTopicPiece rows = builder.take();
    return copiedRecordPart(*rows, rows->rows.front(), CopiedPart::Value,
                            {&SchemaRegistry::embedded(), "t", internalTopic})
        .toString()
        .toStdString();
}

TEST(CopiedRecord, TextIsUnescapedAndOtherBytesAreHex) {
    EXPECT_EQ(copiedValueOf(testing::plainRecord("k", "1\u202f000\n\"a\"")), "1\u202f000\n\"a\"");
    EXPECT_EQ(copiedValueOf(testing::plainRecord("k", "\xff\x01")), "ff 01");
}

TEST(CopiedRecord, ScramCredentialsStayMasked) {
    // A UserScramCredentialRecord with the salt ee ee, at version 0 and at an unknown version.
    for (const char* hex : {"010b0002750103eeee02ee02ee0000100000", "010b6302750103eeee02ee02ee0000100000"}) {
        testing::WrittenRecord record;
        record.value = fromHex(hex).value();
        const std::string copied = copiedValueOf(record, "__cluster_metadata");
        EXPECT_THAT(copied, ::testing::HasSubstr("***"));
        EXPECT_THAT(copied, ::testing::Not(::testing::HasSubstr("ee")));
    }
}

}  // namespace

}  // namespace brokerscope
