#include "core/workbench/sources/narrowed_source.h"

#include "core/records/writing/message_set.h"
#include "core/workbench/sources/fetch_topic_source.h"
#include "core/workbench/sources/file_topic_source.h"
#include "tests/unit/core/workbench/topics/written_topic.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr ReadingEnd endAtOffset(std::int64_t offset) {
    return {ReadingEnd::Kind::Offset, offset};
}
constexpr ReadingEnd endAtTime(std::int64_t ms) {
    return {ReadingEnd::Kind::Timestamp, ms};
}

WrittenBatch batchOfRecords(std::vector<WrittenRecord> records, std::int64_t timestamp = 1000) {
    WrittenBatch batch;
    batch.records = std::move(records);
    batch.timestamp = timestamp;
    return batch;
}

struct NarrowedRows {
    std::vector<std::string> rows;  // "0:5"
    SharedTopicPiece piece;
    TopicReadingStatus status;
};

NarrowedRows rowsOfSource(
    TopicSource& source, const std::function<void()>& afterChunk = [] {}) {
    TopicRowBuilder builder(SchemaRegistry::embedded(), {});
    source.read({[&](const TopicChunk& chunk) {
        addRows(builder, chunk);
        afterChunk();
        return true;
    }});
    NarrowedRows found{{}, builder.take(), {}};
    source.tell(found.status);
    for (const TopicRow& row : found.piece->rows) {
        found.rows.push_back(fmt::format("{}:{}", found.piece->batchOf(row).partition, row.offset));
    }
    return found;
}

// A fetch whose responses have one batch each.
class NarrowedSourceTest : public ::testing::Test {
protected:
    void append(const WrittenBatch& batch, std::int32_t partition = 0, std::vector<AbortedTransaction> aborted = {}) {
        appendBytes(sealed(batch, m_offsets[partition]), partition, std::move(aborted));
        m_offsets[partition] += batch.lastDelta() + 1;
    }
    void appendBytes(ByteBuffer bytes, std::int32_t partition = 0, std::vector<AbortedTransaction> aborted = {}) {
        FetchPiece piece;
        piece.partition = partition;
        piece.answer = std::make_shared<const ByteBuffer>(std::move(bytes));
        piece.records = *piece.answer;
        piece.aborted = std::move(aborted);
        stream->push(std::move(piece));
    }
    std::unique_ptr<TopicSource> open(ReadingEnd until, bool isLatest) {
        stream->finish({});
        return narrowedSource(std::make_unique<FetchTopicSource>(stream, isolation), until, isLatest, limits);
    }
    NarrowedRows read(ReadingEnd until, bool isLatest = false) { return rowsOfSource(*open(until, isLatest)); }
    NarrowedRows latest() { return read({}, true); }

    std::shared_ptr<FetchStream> stream = std::make_shared<FetchStream>();
    IsolationLevel isolation = IsolationLevel::ReadUncommitted;
    Limits limits;

private:
    std::map<std::int32_t, std::int64_t> m_offsets;
};

TEST_F(NarrowedSourceTest, EachPartitionEndsBeforeTheOffset) {
    append(batchOfRecords({plainRecord("a", "1"), plainRecord("b", "1"), plainRecord("c", "1")}));
    append(batchOfRecords({plainRecord("a", "2")}));
    append(batchOfRecords({plainRecord("a", "1")}), 1);
    const NarrowedRows found = read(endAtOffset(2));
    EXPECT_THAT(found.rows, ElementsAre("0:0", "0:1", "1:0"));
    EXPECT_THAT(found.status.caveats, IsEmpty());
    EXPECT_THAT(stream->takeEndedPartitions(), ElementsAre(0));
}

TEST_F(NarrowedSourceTest, ATimeEndsAPartitionAtItsFirstRecordThatIsNotEarlier) {
    WrittenBatch batch = batchOfRecords({plainRecord("a", "1"), plainRecord("b", "1")}, 2000);
    batch.records[0].timestamp = -1;
    append(batch);
    append(batchOfRecords({plainRecord("c", "1")}, 1500));
    append(batchOfRecords({plainRecord("a", "1")}, 1999), 1);
    const NarrowedRows found = read(endAtTime(2000));
    EXPECT_THAT(found.rows, ElementsAre("0:0", "1:0"));
    EXPECT_THAT(found.status.caveats, ElementsAre(HasSubstr("partition 0 ended before offset 1")));
}

