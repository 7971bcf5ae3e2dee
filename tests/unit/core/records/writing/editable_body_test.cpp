#include "core/records/writing/editable_body.h"

#include "core/base/strings/base64.h"
#include "core/records/writing/record_json.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_reader_document.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

ByteBuffer bytesOfList(const std::string& list) {
    return editableRecordsFromJson(parseJson(list, {}).value(), {}).value();
}

TEST(EditableBody, AListIsWrittenAsItWasRead) {
    for (const char* list : {
             R"([{"value":"v"}])",
             R"([{"key":"","value":null},{"value":{"base64":"AP8="}}])",
             R"([{"timestamp":5,"key":"k","value":"é\n"},{"value":"later"}])",
             R"([{"value":"v","headers":[{"key":"h","value":"1"},{"key":"h","value":null}]}])",
             R"({"compression":"zstd","batch":[{"value":"v"}]})",
             R"({"producerId":7,"producerEpoch":0,"baseSequence":3,"transactional":true,"batch":[{"value":"v"}]})",
             R"({"crc":7,"batch":[{"timestamp":5,"value":"v"}]})",
             R"({"magic":0,"batch":[{"value":"a"},{"value":"b"}]})",
             R"({"magic":1,"compression":"gzip","batch":[{"value":"v"}]})",
         }) {
        EXPECT_EQ(recordListJson(bytesOfList(list)), list);
    }
}

TEST(EditableBody, OtherBytesAreNoList) {
    const ByteBuffer batch = bytesOfList(R"([{"timestamp":5,"value":"v"}])");
    ByteBuffer withOffset = batch;
    withOffset[7] = 9;
    ByteBuffer twice = batch;
    twice.insert(twice.end(), batch.begin(), batch.end());
    for (const ByteBuffer& bytes : {withOffset, twice, ByteBuffer(batch.begin(), batch.end() - 1), ByteBuffer()}) {
        EXPECT_EQ(recordListJson(bytes), std::nullopt);
    }
}

TEST(EditableBody, TextThatWouldBeExpandedIsBase64) {
    const auto isLiteral = [](std::string_view text) { return text.find("{{") == std::string_view::npos; };
    EXPECT_EQ(recordListJson(bytesOfList(R"([{"key":"k","value":"{{a}}"}])"), isLiteral),
              R"([{"key":"k","value":{"base64":"e3thfX0="}}])");
}

TEST(EditableBody, ABodyKeepsListsAndBase64Apart) {
    const std::string body = R"({"topicData":[{"partitionData":[{"records":[{"value":"v"}]},{"records":"AAEC"}]}]})";
    const auto read = editableBodyFromJson(*SchemaRegistry::embedded().spec("ProduceRequest"), body);
    EXPECT_EQ(editableBodyToJson(read.value().draft, -1).text, body);
}

}  // namespace
}  // namespace brokerscope
