#include "core/exchange/comparison/message_comparison.h"

#include "core/exchange/document/document.h"
#include "core/records/masked_batch.h"
#include "tests/support/compared_messages.h"
#include "tests/support/decoding.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using testing::batchFromJson;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using testing::messageFromJson;
using testing::produceOfBatch;

class MessageComparisonTest : public ::testing::Test {
protected:
    using Tree = std::shared_ptr<const ValueTree>;
    using Verdict = ComparedField::Verdict;

    // The real differences.
    std::vector<std::string> compare(const Tree& left, const Tree& right) {
        const auto side = [this](const Tree& tree) {
            Document& document = *documents.emplace_back(std::make_unique<Document>(tree, DocumentContext()));
            return ComparedSide{.message = &document.root(),
                                .open = [&document](const DocumentPart& part,
                                                    const NodeRef& node) { return document.open(part, node); },
                                .topicName = topicName};
        };
        result = compareMessages(side(left), side(right), options);
        return paths(Verdict::Different);
    }
    std::vector<std::string> compare(std::string_view name, int version, std::string_view left,
                                     std::string_view right) {
        return compare(messageFromJson(name, version, left), messageFromJson(name, version, right));
    }
    std::vector<std::string> compareBatches(std::string_view left, std::string_view right) {
        return compare(produceOfBatch(9, 1, batchFromJson(left)), produceOfBatch(9, 1, batchFromJson(right)));
    }

    // "path", "+path" or "-path"; within the first batch, from there.
    std::vector<std::string> paths(Verdict verdict) const {
        constexpr std::string_view kBatch = "topicData[0].partitionData[0].records.batches[0].";
        std::vector<std::string> found;
        for (const ComparedField& field : result.fields) {
            if (field.verdict == verdict) {
                found.push_back(std::string(field.sides[0].node.isValid() ? "" : "+") +
                                (field.sides[1].node.isValid() ? "" : "-") +
                                field.path.substr(field.path.starts_with(kBatch) ? kBatch.size() : 0));
            }
        }
        return found;
    }

    std::vector<std::unique_ptr<Document>> documents;
    NameTopicId topicName;
    MessageComparisonOptions options;
    MessageComparison result;
};

TEST_F(MessageComparisonTest, ElementsAreMatchedByKey) {
    constexpr std::string_view kLeft = R"({"topics":[{"name":"b"},
        {"name":"a","partitions":[{"partitionIndex":0,"leaderId":1},{"partitionIndex":1,"leaderId":2}]}]})";
    EXPECT_THAT(compare("MetadataResponse", 9, kLeft, kLeft), IsEmpty());
    EXPECT_THAT(compare("MetadataResponse", 9, kLeft, R"({"topics":[{"name":"c"},
        {"name":"a","partitions":[{"partitionIndex":1,"leaderId":2},{"partitionIndex":0,"leaderId":4}]}]})"),
                ElementsAre("-topics[0]", "+topics[0]", "topics[1].partitions[0].leaderId"));
}

TEST_F(MessageComparisonTest, ElementsWithoutKeysAreMatchedFromBothEnds) {
    EXPECT_THAT(compare("DescribeGroupsRequest", 5, R"({"groups":["a","b","c"]})", R"({"groups":["a","c"]})"),
                ElementsAre("-groups[1]"));
    EXPECT_THAT(compare("MetadataRequest", 9, R"({"topics":null})", R"({"topics":[]})"), ElementsAre("topics"));
}

TEST_F(MessageComparisonTest, VersionsAreComparedByField) {
    constexpr std::string_view kBody = R"({"groupsNames":["g"]})";
    EXPECT_THAT(
        compare(messageFromJson("DeleteGroupsRequest", 1, kBody), messageFromJson("DeleteGroupsRequest", 2, kBody)),
        IsEmpty());
    EXPECT_THAT(paths(Verdict::Expected), ElementsAre("groupsNames", "groupsNames[0]", "+")) << "count, length, tags";
    EXPECT_THAT(compare(messageFromJson("MetadataResponse", 1, "{}"), messageFromJson("MetadataResponse", 3, "{}")),
                ElementsAre("+throttleTimeMs", "+clusterId"));
}

TEST_F(MessageComparisonTest, ATopicIdIsMatchedWithItsName) {
    topicName = [](const Uuid& id) { return id.toString().ends_with('Q') ? "b" : "a"; };
    EXPECT_THAT(compare(messageFromJson("FetchRequest", 12, R"({"topics":[{"topic":"a"},
                    {"topic":"b","partitions":[{"fetchOffset":5}]}]})"),
                        messageFromJson("FetchRequest", 13, R"({"topics":[{"topicId":"AAAAAAAAAAAAAAAAAAAAAQ",
                    "partitions":[{"fetchOffset":6}]},{"topicId":"AAAAAAAAAAAAAAAAAAAAAg"}]})")),
                Contains("topics[1].partitions[0].fetchOffset"));
}

TEST_F(MessageComparisonTest, AProducerIdAgainstNoneIsADifference) {
    EXPECT_THAT(compareBatches(testing::kPlainBatch, testing::kIdempotentBatch),
                ElementsAre("attributes", "producerId", "producerEpoch", "baseSequence"));
    EXPECT_THAT(paths(Verdict::Expected), ElementsAre("batchLength", "crc", "baseTimestamp", "maxTimestamp"));
    EXPECT_THAT(paths(Verdict::Equal), ElementsAre("records"));
    EXPECT_THAT(compareBatches(R"({"producerId":7})", R"({"producerId":8})"), IsEmpty());
}