TEST_F(NarrowedSourceTest, MarkersAndAbortedRecordsEndNoPartition) {
    WrittenBatch aborted = transactionalBatch(7, {plainRecord("a", "1")});
    WrittenBatch marker = markerBatch(7, false);
    aborted.timestamp = marker.timestamp = 9000;
    append(aborted, 0, {{7, 0}});
    append(marker, 0, {{7, 0}});
    append(batchOfRecords({plainRecord("b", "1")}));
    EXPECT_THAT(read(endAtTime(2000)).rows, ElementsAre("0:1", "0:2")) << "the marker is a row";
}

TEST_F(NarrowedSourceTest, AnEmptyRangeIsReported) {
    append(batchOfRecords({plainRecord("a", "1")}));
    const NarrowedRows found = read(endAtTime(5));
    EXPECT_THAT(found.rows, IsEmpty());
    EXPECT_THAT(found.status.caveats, ElementsAre(HasSubstr("The range is empty")));
}

TEST_F(NarrowedSourceTest, KeysCountPerPartitionAndATombstoneRemovesItsKey) {
    append(batchOfRecords({plainRecord("a", "1")}), 1);
    append(batchOfRecords({plainRecord("a", "1"), plainRecord("b", "1"), plainRecord("", "1"), plainRecord("c", {})}));
    append(batchOfRecords({plainRecord("a", "2")}));
    append(batchOfRecords({plainRecord("a", ""), plainRecord("b", {}), plainRecord("c", "1")}));
    const NarrowedRows found = latest();
    EXPECT_THAT(found.rows, ElementsAre("0:2", "0:5", "0:7", "1:0"));
    EXPECT_EQ(found.piece->batches[1].missingBefore, 0) << "a superseded batch was not compacted";
    EXPECT_EQ(omittedRecordsText(found.status.latest.value_or(LatestCounts())), "4 superseded records, 1 tombstone");
    EXPECT_THAT(found.status.caveats, IsEmpty());
}

TEST_F(NarrowedSourceTest, CompactionMattersOnlyBeforeAnEnd) {
    const auto isCompacted = [this](ReadingEnd until) {
        stream = std::make_shared<FetchStream>();
        appendBytes(sealed(batchOfRecords({plainRecord("a", "1")}, 1000), 0));
        appendBytes(sealed(batchOfRecords({plainRecord("b", "2")}, 3000), 2));  // it replaced offset 1
        appendBytes(sealed(batchOfRecords({plainRecord("c", "1")}, 4000), 3));
        const TopicReadingStatus status = read(until, true).status;
        EXPECT_EQ(status.caveats.size(), status.latest.value().isCompacted ? 1U : 0U);
        return status.latest.value().isCompacted;
    };
    EXPECT_FALSE(isCompacted({}));
    EXPECT_FALSE(isCompacted(endAtOffset(1)));
    EXPECT_TRUE(isCompacted(endAtOffset(2)));
    EXPECT_TRUE(isCompacted(endAtTime(2000)));
    EXPECT_FALSE(isCompacted(endAtTime(5000))) << "the end is that of the log";
}

TEST_F(NarrowedSourceTest, CompactionIsAlsoSeenBetweenCompressedMessages) {
    const auto isCompacted = [this](std::uint8_t lastOffset) {
        stream = std::make_shared<FetchStream>();
        const std::vector<NewRecord> records(2);
        appendBytes(messageSetOfRecords(records, 1, CompressionType::None));
        ByteBuffer wrapper = messageSetOfRecords(records, 1, CompressionType::Gzip);
        wrapper.at(sizeof(std::int64_t) - 1) = lastOffset;  // no checksum covers it
        appendBytes(wrapper);
        return read(endAtOffset(3), true).status.latest.value().isCompacted;
    };
    EXPECT_FALSE(isCompacted(3));
    EXPECT_TRUE(isCompacted(4));
}

