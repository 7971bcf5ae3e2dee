#include "core/payloads/payload_encoder.h"

#include "core/base/hex.h"
#include "core/payloads/payload_decoder.h"

#include <gmock/gmock.h>

namespace brokerscope {

namespace {

using ::testing::HasSubstr;

struct Written {
    std::string error;
    ByteBuffer bytes;
    std::string json;  // the bytes, decoded
};

Written writeWith(const SchemaText& schema, const std::string& text, const std::string& format = "id:1") {
    const SchemaSource source = [&schema](const SchemaKey&, const CancelToken&) { return schema; };
    const auto store = std::make_shared<SchemaStore>(std::vector{source}, Limits());
    const auto bytes = PayloadEncoder::create(*store, PayloadChoice::parse(format).value(), "t", RecordSide::Value, {})
                           .and_then([&text](const PayloadEncoder& encoder) { return encoder.encode(text); });
    if (!bytes) {
        return {.error = bytes.error().text(), .bytes = {}, .json = {}};
    }
    RecordView record;
    record.value = {*bytes, false};
    Payload payload;
    PayloadDecoder(std::make_shared<PayloadSettings>(PayloadSettings{store}), "t", {})
        .decode(record, RecordSide::Value, payload);
    return {.error = {}, .bytes = *bytes, .json = payload.json};
}

struct ValueCase {
    std::string type;
    std::string given;
    std::string read = {};  // empty: it is refused
};

void expectValues(const std::function<SchemaText(const std::string&)>& schemaOf, const std::vector<ValueCase>& cases) {
    for (const ValueCase& each : cases) {
        SCOPED_TRACE(each.type + " " + each.given);
        const Written written = writeWith(schemaOf(each.type), R"({"v":)" + each.given + '}');
        if (each.read.empty()) {
            EXPECT_THAT(written.error, ::testing::StartsWith("field v")) << written.json;
        } else {
            EXPECT_EQ(written.json, R"({"v":)" + each.read + '}') << written.error;
        }
    }
}

SchemaText avroField(const std::string& type) {
    return {PayloadFormat::Avro, R"({"type":"record","name":"R","fields":[{"name":"v","type":)" + type + "}]}"};
}

std::string logicalType(const std::string& base, const std::string& name, const std::string& more = {}) {
    return R"({"type":")" + base + R"(","logicalType":")" + name + '"' + more + '}';
}

SchemaText protobufField(const std::string& type) {
    std::string text = "syntax='proto3';";
    for (const char* name : {"any", "duration", "struct", "timestamp", "wrappers"}) {
        text += std::string("import 'google/protobuf/") + name + ".proto';";
    }
    return {PayloadFormat::Protobuf,
            text + "message M{" + type + " v=1;} enum E{A=0;B=1;} message N{oneof o{int32 a_b=1;int32 c=2;}}"};
}

TEST(PayloadEncoder, AMapThatLooksLikeTheNameOfABranchIsNotGuessed) {
    const std::string type = R"(["null",{"type":"map","values":"string"},"string"])";
    expectValues(avroField, {{type, R"({"string":"x"})"},
                             {type, R"({"map":{"string":"x"}})", R"({"string":"x"})"},
                             {type, R"("x")", R"("x")"},
                             {R"(["null","string"])", R"({"string":"x"})", R"("x")"}});
}

TEST(PayloadEncoder, AvroDecimalsKeepTheirDigits) {
    const std::string wide = logicalType("bytes", "decimal", R"(,"precision":38,"scale":18)");
    const std::string rate = logicalType("bytes", "decimal", R"(,"precision":12,"scale":6)");
    const std::string small = logicalType("fixed", "decimal", R"(,"name":"F","size":1,"precision":3)");
    const std::string big = logicalType("bytes", "big-decimal");
    expectValues(avroField, {{wide, "1.000000000000000001", R"("1.000000000000000001")"},
                             {wide, "999999999999999.99", R"("999999999999999.990000000000000000")"},
                             {wide, "1.0000000000000000001"},
                             {rate, "0.00001", R"("0.000010")"},
                             {rate, R"("-1.5E+3")", R"("-1500.000000")"},
                             {rate, "1e6"},
                             {rate, "1e-2000000000"},
                             {small, "-128", R"("-128")"},
                             {small, "128"},
                             {big, "0.10000000000000000000010", R"("0.10000000000000000000010")"},
                             {big, "12e3", R"("12000")"}});
}

