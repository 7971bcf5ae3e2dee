#include "core/base/files/text_decoder.h"
#include "core/payloads/formats/json_line_reader.h"
#include "core/records/batch_iterator.h"
#include "core/records/record_reader.h"
#include "core/records/writing/editable_body.h"
#include "core/records/writing/record_json.h"
#include "core/schema/schema_registry.h"
#include "core/text/records/record_format.h"
#include "tests/support/json_value_text.h"

#include <cstdlib>

using namespace brokerscope;

namespace {

std::string decodedInChunks(std::string_view text, std::size_t size) {
    TextDecoder decoder;
    std::string decoded;
    for (std::size_t at = 0; at < text.size(); at += size) {
        decoded += decoder.decode(text.substr(at, size), false);
    }
    decoded += decoder.decode({}, true);
    return decoder.error() ? decoded + decoder.error()->text() : decoded;
}

}  // namespace

// The input as a Produce body, a fetched record and a print format. An accepted record reads back with its value.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text = asText({data, size});
    (void)bodyFromJson(*SchemaRegistry::embedded().spec("ProduceRequest"), text);
    if (const auto body = editableBodyFromJson(*SchemaRegistry::embedded().spec("ProduceRequest"), text)) {
        (void)editableBodyToJson(body->draft);
    }
    (void)recordListJson({data, size});
    (void)recordLineFromJson(text, size % 2 == 0 ? RecordJsonForm::Written : RecordJsonForm::Fetched);
    if (testing::jsonValueText(JsonLineReader(Limits()).read(text)) != testing::jsonValueText(parseJson(text, {}))) {
        std::abort();
    }
    for (const char* mark : {"", "\xff\xfe", "\xfe\xff"}) {
        const std::string marked = mark + std::string(text);
        if (decodedInChunks(marked, 1) != decodedInChunks(marked, marked.size())) {
            std::abort();
        }
    }
    const auto accepted = recordLineFromJson(text, RecordJsonForm::Fetched).transform([](RecordLine line) {
        return std::move(line.record);
    });
    const NewRecord record = accepted.value_or(NewRecord{ByteBuffer(data, data + size), {}, {{"h", {}}}, 0});
    const ByteBuffer batch = batchOfRecords({&record, 1});
    BatchEntry entry;
    BatchIterator(batch).next(entry);
    RecordReader reader{Limits()};
    reader.open(entry);
    if (!reader.next() || reader.record().value.isNull == record.value.has_value() ||
        asText(reader.record().value.bytes) != asText(record.value.value_or(ByteBuffer()))) {
        std::abort();
    }
    if (const auto format = RecordFormat::parse(text)) {
        std::string out;
        format->append(out, "t", 0, reader.record(), size % 2 == 0, nullptr);
    }
    return 0;
}