TEST_F(NarrowedSourceTest, ARecordWithoutAKeyIsOnlyCounted) {
    ByteBuffer bytes = batchOfRecords({plainRecord("", "v")}).at(0);
    bytes[BatchHeader::kSize + 4] = 1;  // after the length, attributes and two deltas: a key length of -1
    appendBytes(sealed(bytes));
    const NarrowedRows found = latest();
    EXPECT_THAT(found.rows, IsEmpty());
    EXPECT_EQ(omittedRecordsText(found.status.latest.value_or(LatestCounts())), "1 record without a key");
}

TEST_F(NarrowedSourceTest, OnlyACommittedRecordSupersedesAnother) {
    append(batchOfRecords({plainRecord("a", "1"), plainRecord("b", "1"), plainRecord("c", "1")}));
    append(transactionalBatch(7, {plainRecord("a", "aborted"), plainRecord("b", {})}));
    append(transactionalBatch(8, {plainRecord("c", "2"), plainRecord("d", "1")}));
    append(transactionalBatch(9, {plainRecord("a", "pending")}));
    append(batchOfRecords({plainRecord("d", {})}));
    append(markerBatch(7, false));
    append(markerBatch(8, true));
    const NarrowedRows found = latest();
    EXPECT_THAT(found.rows, ElementsAre("0:0", "0:1", "0:5"));
    ASSERT_EQ(found.piece->decided.size(), 1U);
    EXPECT_TRUE(found.piece->decided[0].isCommitted);
    EXPECT_THAT(omittedRecordsText(found.status.latest.value_or(LatestCounts())),
                HasSubstr("2 aborted records, 1 record whose transaction marker was not read"));
}

TEST_F(NarrowedSourceTest, ACommittedFetchNeedsNoMarkerBeforeTheEnd) {
    isolation = IsolationLevel::ReadCommitted;
    append(batchOfRecords({plainRecord("a", "1"), plainRecord("b", "1")}));
    append(transactionalBatch(7, {plainRecord("a", {})}), 0, {{7, 2}});
    append(transactionalBatch(8, {plainRecord("b", "2")}));
    append(batchOfRecords({plainRecord("a", "after the end")}));
    EXPECT_THAT(read(endAtOffset(4), true).rows, ElementsAre("0:0", "0:3"));
}

TEST_F(NarrowedSourceTest, ATransactionThatSpansTheEndIsDecidedByItsMarker) {
    for (const bool isLatest : {false, true}) {
        const std::int32_t partition = isLatest ? 1 : 0;
        stream = std::make_shared<FetchStream>();
        append(transactionalBatch(7, {plainRecord("a", "1")}), partition);
        append(transactionalBatch(7, {plainRecord("a", "after the end")}), partition);
        append(transactionalBatch(8, {plainRecord("b", "after the end")}), partition);
        append(markerBatch(7, true), partition);
        const NarrowedRows found = read(endAtOffset(1), isLatest);
        EXPECT_THAT(found.rows, ElementsAre(fmt::format("{}:0", partition)));
        ASSERT_EQ(found.piece->decided.size(), 1U);
        EXPECT_TRUE(found.piece->decided[0].isCommitted);
        EXPECT_THAT(stream->takeEndedPartitions(), ElementsAre(partition));
    }
}

TEST_F(NarrowedSourceTest, AStoppedReadingYieldsWhatItHasAndSaysSo) {
    append(batchOfRecords({plainRecord("a", "1")}));
    append(batchOfRecords({plainRecord("a", "2")}));
    const auto source = open({}, true);
    const NarrowedRows found = rowsOfSource(*source, [&source] { source->stopEarly(); });
    EXPECT_THAT(found.rows, ElementsAre("0:0"));
    EXPECT_THAT(found.status.caveats, ElementsAre(HasSubstr("only of what was read")));
}

TEST_F(NarrowedSourceTest, AFailedPartitionOrADamagedBatchMakesItIncomplete) {
    ByteBuffer damaged = sealed(batchOfRecords({plainRecord("a", {})}), 0);
    damaged[BatchHeader::kCrcAt] ^= 1;
    appendBytes(damaged);
    EXPECT_THAT(latest().status.caveats, ElementsAre(HasSubstr("incomplete")));
    stream = std::make_shared<FetchStream>();
    FetchPiece failed;
    failed.problem = FetchProblem{failure(MessageId::Other, {"no leader"}).error()};
    stream->push(failed);
    EXPECT_THAT(latest().status.caveats, ElementsAre(HasSubstr("incomplete")));
}