TEST(PayloadEncoder, AvroNumbersAreExactOrRefused) {
    expectValues(avroField, {{R"("long")", "1.0", "1"},
                             {R"("long")", "9007199254740993.0", "9007199254740993"},
                             {R"("long")", "-9.223372036854775808e18", "-9223372036854775808"},
                             {R"("long")", "9223372036854775808"},
                             {R"("long")", "1.0000000000000000001"},
                             {R"("int")", "2147483648.0"},
                             {R"("double")", "-0", "-0.0"},
                             {R"("double")", "9007199254740993"},
                             {R"("double")", "1e-400"},
                             {R"("float")", "0.1", "0.1"},
                             {R"("float")", "1.00000005960464477539062500001", "1.0000001"},
                             {R"("float")", "16777217"},
                             {R"("float")", "1e39"},
                             {R"("float")", "1e-46"},
                             {R"("float")", R"("-Infinity")", R"("-Infinity")"},
                             {R"(["long","double"])", "1.0", "1.0"},
                             {R"(["double","long"])", "9007199254740993.0", "9007199254740993"},
                             {R"({"type":"array","items":"int"})", "[1,null]"},
                             {R"({"type":"map","values":"int"})", R"({"a":1,"a":2})"}});
}

TEST(PayloadEncoder, AvroTimesAreNotShifted) {
    const std::string local = logicalType("long", "local-timestamp-millis");
    const std::string nanos = logicalType("long", "timestamp-nanos");
    const std::string duration = logicalType("fixed", "duration", R"(,"name":"D","size":12)");
    expectValues(avroField, {{local, R"("2026-03-01T12:00:00")", R"("2026-03-01T12:00:00")"},
                             {local, R"("2026-03-01T12:00:00+02:00")"},
                             {local, R"("2026-03-01T12:00:00.0001")"},
                             {nanos, R"("2026-03-01T12:00:00+02:00")", R"("2026-03-01T10:00:00Z")"},
                             {nanos, R"("2016-12-31T23:59:60Z")"},
                             {nanos, R"("2262-04-11T23:47:16.854775807Z")", R"("2262-04-11T23:47:16.854775807Z")"},
                             {nanos, R"("2262-04-11T23:47:16.854775808Z")"},
                             {nanos, R"("1677-09-21T00:12:43.145224192Z")", R"("1677-09-21T00:12:43.145224192Z")"},
                             {nanos, R"("1677-09-21T00:12:43.145224191Z")"},
                             {logicalType("int", "time-millis"), R"("10:00:60")"},
                             {duration, R"({"months":1,"days":2,"milliseconds":3,"years":4})"}});
}

TEST(PayloadEncoder, ProtobufNumbersAreExactOrRefused) {
    expectValues(protobufField, {{"int64", "9223372036854775808"},
                                 {"int64", "-9223372036854775809"},
                                 {"int64", "9007199254740993.0", R"("9007199254740993")"},
                                 {"sfixed64", R"("9.007199254740993e15")", R"("9007199254740993")"},
                                 {"uint64", "18446744073709551615", R"("18446744073709551615")"},
                                 {"uint64", "18446744073709551616"},
                                 {"uint32", "-1"},
                                 {"sint32", "-2147483648", "-2147483648"},
                                 {"int32", "1.0000000000000000001"},
                                 {"float", "16777217"},
                                 {"double", "1e-400"},
                                 {"bool", "1"},
                                 {"string", "1"},
                                 {"E", R"("C")"},
                                 {"E", "4294967297"},
                                 {"google.protobuf.Int64Value", "9223372036854775808"},
                                 {"google.protobuf.Value", "9007199254740993"}});
}

TEST(PayloadEncoder, ProtobufDropsNothing) {
    const std::string any = R"({"@type":"x/google.protobuf.Duration","value":"-0.500s"})";
    expectValues(protobufField, {{"repeated int32", "[1,null,2]"},
                                 {"repeated string", "[null]"},
                                 {"repeated N", "[null]"},
                                 {"repeated google.protobuf.Int64Value", "[null]"},
                                 {"repeated int32", "[[1],[2]]"},
                                 {"repeated google.protobuf.Value", "[null,1.5]", "[null,1.5]"},
                                 {"map<string,int32>", R"({"a":null})"},
                                 {"map<int32,int32>", R"({"1":1,"01":2})"},
                                 {"N", R"({"aB":1,"c":null})", R"({"a_b":1})"},
                                 {"N", R"({"aB":1,"a_b":2})"},
                                 {"N", R"({"aB":1,"c":2})"},
                                 {"google.protobuf.Any", any, any},
                                 {"google.protobuf.Duration", R"("0.0000000001s")"},
                                 {"google.protobuf.Timestamp", R"("2026-03-01T12:00:00.0000000001Z")"},
                                 {"google.protobuf.Timestamp", R"("2026-02-30T12:00:00Z")"}});
}

