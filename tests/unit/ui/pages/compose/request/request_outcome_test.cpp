#include "ui/pages/compose/request/request_outcome.h"

#include "core/base/strings/base64.h"
#include "core/codec/decoder.h"
#include "core/exchange/request_frame.h"
#include "core/records/writing/message_set.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_reader.h"
#include "core/workbench/preview/written_records.h"

#include <gtest/gtest.h>

#include <array>

namespace brokerscope {
namespace {

std::string questionAboutRecords(const ByteBuffer& records) {
    constexpr std::int16_t kVersion = 9;
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const auto body =
        draftFromJson((*registry.request(api_key::kProduce, kVersion))->spec,
                      R"({"topicData":[{"name":"t","partitionData":[{"records":")" + toBase64(records) + R"("}]}]})");
    const auto frame = makeRequestFrame(registry, {api_key::kProduce, kVersion, {}, nullptr, &body->draft}, {});
    return changeQuestion(decodeRequestFrame(registry, frame->bytes), QStringLiteral("Produce"), -1, {}, {})
        .toStdString();
}

TEST(RequestOutcome, TheHeadlineAndTheTableHaveOneCount) {
    constexpr std::size_t kCodecByte = 22;
    const std::array records{NewRecord{}, NewRecord{}};
    ByteBuffer unknownCodec = batchOfRecords(records);
    unknownCodec[kCodecByte] = 5;
    for (const ByteBuffer& set : {unknownCodec, messageSetOfRecords(records, 1, CompressionType::Gzip)}) {
        EXPECT_EQ(writtenRecordCount(set, {}), 2);
        EXPECT_EQ(questionAboutRecords(set), "Write 2 records to t-0?");
    }
    EXPECT_EQ(questionAboutRecords({1, 2, 3}), "Write records to t-0?");
}

}  // namespace
}  // namespace brokerscope
