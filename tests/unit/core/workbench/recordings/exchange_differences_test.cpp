#include "core/workbench/recordings/exchange_differences.h"

#include "tests/support/compared_messages.h"
#include "tests/support/decoding.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// A Produce v7 request with one batch, and no response.
Exchange produceExchangeOf(std::string_view batch) {
    const ByteBuffer body = *testing::produceOfBatch(7, 0, testing::batchFromJson(batch))->bytes;
    constexpr std::size_t kHeaderBytes = 10;
    ByteBuffer frame = *testing::bytesOf(fmt::format("{:08x}0000000700000001ffff", kHeaderBytes + body.size()));
    frame.insert(frame.end(), body.begin(), body.end());
    Exchange exchange;
    exchange.apiKey = 0;
    exchange.apiVersion = 7;
    exchange.request = std::make_shared<const ByteBuffer>(std::move(frame));
    return exchange;
}

std::string realDifferencesOfBatches(std::string_view before, std::string_view after) {
    const ExchangeDifferences found =
        compareExchanges(SchemaRegistry::embedded(), produceExchangeOf(before), produceExchangeOf(after), {});
    std::string text;
    for (const ExchangeDifference& difference : found.all) {
        if (!difference.isVolatile()) {
            text += fmt::format("{}: {} -> {}\n", difference.path, difference.from, difference.to);
        }
    }
    return text;
}

TEST(ExchangeDifferences, PathsLeadIntoBatches) {
    EXPECT_EQ(realDifferencesOfBatches("{}", R"({"producerId":8})"),
              "request.topicData[0].partitionData[0].records.batches[0].producerId: -1 -> 8\n");
}

TEST(ExchangeDifferences, ASessionKeyOfKafkaConnectIsMasked) {
    const auto batch = [](std::string_view secret, std::size_t count) {
        const std::string record =
            fmt::format(R"({{"key":"{}","value":"{}"}})", toBase64(asBytes("session-key")),
                        toBase64(asBytes(fmt::format(R"({{"key":"{}","algorithm":"HmacSHA256"}})", secret))));
        return R"({"attributes":3,"records":[)" + record + (count > 1 ? ',' + record : "") + "]}";
    };
    const std::string text = realDifferencesOfBatches(batch("one", 1), batch("two", 2));
    EXPECT_THAT(text, ::testing::HasSubstr(R"(records[0].value: "***" -> "***")"));
    EXPECT_THAT(text, ::testing::HasSubstr(R"("value":"***")")) << "of the record that only one side has";
}

}  // namespace
}  // namespace brokerscope