TEST_F(NarrowedSourceTest, OnlyWhatIsStillNeededCountsAgainstTheLimit) {
    limits.state = 50'000;
    const std::string value(1000, 'v');
    for (int i = 0; i < 200; ++i) {
        append(transactionalBatch(7, {plainRecord("a", value)}));
        append(markerBatch(7, true));
    }
    EXPECT_THAT(latest().rows, ElementsAre("0:398"));
    stream = std::make_shared<FetchStream>();
    for (int i = 0; i < 200; ++i) {
        append(batchOfRecords({plainRecord(std::to_string(i), value)}));
    }
    const NarrowedRows refused = latest();
    EXPECT_THAT(refused.rows, IsEmpty());
    EXPECT_EQ(refused.status.problem.value_or(Error()).id, MessageId::LimitExceeded);
}

// So many keys share the buckets of any hash table.
TEST_F(NarrowedSourceTest, RandomRecordsGiveWhatAMapGives) {
    std::seed_seq seed{1};
    std::mt19937 random(seed);
    std::map<std::string, std::int64_t> expected;
    for (std::int64_t offset = 0; offset < 20'000;) {
        WrittenBatch batch;
        for (auto left = 1 + random() % 20; left > 0; --left, ++offset) {
            const std::string key = std::to_string(random() % 5000);
            const bool isTombstone = random() % 4 == 0;
            batch.records.push_back(isTombstone ? plainRecord(key, {}) : plainRecord(key, "v"));
            expected[key] = isTombstone ? -1 : offset;
        }
        append(batch);
    }
    std::set<std::int64_t> offsets;
    for (const auto& [key, offset] : expected) {
        offsets.insert(offset);
    }
    offsets.erase(-1);
    const NarrowedRows found = latest();
    EXPECT_TRUE(std::ranges::equal(found.piece->rows, offsets, {}, &TopicRow::offset));
}

TEST(NarrowedSource, SegmentsAreNarrowedAsAFetchIs) {
    const WrittenLogs logs("narrowed-segments");
    for (std::int64_t offset = 0; offset < 5; ++offset) {
        logs.write("orders-0", sealed(batchOfRecords({plainRecord("k", "v")}, 1000 + offset), offset));
        logs.write("orders-1", sealed(batchOfRecords({plainRecord("k", "v")}, 1001 + offset), offset));
    }
    const auto topics = listFileTopics(logs.path());
    ASSERT_TRUE(topics);
    auto files = std::make_unique<FileTopicSource>(SchemaRegistry::embedded(), topics->front().segments, WantedRows());
    const NarrowedRows found = rowsOfSource(*narrowedSource(std::move(files), endAtTime(1003), true, {}));
    EXPECT_THAT(found.rows, ElementsAre("0:2", "1:1"));
    EXPECT_EQ(found.status.percent(), 100);
    EXPECT_THAT(found.status.caveats, IsEmpty());
}

TEST(NarrowedSource, CompactionOfSegmentsDoesNotMatterAtTheEndOfTheLog) {
    const WrittenLogs logs("compacted-segments");
    for (const std::int64_t offset : {0, 2, 3}) {
        logs.write("orders-0", sealed(batchOfRecords({plainRecord(std::to_string(offset), "v")}), offset));
    }
    const auto topics = listFileTopics(logs.path());
    ASSERT_TRUE(topics);
    const auto readUntil = [&topics](std::int64_t end) {
        auto files =
            std::make_unique<FileTopicSource>(SchemaRegistry::embedded(), topics->front().segments, WantedRows());
        return rowsOfSource(*narrowedSource(std::move(files), endAtOffset(end), true, {}));
    };
    EXPECT_THAT(readUntil(1).status.caveats, IsEmpty());
    EXPECT_THAT(readUntil(3).rows, ElementsAre("0:0", "0:2"));
    EXPECT_THAT(readUntil(3).status.caveats, ElementsAre(HasSubstr("compaction")));
    EXPECT_THAT(readUntil(4).rows, ElementsAre("0:0", "0:2", "0:3"));
    EXPECT_THAT(readUntil(4).status.caveats, IsEmpty());
}

}  // namespace
}  // namespace brokerscope