TEST(PayloadEncoder, Proto2HasClosedEnumsAndRequiredFields) {
    const SchemaText schema{PayloadFormat::Protobuf, "syntax='proto2';message M{required E e=1;} enum E{A=1;}"};
    EXPECT_EQ(writeWith(schema, R"({"e":1})").json, R"({"e":"A"})");
    EXPECT_EQ(writeWith(schema, R"({"e":2})").error, "field e: expected one of A, found 2");
    EXPECT_EQ(writeWith(schema, "{}").error, "field e: missing, and it is required");
}

TEST(PayloadEncoder, JsonSchemaSeesAllDigits) {
    const auto schemaOf = [](const std::string& type) {
        return SchemaText{PayloadFormat::Json, R"({"properties":{"v":{"type":")" + type + R"("}}})"};
    };
    expectValues(schemaOf, {{"integer", "1.0", "1.0"},
                            {"integer", "1.0000000000000000001"},
                            {"integer", "18446744073709551616", "18446744073709551616"},
                            {"number", "1.000000000000000001", "1.000000000000000001"}});
}

TEST(PayloadEncoder, PrimitivesAreExactOrRefused) {
    for (const ValueCase& each : std::vector<ValueCase>{{"int32", "1.0", "00000001"},
                                                        {"int32", "2147483648"},
                                                        {"int64", "9007199254740993e0", "0020000000000001"},
                                                        {"int64", "0.5"},
                                                        {"double", "-Infinity", "fff0000000000000"},
                                                        {"double", "9007199254740993"},
                                                        {"double", "1e-400"}}) {
        EXPECT_EQ(toHex(writeWith({}, each.given, each.type).bytes), each.read) << each.type << ' ' << each.given;
    }
}

TEST(PayloadEncoder, RulesForWritingAreRefusedAlsoFromASavedWorkspace) {
    const auto errorWith = [](const std::string& list, const std::string& rule) {
        const std::string json =
            R"({"schema":"\"int\"","ruleSet":{")" + list + R"(":[{"name":"r","type":"T",)" + rule + "}]}}";
        SchemaCatalog catalog("");
        catalog.add({SchemaKey::Kind::Id, 1}, schemaTextOf(parseJson(json, {}).value(), ""));
        SchemaCatalog saved("");
        saved.addJson(parseJson(catalog.toJson(), {}).value());
        return writeWith(saved.find({SchemaKey::Kind::Id, 1}).value(), "1").error;
    };
    EXPECT_THAT(errorWith("domainRules", R"("kind":"TRANSFORM","mode":"WRITEREAD")"), HasSubstr("r (T)"));
    EXPECT_THAT(errorWith("domainRules", R"("kind":"CONDITION","mode":"WRITE")"), HasSubstr("r (T)"));
    EXPECT_THAT(errorWith("encodingRules", R"("mode":"WRITEREAD")"), HasSubstr("r (T)"));
    EXPECT_EQ(errorWith("domainRules", R"("mode":"WRITE","disabled":true)"), "");
    EXPECT_EQ(errorWith("domainRules", R"("mode":"READ")"), "");
    EXPECT_EQ(errorWith("migrationRules", R"("mode":"UPGRADE")"), "");
}

TEST(PayloadEncoder, MessageIndexesCountTheMessagesOfTheText) {
    const auto prefixWith = [](const std::string& map) {
        const SchemaText schema{PayloadFormat::Protobuf, "syntax='proto3';message Crate{" + map + "message Seal{}}"};
        return toHex(writeWith(schema, "{}", "id:5:Crate.Seal").bytes);
    };
    EXPECT_EQ(prefixWith("map<string,string> tags=1;"), "0000000005040000");
    EXPECT_EQ(
        prefixWith("repeated TagsEntry tags=1;message TagsEntry{option map_entry=true;string key=1;string value=2;}"),
        "0000000005040002");
}

}  // namespace

}  // namespace brokerscope
