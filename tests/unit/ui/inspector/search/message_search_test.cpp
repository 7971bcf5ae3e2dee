#include "ui/inspector/search/message_search.h"

#include "core/records/record_trees.h"
#include "tests/unit/ui/models/fetched_records.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/inspector/copy_formats.h"
#include "ui/inspector/hex_looks.h"
#include "ui/models/message/open_document.h"

#include <QTest>
#include <gmock/gmock.h>

#include <algorithm>

namespace brokerscope {
namespace {

std::shared_ptr<const ValueTree> heartbeatAnswer() {
    return testing::decodeResponse(12, 4, "0000000c000000120000000000001b00");
}

Result<SearchResult> search(std::shared_ptr<const ValueTree> tree, const SearchQuery& query,
                            const CancelToken& cancel = {}, SearchProgress* progress = nullptr) {
    return searchMessage(*searchableCopy(*testing::documentOf(std::move(tree))), query, cancel, progress);
}

SearchQuery query(SearchMode mode, const char* text, std::uint64_t from = 0, bool backwards = false) {
    return {mode, QString::fromLatin1(text), {from}, backwards, FieldTexts(SchemaRegistry::embedded())};
}

std::optional<std::uint64_t> place(SearchMode mode, const char* text, std::uint64_t from, bool backwards = false) {
    const auto result = search(heartbeatAnswer(), query(mode, text, from, backwards));
    return result && result->hit ? std::optional(result->hit->place.back()) : std::nullopt;
}

std::string pathOfHit(const std::shared_ptr<const ValueTree>& tree, const SearchHit& hit) {
    const auto document = searchableCopy(*testing::documentOf(tree));
    return document->fullPath(followRoute(*document, hit.route).value());
}

// One search after the other, until the first hit comes again.
std::vector<SearchHit> allHits(const std::shared_ptr<const ValueTree>& tree, SearchQuery wanted) {
    std::vector<SearchHit> hits;
    wanted.from.clear();
    for (auto hit = search(tree, wanted)->hit; hit && (hits.empty() || hit->place != hits.front().place);
         hit = search(tree, wanted)->hit) {
        hits.push_back(*hit);
        wanted.from = hit->place;
    }
    return hits;
}

TEST(MessageSearch, findsHexForwardsBackwardsAndAround) {
    EXPECT_EQ(place(SearchMode::Hex, "1b", 0), 14u);
    EXPECT_EQ(place(SearchMode::Hex, "00 00", 0), 1u);
    EXPECT_EQ(place(SearchMode::Hex, "0c", 5), 3u) << "wraps around";
    EXPECT_EQ(place(SearchMode::Hex, "00", 3, true), 2u);
    EXPECT_EQ(place(SearchMode::Hex, "1b", 3, true), 14u) << "wraps around";
    EXPECT_EQ(place(SearchMode::Hex, "1b", 14), 14u) << "the only one";
    EXPECT_EQ(place(SearchMode::Hex, "ff", 0), std::nullopt);
    EXPECT_EQ(place(SearchMode::Hex, "00 00 00 0c 00", 0), 0u) << "the first byte comes last";
}

TEST(MessageSearch, AQuestionMarkIsAnyHalfByte) {
    EXPECT_EQ(place(SearchMode::Hex, "1?", 0), 7u);
    EXPECT_EQ(place(SearchMode::Hex, "1?", 7), 14u);
    EXPECT_EQ(place(SearchMode::Hex, "0000 ?? 12", 0), 4u);
    EXPECT_EQ(place(SearchMode::Hex, "?b??", 0), 14u);
    EXPECT_EQ(place(SearchMode::Hex, "?c", 0), 3u);
    EXPECT_EQ(place(SearchMode::Hex, "f?", 0), std::nullopt);
    EXPECT_EQ(place(SearchMode::Hex, "0x1?", 0), 7u);
    const auto odd = search(heartbeatAnswer(), query(SearchMode::Hex, "1? ?"));
    ASSERT_FALSE(odd);
    EXPECT_EQ(odd.error().id, MessageId::HexOddDigits);
    const auto bad = search(heartbeatAnswer(), query(SearchMode::Hex, "?x"));
    ASSERT_FALSE(bad);
    EXPECT_EQ(bad.error().id, MessageId::InvalidHex);
}

TEST(MessageSearch, FindsValuesByTheirNumberAndByHowTheyRead) {
    EXPECT_EQ(place(SearchMode::Value, "27", 0), 13u) << "the error code";
    EXPECT_EQ(place(SearchMode::Value, "0x12", 0), 4u) << "the correlation id";
    EXPECT_EQ(place(SearchMode::Value, "7", 0), std::nullopt) << "no part of a number";
    EXPECT_EQ(place(SearchMode::Value, "rebalance_in", 0), 13u);
    EXPECT_EQ(place(SearchMode::Value, "18", 13, true), 4u);
    EXPECT_EQ(place(SearchMode::Value, "nothing", 0), std::nullopt);
}

TEST(MessageSearch, findsFieldsByPartOfTheirName) {
    EXPECT_EQ(place(SearchMode::Field, "throttle", 0), 9u);
    EXPECT_EQ(place(SearchMode::Field, "ERRORCODE", 0), 13u);
    EXPECT_EQ(place(SearchMode::Field, "correlation", 10), 4u) << "wraps around";
    EXPECT_EQ(place(SearchMode::Field, "correlation", 10, true), 4u);
    EXPECT_EQ(place(SearchMode::Field, "throttle", 4, true), 9u) << "wraps around";
    EXPECT_EQ(place(SearchMode::Field, "nothing", 0), std::nullopt);
}

TEST(MessageSearch, goesToOffsets) {
    const auto offset = [](const char* text) {
        return searchOffset(*testing::documentOf(heartbeatAnswer()), BufferId::Main, QString::fromLatin1(text));
    };
    EXPECT_EQ(offset("0x0e")->hit->place, SearchPlace{14});
    EXPECT_EQ(offset("3")->hit->place, SearchPlace{3});
    const auto beyond = offset("16");
    ASSERT_FALSE(beyond);
    EXPECT_EQ(beyond.error().id, MessageId::ValueOutOfRange);
}

TEST(MessageSearch, saysWhatIsNoPattern) {
    EXPECT_FALSE(search(heartbeatAnswer(), query(SearchMode::Hex, "xy")));
}

TEST(MessageSearch, endsWhereItIsCancelled) {
    CancelToken cancel;
    cancel.cancel();
    for (const auto& [mode, text] : {std::pair{SearchMode::Hex, "1b"}, {SearchMode::Field, "error"}}) {
        const auto hit = search(heartbeatAnswer(), query(mode, text), cancel);
        ASSERT_TRUE(hit);
        EXPECT_FALSE(hit->hit);
    }
}

TEST(MessageSearch, saysHowFarItIs) {
    const auto bytes = std::make_shared<ByteBuffer>(3'000'000);
    bytes->back() = 1;
    const auto tree = openRecordSet(bytes, {BufferId::Main, 0, 0});
    SearchProgress progress(0);
    const auto hit = search(tree, query(SearchMode::Hex, "01"), {}, &progress);
    ASSERT_TRUE(hit && hit->hit);
    EXPECT_EQ(hit->hit->place.back(), bytes->size() - 1);
    EXPECT_GT(progress, 900);
    EXPECT_LT(progress, 1000);
}

// A long list of topics: those before the place are not visited one by one, those after it not at all.
TEST(MessageSearch, findsTheNextFieldOfALongArray) {
    constexpr int kTopics = 5000;
    std::string hex = "00000000"
                      "00001388";
    for (int i = 0; i < kTopics; ++i) {
        hex += "0001"
               "74"
               "00000000";
    }
    const auto tree = testing::decodeBody("OffsetFetchResponse", 2, hex.substr(8) + "0000");
    const auto array = NodeRef::root(tree).child(0);
    ASSERT_EQ(array.childCount(), static_cast<std::size_t>(kTopics));
    const std::uint64_t from = array.child(3210).findField("name")->span().offset;
    const auto next = search(tree, query(SearchMode::Field, "name", from));
    ASSERT_TRUE(next && next->hit);
    EXPECT_EQ(pathOfHit(tree, *next->hit), "topics[3211].name");
    const auto before = search(tree, query(SearchMode::Field, "name", from, true));
    ASSERT_TRUE(before && before->hit);
    EXPECT_EQ(pathOfHit(tree, *before->hit), "topics[3209].name");
}

TEST(MessageSearch, FindsFieldsOfUnopenedPartsInTheOrderOfTheRows) {
    const auto tree = testing::fetched("t", testing::kC059_0);
    std::vector<std::string> paths;
    for (const SearchHit& hit : allHits(tree, query(SearchMode::Field, "records"))) {
        paths.push_back(pathOfHit(tree, hit).substr(std::string_view(testing::kRecordsPath).size()));
    }
    EXPECT_THAT(paths, ::testing::ElementsAre("", ".batches[0].recordsCount", ".batches[0].records",
                                              ".batches[0].records.records"));
}

// Batches of three records, one per codec, with offsets from 0. The second record of each has the needle.
std::string batchesOfAllCodecs() {
    std::string hex;
    for (int codec = 0; codec <= 4; ++codec) {
        hex += testing::batchHex(codec, 3 * codec, {"hay hay hay", R"({"word":"Needle"})", "more hay"});
    }
    return hex;
}

TEST(MessageSearch, FindsEachRecordOnceWithEveryCodecInBothDirections) {
    const auto tree = testing::fetched("orders", batchesOfAllCodecs());
    for (const auto& [mode, text] : {std::pair{SearchMode::Text, "needle"}, {SearchMode::Value, "Needle"}}) {
        for (const bool backwards : {false, true}) {
            QStringList records;
            for (const SearchHit& hit : allHits(tree, query(mode, text, 0, backwards))) {
                records.insert(backwards ? 0 : records.size(), hit.record);
            }
            EXPECT_EQ(records.join(u';').toStdString(), "orders-0, offset 1;orders-0, offset 4;orders-0, offset 7;"
                                                        "orders-0, offset 10;orders-0, offset 13")
                << text << backwards;
        }
    }
    EXPECT_EQ(search(tree, query(SearchMode::Text, "absent"))->skippedParts, 0U);
    EXPECT_EQ(search(tree, query(SearchMode::Value, "absent"))->skippedParts, 0U);
}

TEST(MessageSearch, FindsHexInCompressedBytesToo) {
    const auto tree = testing::fetched("orders", batchesOfAllCodecs());
    const auto hits = allHits(tree, query(SearchMode::Hex, "28 b5 2f fd"));
    ASSERT_EQ(hits.size(), 1U) << "the magic number of zstd";
    EXPECT_EQ(hits[0].place.size(), 1U);
    EXPECT_TRUE(hits[0].record.isEmpty());
}

TEST(MessageSearch, CountsBatchesThatCannotBeDecompressed) {
    constexpr std::size_t kHeaderDigits = 2 * 61;
    const std::string good = testing::batchHex(4, 0, {"hay"});
    const std::string damaged = good.substr(0, kHeaderDigits) + std::string(good.size() - kHeaderDigits, 'f');
    const std::string cutOff = good.substr(0, good.size() - 4);
    const auto tree = testing::fetched("orders", good + damaged + cutOff);
    for (const SearchMode mode : {SearchMode::Text, SearchMode::Value, SearchMode::Field}) {
        const auto result = search(tree, query(mode, "absent"));
        EXPECT_FALSE(result->hit);
        EXPECT_EQ(result->skippedParts, 2U) << static_cast<int>(mode);
    }
}

TEST(MessageSearch, CountsABatchAboveTheDecompressionLimit) {
    DocumentContext context = testing::reading().document();
    context.limits.decompressed = 1000;
    const OpenDocument document(testing::fetched("t", testing::batchHex(4, 0, {std::string(500'000, 'a') + "needle"})),
                                context);
    const auto result = searchMessage(*searchableCopy(document), query(SearchMode::Text, "needle"));
    EXPECT_EQ(result->skippedParts, 1U);
}

TEST(MessageSearch, CountsThePlacesThatItStepsThrough) {
    const std::vector<std::string> many(200, "trace");  // more parts than one copy opens
    std::string batches = testing::batchHex(1, 0, many);
    for (std::size_t i = 0; i < many.size(); ++i) {
        batches += testing::batchHex(0, static_cast<int>(many.size() + i), {"hay"});
    }
    const auto large = searchableCopy(*testing::documentOf(testing::fetched("t", batches)));
    EXPECT_EQ(countMatches(*large, query(SearchMode::Text, "trace"))->places.size(), 3 * many.size());

    const auto tree = testing::fetched("t", testing::batchHex(0, 0, {"key"}) + testing::batchHex(1, 1, {"a", "key"}));
    for (const SearchMode mode : {SearchMode::Text, SearchMode::Field, SearchMode::Value}) {
        std::vector<SearchPlace> stepped;
        for (const SearchHit& hit : allHits(tree, query(mode, "key"))) {
            stepped.push_back(hit.place);
        }
        EXPECT_FALSE(stepped.empty());
        EXPECT_EQ(countMatches(*searchableCopy(*testing::documentOf(tree)), query(mode, "key", 90))->places, stepped);
    }
}

TEST(MessageSearch, NeverMatchesASecretInARecord) {
    for (const int codec : {0, 1}) {
        const auto document =
            testing::documentOf(testing::fetched(testing::kMetadataTopic, testing::credentialsBatch(codec)));
        const auto finds = [&document](const char* hex) {
            return searchMessage(*searchableCopy(*document), query(SearchMode::Hex, hex))->hit.has_value();
        };
        EXPECT_TRUE(finds("02 75 01")) << "the user's name";
        EXPECT_FALSE(finds("aa ab")) << "the salt";
        document->showSecrets(true);
        EXPECT_TRUE(finds("aa ab"));
    }
}

TEST(CopyFormats, giveTheTextsOfANode) {
    const OpenDocument document(heartbeatAnswer(), testing::reading().document());
    const NodeRef code = *NodeRef::root(document.message()).child(2).find("errorCode");
    EXPECT_EQ(copiedNode(document, code, QStringLiteral("27"), CopyFormat::Value), QStringLiteral("27"));
    EXPECT_EQ(copiedNode(document, code, {}, CopyFormat::Path), QStringLiteral("errorCode"));
    EXPECT_EQ(copiedNode(document, code, {}, CopyFormat::Json), QStringLiteral("27"));
    EXPECT_EQ(copiedNode(document, code, {}, CopyFormat::Hex), QStringLiteral("001b"));
    EXPECT_EQ(copiedNode(document, code, {}, CopyFormat::Base64), QStringLiteral("ABs="));
    EXPECT_TRUE(copiedNode(document, code, {}, CopyFormat::Rust)
                    .simplified()
                    .endsWith(QStringLiteral("&[ 0x00, 0x1b, // errorCode: REBALANCE_IN_PROGRESS (27) ];")));
    EXPECT_TRUE(copiedNode(document, code, {}, CopyFormat::HexDump).startsWith(QStringLiteral("0000000d")));
    EXPECT_TRUE(copiedNode(document, {}, {}, CopyFormat::Path).isEmpty());
    EXPECT_EQ(copiedNode(document, code, {}, CopyFormat::KafkaJson), QStringLiteral("27"));
}

TEST(HexLooks, coverTheMessageAndMarkRemarks) {
    const auto tree = testing::decodeResponse(12, 4, "0000000a00000012000000000000");
    const HexHighlights looks = hexLooks(tree, 0, tree->bytes->size());
    std::uint64_t at = 0;
    for (const HexHighlight& run : looks.runs()) {
        EXPECT_EQ(run.offset, at);
        at = run.end();
    }
    EXPECT_EQ(at, tree->bytes->size());
    EXPECT_EQ(looks.at(0)->kind, HexKind::SizePrefix);
    EXPECT_FALSE(looks.marksIn(0, tree->bytes->size()).empty());
    EXPECT_TRUE(hexLooks(nullptr, 0, 10).isEmpty());
}

// What Kafka's converters do not write is left out for Kafka.
TEST(CopyFormats, KafkasJsonHasNoKeysOfOurs) {
    const OpenDocument document(testing::decodeBody("ApiVersionsRequest", 3, "0275027601630163"),
                                testing::reading().document());
    const NodeRef root = NodeRef::root(document.message());
    const QString ours = copiedNode(document, root, {}, CopyFormat::Json);
    const QString kafkas = copiedNode(document, root, {}, CopyFormat::KafkaJson);
    EXPECT_TRUE(ours.contains(QStringLiteral("_unknownTags"))) << ours.toStdString();
    EXPECT_FALSE(kafkas.contains(QLatin1Char('_'))) << kafkas.toStdString();
}

TEST(CopyFormats, ATestVectorIsALineOfBatchWithItsAnswer) {
    const OpenDocument document(heartbeatAnswer(), testing::reading().document());
    const QString line = copiedNode(document, NodeRef::root(document.message()), {}, CopyFormat::TestVector);
    EXPECT_TRUE(line.startsWith(QStringLiteral(
        R"({"op":"decode","name":"HeartbeatResponse","version":4,"frame":true,"hex":"0000000c000000120000000000001b00",)")))
        << line.toStdString();
    EXPECT_TRUE(line.contains(QStringLiteral(R"("expect":{"ok":true)"))) << line.toStdString();
    EXPECT_FALSE(nodeCopyFormats(true).contains(CopyFormat::TestVector)) << "masked bytes are no vector";
}

TEST(MessageSearch, FindsAValueWithinBytes) {
    const auto synced = testing::decodeResponse(14, 0, "0000000d00000001000000000003616263");
    EXPECT_TRUE(search(synced, query(SearchMode::Value, "bc"))->hit);
}

}  // namespace
}  // namespace brokerscope
