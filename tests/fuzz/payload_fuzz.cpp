// SCHEMA, 0xff, VALUE: the schema is read as each format, the value is decoded and shown, and its JSON is encoded
// again. VALUE is also encoded as JSON, and the two are read as a record of _schemas and as an Avro file.
#include "core/base/files/input_path.h"
#include "core/payloads/payload_encoder.h"
#include "core/payloads/payload_tree.h"
#include "core/text/payload_text.h"
#include "tests/support/fuzzed_tree.h"

#include <nlohmann/json.hpp>

using namespace brokerscope;

namespace {

void readAsSchemaSources(const std::string& text, const ByteBuffer& value, const Limits& limits) {
    RecordView record;
    record.key = {asBytes(text), false};
    record.value = {value, value.empty()};
    SchemaCatalog catalog("", limits);
    catalog.addRecord(record);
    std::ignore = catalog.find({SchemaKey::Kind::Fingerprint, 1});
    const NamedInput file("fuzzed.avro", std::make_shared<MemoryByteSource>(value));
    std::ignore = readSchemaFile(file.path(), limits);
    std::ignore = AvroSchema::namesOf(text, limits);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string text(data, std::find(data, data + size, 0xff));
    const auto value = std::make_shared<const ByteBuffer>(data + std::min(text.size() + 1, size), data + size);
    Limits limits = testing::fuzzLimits();
    limits.depth = 8;
    limits.decompressed = 65536;
    readAsSchemaSources(text, *value, limits);
    RecordView record;
    record.value = {*value, false};
    for (const PayloadFormat format : {PayloadFormat::Avro, PayloadFormat::Protobuf, PayloadFormat::Json}) {
        const SchemaSource source = [&](const SchemaKey&, const CancelToken&) { return SchemaText{format, text}; };
        const auto store = std::make_shared<SchemaStore>(std::vector{source}, limits);
        const PayloadChoice first{PayloadFormat::Unknown, {SchemaKey::Kind::Id, 1}};
        if (const auto encoder = PayloadEncoder::create(*store, first, {}, RecordSide::Value, limits)) {
            std::ignore = encoder->encode(asText(*value));
        }
        const auto payload = std::make_shared<Payload>();
        if (!PayloadDecoder(std::make_shared<PayloadSettings>(PayloadSettings{store}), {}, limits)
                 .decode(record, RecordSide::Value, *payload)) {
            continue;
        }
        testing::useTree(payloadTree(payload, value, 0));
        std::string json;
        appendPayloadJson(json, *payload);
        // JSON's own numbers may be too large for that parser.
        if (payload->format != PayloadFormat::Json && !nlohmann::json::accept(json)) {
            std::abort();
        }
        if (const auto encoder = PayloadEncoder::create(*store, {PayloadFormat::Unknown, payload->framing.key}, {},
                                                        RecordSide::Value, limits)) {
            std::ignore = encoder->encode(payload->json);
        }
    }
    return 0;
}
