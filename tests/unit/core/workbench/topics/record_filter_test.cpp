#include "core/workbench/topics/record_filter.h"

#include "core/payloads/payload_settings.h"
#include "core/payloads/schema_store.h"
#include "tests/unit/core/workbench/topics/random_records.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace testing;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

TopicRowContext filteredOffsets() {
    return {&SchemaRegistry::embedded(), "__consumer_offsets", "__consumer_offsets"};
}

TopicRowContext filteredOrders() {
    return {&SchemaRegistry::embedded(), "orders", ""};
}

// The numbers of the batch's records that match.
std::vector<std::size_t> matchesIn(RecordFilter& filter, const ByteBuffer& bytes) {
    BatchEntry entry;
    BatchIterator(bytes).next(entry);
    filter.open(3, entry);
    std::vector<std::size_t> numbers;
    for (std::size_t number = 0; number < 12; ++number) {
        if (filter.matches(number)) {
            numbers.push_back(number);
        }
    }
    return numbers;
}

std::vector<std::size_t> matchesIn(const TopicRowContext& context, const std::string& text, const ByteBuffer& bytes) {
    RecordFilter filter(parseRowFilter(text, context).value(), context);
    return matchesIn(filter, bytes);
}

TEST(RecordFilter, ColumnsAndPathsOfTheRecord) {
    const WrittenBatch batch{{commitRecord("a", "orders", 0, 40),
                              commitRecord("a", "clicks", 1, 41),
                              commitRecord("b", "orders", 0, 42),
                              {offsetKey("b", "orders", 0), std::nullopt}}};
    const auto by = [&](const std::string& text) { return matchesIn(filteredOffsets(), text, sealed(batch, 5)); };
    EXPECT_THAT(by("group:a"), ElementsAre(0, 1));
    EXPECT_THAT(by("key.topic:orders -(tombstone:true)"), ElementsAre(0, 2));
    EXPECT_THAT(by("topic:clicks"), ElementsAre(1));
    EXPECT_THAT(by("value.offset>=41"), ElementsAre(1, 2));
    EXPECT_THAT(by("partition:3 offset:8"), ElementsAre(3));
    EXPECT_THAT(by("partition:4"), IsEmpty());
}

// A batch is malformed where offsets do not ascend; its records are there all the same.
TEST(RecordFilter, RecordsWhoseOffsetsDoNotAscend) {
    EXPECT_THAT(matchesIn(filteredOffsets(), "group:a", swappedBatch(5)), ElementsAre(0, 1));
}

TEST(RecordFilter, EachEntryIsAskedAnew) {
    RecordFilter filter(parseRowFilter("group:a value.offset:40", filteredOffsets()).value(), filteredOffsets());
    // Those of the same size may lie where the ones before them lay.
    for (int i = 0; i < 50; ++i) {
        const bool isWanted = i % 7 == 3;
        const WrittenBatch batch{{commitRecord(i % 2 == 0 && !isWanted ? "b" : "a", "orders", 0, isWanted ? 40 : 41)}};
        EXPECT_EQ(matchesIn(filter, sealed(batch, i)).size(), isWanted ? 1U : 0U) << i;
    }
}

TEST(RecordFilter, AnEntryWithoutAMatchIsSkippedUnlessSomethingIsWrongWithIt) {
    RecordFilter filter(parseRowFilter("absent", filteredOrders()).value(), filteredOrders());
    const WrittenBatch batch{{plainRecord("k", "v")}};
    matchesIn(filter, sealed(batch, 0));
    EXPECT_TRUE(filter.canSkipEntry());
    matchesIn(filter, batch.at(1));  // without its checksum
    EXPECT_FALSE(filter.canSkipEntry());
    matchesIn(filter, swappedBatch(2));
    EXPECT_FALSE(filter.canSkipEntry());
}

TEST(RecordFilter, AValueIsNotDecodedIfTheKeyDecides) {
    int lookups = 0;
    const SchemaSource source = [&lookups](const SchemaKey& key, const CancelToken& cancel) {
        ++lookups;
        return RandomRecords::schemaOf(key, cancel);
    };
    TopicRowContext context = filteredOrders();
    context.payloads = std::make_shared<const PayloadSettings>(
        PayloadSettings{std::make_shared<SchemaStore>(std::vector{source}, Limits())});
    const std::string cutAvro("\0\0\0\0\1\x10xy", 8 + 1);
    RecordFilter filter(parseRowFilter("value.a:x key:wanted", context).value(), context);
    matchesIn(filter, sealed(WrittenBatch{{plainRecord("other", cutAvro)}}, 0));
    EXPECT_EQ(lookups, 0);
    EXPECT_EQ(filter.tally().unknown(), 0U);
    matchesIn(filter, sealed(WrittenBatch{{plainRecord("wanted", cutAvro)}}, 1));
    EXPECT_GT(lookups, 0);
    EXPECT_EQ(filter.tally().unknown(), 1U);
}

TEST(RecordFilter, AHeaderOfFourOrEightBytesAlsoMatchesItsNumber) {
    WrittenBatch batch{std::vector(5, plainRecord("k", "v"))};
    batch.records[0].headers = {{"n", FieldBytes().int32(42).take()}};
    batch.records[1].headers = {{"n", FieldBytes().int64(42).take()}};
    batch.records[2].headers = {{"n", FieldBytes().int32(-2).take()}};
    batch.records[3].headers = {{"n", FieldBytes().int16(42).take()}};
    batch.records[4].headers = {{"n", textBytes("acme")}};
    const auto by = [&](const std::string& text) { return matchesIn(filteredOrders(), text, sealed(batch, 0)); };
    EXPECT_THAT(by("header:n:42"), ElementsAre(0, 1));
    EXPECT_THAT(by("header:n:-2"), ElementsAre(2));
    EXPECT_THAT(by("header:n:1633906021"), IsEmpty());
    EXPECT_THAT(by("header:n:acme"), ElementsAre(4));
    EXPECT_THAT(by("header!=n:42"), ElementsAre(2, 3, 4));
}

}  // namespace
}  // namespace brokerscope
