#include "core/records/writing/record_json.h"

#include "core/base/hex.h"
#include "core/codec/encoder.h"
#include "core/schema/schema_registry.h"
#include "core/value/node_lookup.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

Result<NewRecord> fetchedRecord(std::string_view json) {
    return recordLineFromJson(json, RecordJsonForm::Fetched).transform([](RecordLine line) {
        return std::move(line.record);
    });
}

TEST(RecordJson, AFetchedRecordHasBase64) {
    const auto record =
        fetchedRecord(R"({"offset":3,"timestamp":5,"key":null,"value":"AP8=","headers":[{"key":"h","value":""}]})");
    ASSERT_TRUE(record) << record.error().text();
    EXPECT_EQ(record->key, std::nullopt);
    EXPECT_EQ(record->value, fromHex("00ff").value());
    EXPECT_EQ(record->headers.at(0).value, ByteBuffer());
    EXPECT_EQ(record->timestampMs, 5);
}

TEST(RecordJson, ARecordWithoutItsOwnBytesIsRefused) {
    EXPECT_FALSE(fetchedRecord(R"({"value":"Kioq","masked":true})"));
    EXPECT_FALSE(fetchedRecord(R"({"value":null,"notRead":["value"]})"));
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

Result<DraftWithRemarks> produceWith(const std::string& records) {
    return bodyFromJson(*SchemaRegistry::embedded().spec("ProduceRequest"),
                        R"({"topicData":[{"name":"t","partitionData":[{"records":)" + records + "}]}]}");
}

std::shared_ptr<const ValueTree> encoded(const std::string& records, int version) {
    const ValueDraft draft = std::move(produceWith(records).value().draft);
    return encodeMessage(MessageLayout::make(draft.spec, version), draft);
}

std::string recordsHex(const std::string& records) {
    return toHex(NodeRef::root(encoded(records, 2)).find("topicData[0].partitionData[0].records").value().content());
}

// The checksums are those of zlib's crc32.
TEST(RecordJson, MagicMakesAMessageSet) {
    EXPECT_EQ(recordsHex(R"({"magic":0,"batch":[{"key":"k","value":"v"}]})"),
              "0000000000000000000000101fecd70a0000000000016b0000000176");
    EXPECT_EQ(recordsHex(R"({"magic":1,"batch":[{"value":"v","timestamp":5}]})"),
              "00000000000000000000001752488c6a01000000000000000005ffffffff0000000176");
    EXPECT_EQ(recordsHex(R"({"magic":0,"crc":7,"batch":[{}]})"),
              "00000000000000000000000e000000070000ffffffffffffffff");
}

TEST(RecordJson, AMessageSetRefusesWhatItCannotCarry) {
    for (const char* records :
         {R"({"magic":1,"batch":[{"headers":{"h":"v"}}]})", R"({"magic":0,"batch":[{"timestamp":5}]})",
          R"({"magic":1,"producerId":5,"batch":[{}]})", R"({"magic":3,"batch":[{}]})",
          R"({"magic":1,"batch":"AA=="})"}) {
        EXPECT_FALSE(produceWith(records)) << records;
    }
}

TEST(RecordJson, ATopicWithNameAndIdHasNoNoteAtAnyVersion) {
    const auto spec = *SchemaRegistry::embedded().spec("ProduceRequest");
    const auto both = bodyFromJson(spec, R"({"topicData":[{"name":"t","topicId":"pWCSqGQpSJ2cUIPScwcUlQ"}]})");
    EXPECT_TRUE(validateDraft(*MessageLayout::make(spec, 7), both->draft).empty());
    EXPECT_TRUE(validateDraft(*MessageLayout::make(spec, 13), both->draft).empty());
    const auto name = bodyFromJson(spec, R"({"topicData":[{"name":"t"}]})");
    EXPECT_EQ(validateDraft(*MessageLayout::make(spec, 13), name->draft).size(), 1U);
}

TEST(RecordJson, ABatchInAnOldProduceIsKeptWithANote) {
    const std::string batch = R"([{"value":"v","timestamp":5}])";
    const auto codes = [](const std::string& records, int version) {
        const ValueDraft draft = std::move(produceWith(records).value().draft);
        std::string found;
        for (const Diagnostic& problem : validateDraft(*MessageLayout::make(draft.spec, version), draft)) {
            found += problem.code();
        }
        return found;
    };
    EXPECT_EQ(recordsHex(batch), recordsHex(R"({"magic":2,"batch":)" + batch + '}'));
    EXPECT_EQ(codes(batch, 2), "BATCH_IN_OLD_PRODUCE");
    EXPECT_EQ(codes(batch, 3), "");
    EXPECT_EQ(codes(R"({"magic":1,"batch":)" + batch + '}', 2), "");
}

}  // namespace
}  // namespace brokerscope