TEST_F(MessageComparisonTest, AMissingTimeIsADifference) {
    EXPECT_THAT(compareBatches(R"({"baseTimestamp":-1})", R"({"baseTimestamp":5})"), Contains("baseTimestamp"));
    for (const char* noTime : {R"({"baseTimestamp":1790000000})", R"({"baseTimestamp":0})"}) {
        EXPECT_THAT(compareBatches(R"({"baseTimestamp":1790000000000})", noTime), Contains("baseTimestamp")) << noTime;
    }
    const auto listOffsets = [](std::int64_t time) {
        return messageFromJson("ListOffsetsRequest", 7,
                               fmt::format(R"({{"topics":[{{"partitions":[{{"timestamp":{}}}]}}]}})", time));
    };
    EXPECT_THAT(compare(listOffsets(-2), listOffsets(5)), ElementsAre("topics[0].partitions[0].timestamp"));
    EXPECT_THAT(compare(listOffsets(1'790'000'000'004), listOffsets(1'790'000'000'005)), IsEmpty());
}

TEST_F(MessageComparisonTest, CompressedRecordsAreCompared) {
    EXPECT_THAT(compareBatches(testing::kPlainBatch, testing::kOtherValueBatch),
                ElementsAre("attributes", "records.records[0].value"));
    EXPECT_EQ(result.fields.back().sides[0].bytes.buffer, BufferId::Main);
    EXPECT_NE(result.fields.back().sides[1].bytes.buffer, BufferId::Main);
}

TEST_F(MessageComparisonTest, AWrongChecksumOrSizeIsADifference) {
    EXPECT_THAT(compareBatches(R"({"crc":1})", "{}"), ElementsAre("crc"));
    EXPECT_THAT(compareBatches(R"({"batchLength":90})", "{}"), Contains("batchLength"));
}

TEST_F(MessageComparisonTest, MaskedRecordsAreNeitherEqualNorDifferent) {
    ByteBuffer masked = batchFromJson(testing::kPlainBatch);
    maskRecordSet(masked);
    EXPECT_THAT(compare(produceOfBatch(9, 1, masked), produceOfBatch(9, 1, batchFromJson(testing::kPlainBatch))),
                IsEmpty());
    EXPECT_THAT(paths(Verdict::Expected), ElementsAre("crc", "records"));
}

TEST_F(MessageComparisonTest, SubscriptionsAreCompared) {
    // Version 0 with topic "a"; version 1 with topic "b" and no owned partitions.
    constexpr std::string_view kLeft = R"({"protocolType":"consumer","protocols":[
        {"name":"range","metadata":"AAAAAAABAAFh/////w=="},{"name":"roundrobin"}]})";
    EXPECT_THAT(compare("JoinGroupRequest", 5, kLeft, R"({"protocolType":"consumer","protocols":[
        {"name":"sticky","metadata":"AAEAAAABAAFi/////wAAAAA="}]})"),
                ElementsAre("protocols[0].name", "protocols[0].metadata.version", "protocols[0].metadata.topics[0]",
                            "+protocols[0].metadata.ownedPartitions", "-protocols[1]"));
    EXPECT_THAT(compare("JoinGroupRequest", 5, R"({"protocols":[{"name":"a"},{"name":"b"}]})",
                        R"({"protocols":[{"name":"b"},{"name":"a"}]})"),
                ElementsAre("protocols[0].name", "protocols[1].name"));
}

// Each byte of a request is changed in turn, and the request is cut off there.
TEST_F(MessageComparisonTest, NoDamageGoesUnnoticed) {
    const Tree whole = produceOfBatch(9, 1, batchFromJson(testing::kIdempotentBatch));
    for (std::size_t at = 0; at < whole->bytes->size(); ++at) {
        ByteBuffer changed = *whole->bytes;
        changed[at] ^= 0x45U;
        ByteBuffer truncated = changed;
        truncated.resize(at);
        for (const ByteBuffer& bytes : {changed, truncated}) {
            const Tree damaged = decodeMessage(whole->layouts.back(), std::make_shared<const ByteBuffer>(bytes));
            EXPECT_FALSE(compare(whole, damaged).empty()) << at;
            EXPECT_FALSE(compare(damaged, whole).empty()) << at;
            EXPECT_THAT(compare(damaged, damaged), IsEmpty()) << at;
        }
    }
}

TEST_F(MessageComparisonTest, LimitsAreReported) {
    options.maxFields = 2;
    EXPECT_THAT(compareBatches(testing::kPlainBatch, testing::kIdempotentBatch),
                ElementsAre("attributes", "producerId"))
        << "expected differences do not use up the limit";
    EXPECT_TRUE(result.isCut);
    options = {.maxParts = 2};
    EXPECT_THAT(compareBatches(testing::kPlainBatch, testing::kOtherValueBatch), ElementsAre("attributes", "records"));
    EXPECT_TRUE(result.isShallow);
    options.cancel.cancel();
    EXPECT_THAT(compareBatches(testing::kPlainBatch, testing::kOtherValueBatch), IsEmpty());
    EXPECT_TRUE(result.isCut);
}

TEST_F(MessageComparisonTest, ElementsThatAreDecodedOnDemandAreCompared) {
    std::string left = R"({"topics":[{"name":"t"})";
    for (int i = 1; i < 3000; ++i) {
        left += fmt::format(R"(,{{"name":"t{}"}})", i);
    }
    left += "]}";
    std::string right = left;
    right.replace(right.find("t2000"), 1, "u");
    EXPECT_THAT(compare("MetadataResponse", 9, left, right), ElementsAre("-topics[2000]", "+topics[2000]"));
}

}  // namespace
}  // namespace brokerscope
