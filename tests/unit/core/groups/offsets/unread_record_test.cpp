#include "core/groups/offsets/unread_record.h"
#include "core/records/writing/new_record.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

ByteBuffer batchOfValues(const std::vector<std::string>& values) {
    std::vector<NewRecord> records;
    records.reserve(values.size());
    for (const std::string& value : values) {
        records.push_back({{}, ByteBuffer(value.begin(), value.end()), {}, 1000 + std::ssize(records)});
    }
    return batchOfRecords(records, CompressionType::Lz4);
}

UnreadRecord secondOf(const ByteBuffer& batch) {
    return scanForUnread(batch, 1, {}, {}).record.value_or(UnreadRecord{.oddity = "no record"});
}

TEST(UnreadRecord, IsTheOneAtTheOffsetWithinItsBatch) {
    const UnreadRecord record = secondOf(batchOfValues({"a", "b", "c"}));
    EXPECT_EQ(record.offset, 1);
    EXPECT_EQ(record.timestamp, 1001);
    EXPECT_EQ(record.oddity, "");
}

TEST(UnreadRecord, IsComparedWithItsNeighbours) {
    const auto oddity = [](const std::string& value, const std::string& usual) {
        return secondOf(batchOfValues({usual, value, usual})).oddity;
    };
    EXPECT_EQ(oddity("{broken", "{}"), "is not valid JSON");
    EXPECT_EQ(oddity("[WARN] b", "[INFO] a"), "");
    EXPECT_EQ(oddity("{}", std::string("\0\0\0\0\7a", 6)), "is JSON, while its neighbours are framed with schema id 7");
    EXPECT_EQ(oddity(std::string(500, 'x'), "abc"), "has 500 bytes, while its neighbours have at most 3");
}

TEST(UnreadRecord, ADamagedBatchCountsButACutOneDoesNot) {
    ByteBuffer batch = batchOfValues({"a", "b"});
    batch[BatchHeader::kCrcAt] ^= 1U;
    EXPECT_EQ(secondOf(batch).oddity, "is in a batch with a wrong CRC");
    batch.pop_back();
    EXPECT_EQ(secondOf(batch).oddity, "no record");
    EXPECT_EQ(scanForUnread(batch, 1, {}, {}).nextOffset, 1);
}

TEST(UnreadRecord, AnOddOneIsFoundAfterTheCommit) {
    const auto oddAfter = [](std::size_t before, const std::vector<std::string>& middle, const std::string& rest) {
        std::vector<std::string> values(before, "{}");
        values.insert(values.end(), middle.begin(), middle.end());
        values.resize(300, rest);
        return findOddRecord(batchOfValues(values), 0, {}, {});
    };
    EXPECT_EQ(oddAfter(1, {"POISON"}, "{}"), (OddRecord{1, "is text, while its neighbours are JSON"}));
    EXPECT_EQ(oddAfter(250, {"POISON", "{}", "POISON"}, "{}").offset, 250);
    EXPECT_EQ(oddAfter(20, {}, "a;b"), (OddRecord{20, "is the first that is text, after records that are JSON"}));
    EXPECT_EQ(oddAfter(9, {"[\"" + std::string(500, 'x') + "\"]"}, "{}").offset, 9);
    EXPECT_EQ(oddAfter(9, {}, "{}"), OddRecord());
}

TEST(UnreadRecord, AFormatThatIsCommonInTheTopicIsNotOdd) {
    std::vector<std::string> values;
    values.reserve(100);
    for (int number = 0; number < 100; ++number) {
        values.emplace_back(number % 5 == 4 ? "" : "{}");
    }
    EXPECT_EQ(findOddRecord(batchOfValues(values), 0, {}, {}), OddRecord());
}

}  // namespace
}  // namespace brokerscope
