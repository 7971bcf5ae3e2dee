#pragma once

#include "core/base/strings/base64.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/records/record_formats.h"
#include "core/records/writing/batch_composer.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_reader.h"

#include <fmt/format.h>

// Messages for the tests of comparisons, written as JSON.
namespace brokerscope::testing {

inline std::shared_ptr<const ValueTree> messageFromJson(std::string_view name, int version, std::string_view json) {
    const auto layout = SchemaRegistry::embedded().layout(name, version).value();
    return decodeMessage(layout, encodeMessage(layout, draftFromJson(layout->spec, json).value().draft)->bytes);
}

// Its length and checksum are computed unless the JSON has them.
inline ByteBuffer batchFromJson(std::string_view json) {
    return composeBatch(draftFromJson(RecordFormats::embedded().batch()->spec, json).value().draft);
}

// One batch for scratch-0.
inline std::shared_ptr<const ValueTree> produceOfBatch(int version, int acks, const ByteBuffer& batch) {
    return messageFromJson(
        "ProduceRequest", version,
        fmt::format(
            R"({{"acks":{},"topicData":[{{"name":"scratch","partitionData":[{{"index":0,"records":"{}"}}]}}]}})", acks,
            toBase64(batch)));
}

// The values are "one" and "two"; attributes 3 is lz4.
inline constexpr std::string_view kPlainBatch = R"({"baseTimestamp":1790000001000,"records":[{"value":"b25l"}]})";
inline constexpr std::string_view kIdempotentBatch = R"({"attributes":3,"baseTimestamp":1790000002000,"producerId":8,
    "producerEpoch":0,"baseSequence":0,"records":[{"value":"b25l"}]})";
inline constexpr std::string_view kOtherValueBatch =
    R"({"attributes":3,"baseTimestamp":1790000001000,"records":[{"value":"dHdv"}]})";

}  // namespace brokerscope::testing
