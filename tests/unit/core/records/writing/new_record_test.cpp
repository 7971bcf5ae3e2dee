#include "core/records/record_formats.h"
#include "core/records/writing/batch_composer.h"
#include "core/records/writing/new_record.h"
#include "core/value/json_reader.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace brokerscope {

TEST(NewRecords, HaveTheBytesOfAComposedBatch) {
    const std::vector<NewRecord> records{{ByteBuffer{1}, ByteBuffer(), {{"h", {}}, {"", ByteBuffer{1}}}, 500},
                                         {{}, {}, {}, 900},
                                         {{}, ByteBuffer(300), {}, -1}};
    for (int codec = 0; codec <= static_cast<int>(CompressionType::Zstd); ++codec) {
        const std::string json = fmt::format(
            R"({{"attributes":{},"baseTimestamp":500,"producerId":7,"producerEpoch":8,"baseSequence":9,"records":[
                {{"key":"AQ==","value":"","headers":[{{"key":"h","value":null}},{{"key":"","value":"AQ=="}}]}},
                {{"timestampDelta":400,"key":null,"value":null}},
                {{"timestampDelta":-501,"key":null,"value":"{}"}}]}})",
            codec, std::string(400, 'A'));
        EXPECT_EQ(sequencedBatch(records, static_cast<CompressionType>(codec), {7, 8, 9}),
                  composeBatch(draftFromJson(RecordFormats::embedded().batch()->spec, json).value().draft.clone()));
    }
}

}  // namespace brokerscope
