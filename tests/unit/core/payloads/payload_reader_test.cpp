#include "core/payloads/payload_reader.h"

#include "core/base/hex.h"
#include "tests/support/temporary_path.h"

#include <gmock/gmock.h>

#include <fstream>

namespace brokerscope {

namespace {

class PayloadReaderTest : public ::testing::Test {
protected:
    void SetUp() override {
        std::filesystem::create_directories(folder);
        std::ofstream(folder / "7.avsc") << R"({"type":"record","name":"Order","fields":[
            {"name":"id","type":"long"},{"name":"status","type":"string"}]})";
    }
    void TearDown() override { std::filesystem::remove_all(folder); }

    std::optional<DecodedPayload> decodeValue(std::string_view hex, const std::string& format = "auto") const {
        const ByteBuffer bytes = fromHex(hex).value();
        RecordView record;
        record.value = {.bytes = bytes, .isNull = false};
        const PayloadOptions options{.schemas = readSchemaFolder(folder.string()).value(), .valueAs = format};
        return PayloadReader::create(options).value().value(record);
    }

    const std::filesystem::path folder = temporaryPath("payload-reader");
};

TEST_F(PayloadReaderTest, DecodesAFramedValueWithTheSchemaOfAFolder) {
    const DecodedPayload payload = decodeValue("00 00000007 54 044f4b").value();
    EXPECT_EQ(payload.format, "avro");
    EXPECT_EQ(payload.schemaId, 7);
    EXPECT_EQ(payload.json, R"({"id":42,"status":"OK"})");
    EXPECT_FALSE(payload.isGuess);
    EXPECT_TRUE(payload.diagnostics.empty());
}

TEST_F(PayloadReaderTest, DecodesAnUnframedValueInTheSelectedFormat) {
    EXPECT_FALSE(decodeValue("54 044f4b"));
    EXPECT_EQ(decodeValue("54 044f4b", "id:7").value().json, R"({"id":42,"status":"OK"})");
}

TEST_F(PayloadReaderTest, ReportsAMissingSchema) {
    const DecodedPayload payload = decodeValue("00 00000008 54 044f4b").value();
    EXPECT_EQ(payload.format, "unknown");
    EXPECT_EQ(payload.schemaId, 8);
    EXPECT_EQ(payload.json, "");
    ASSERT_EQ(payload.diagnostics.size(), 1U);
    EXPECT_EQ(payload.diagnostics[0].code(), "SCHEMA_NOT_FOUND");
}

TEST_F(PayloadReaderTest, KeepsWhatPrecedesTheEndOfATruncatedValue) {
    const DecodedPayload payload = decodeValue("00 00000007 54 084f4b").value();
    EXPECT_THAT(payload.json, ::testing::StartsWith(R"({"id":42)"));
    ASSERT_EQ(payload.diagnostics.size(), 1U);
    EXPECT_EQ(payload.diagnostics[0].code(), "PAYLOAD_INVALID");
}

TEST_F(PayloadReaderTest, KeysHaveTheirOwnFormatAndNeedNoSchemas) {
    const ByteBuffer key = fromHex("0000002a").value();
    RecordView record;
    record.key = {.bytes = key, .isNull = false};
    PayloadReader reader = PayloadReader::create({.keyAs = "int32", .valueAs = "text"}).value();
    EXPECT_EQ(reader.key(record).value().json, "42");
    EXPECT_FALSE(reader.value(record));
}

TEST_F(PayloadReaderTest, RefusesAnUnknownFormatAndAFolderWithoutSchemas) {
    EXPECT_FALSE(PayloadReader::create({.keyAs = "yaml"}));
    EXPECT_FALSE(PayloadReader::create({.valueAs = "yaml"}));
    EXPECT_FALSE(readSchemaFolder((folder / "missing").string()));
    std::filesystem::remove(folder / "7.avsc");
    EXPECT_FALSE(readSchemaFolder(folder.string()));
}

}  // namespace

}  // namespace brokerscope
