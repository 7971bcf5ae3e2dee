#include "core/records/record_json.h"

#include "core/base/hex.h"
#include "core/schema/schema_registry.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(RecordJson, AFetchedRecordHasBase64) {
    const auto record = fetchedRecordFromJson(
        R"({"offset":3,"timestamp":5,"key":null,"value":"AP8=","headers":[{"key":"h","value":""}]})");
    ASSERT_TRUE(record) << record.error().text();
    EXPECT_EQ(record->key, std::nullopt);
    EXPECT_EQ(record->value, fromHex("00ff").value());
    EXPECT_EQ(record->headers.at(0).value, ByteBuffer());
    EXPECT_EQ(record->timestampMs, 5);
}

TEST(RecordJson, ARecordWithoutItsOwnBytesIsRefused) {
    EXPECT_FALSE(fetchedRecordFromJson(R"({"value":"Kioq","masked":true})"));
    EXPECT_FALSE(fetchedRecordFromJson(R"({"value":null,"notRead":["value"]})"));
}

TEST(RecordJson, AnErrorInAListHasItsPath) {
    const auto spec = *SchemaRegistry::embedded().spec("ProduceRequest");
    for (const auto& [list, path] : std::initializer_list<std::pair<std::string, std::string>>{
             {R"([{},"a"])", "records[1]"},
             {R"([{"value":7}])", "records[0].value"},
             {R"([{"offset":7}])", "records[0]"},
             {R"([{"timestamp":-2}])", "records[0].timestamp"},
             {R"([{"headers":[{"value":"v"}]}])", "records[0].headers[0]"},
             {R"([{"headers":{"h":{"base64":"!"}}}])", "records[0].headers.h"}}) {
        const auto body = bodyFromJson(spec, R"({"topicData":[{"partitionData":[{"records":)" + list + "}]}]}");
        ASSERT_FALSE(body) << list;
        EXPECT_EQ(body.error().path, "topicData[0].partitionData[0]." + path);
    }
}

}  // namespace
}  // namespace brokerscope
