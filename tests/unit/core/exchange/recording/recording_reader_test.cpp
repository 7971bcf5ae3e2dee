#include "core/exchange/recording/recording_reader.h"

#include "tests/support/recording_entries.h"
#include "tests/unit/core/exchange/recording/recorded_run.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using namespace testing;

constexpr RecordingMarker kRunMarker{'r', 'u', 'n', 0, 1, 2, 3, 4};

class RecordedFile {
public:
    RecordedFile& add(RecordingKind kind, ByteView payload, std::optional<std::uint16_t> version = {}) {
        const ByteBuffer block = makeBlock(kRunMarker, kind, version.value_or(presentVersion(kind)), payload);
        bytes.insert(bytes.end(), block.begin(), block.end());
        return *this;
    }
    RecordedFile& add(const RecordingRun& run) { return add(RecordingKind::RunHead, runHeadPayload(run)); }
    RecordedFile& add(const ExchangeStore& store) {
        for (const auto& exchange : store.since({})) {
            add(RecordingKind::Exchange, exchangePayload({*exchange, false, false}));
        }
        return *this;
    }

    ByteBuffer bytes = makeRecordingHead(kRunMarker);
};

RecordingRun runOf(std::string program) {
    RecordingRun run;
    run.programVersion = std::move(program);
    return run;
}

// Fetch v7: opens session 77 with two partitions, is told of one, and then of none.
constexpr std::string_view kOpens =
    "ffffffff000001f4000000010010000000000000000000000000000001000174000000020000000000000000000000000000000000000000"
    "0010000000000001000000000000000000000000000000000010000000000000";
constexpr std::string_view kAsksAgain = "ffffffff000001f40000000100100000000000004d000000010000000000000000";
constexpr std::string_view kTells =
    "0000000000000000004d00000001000174000000010000000000000000000000000009000000000000000900000000000000 00ffffffff"
    "ffffffff";
constexpr std::string_view kTellsNothing = "0000000000000000004d00000000";

TEST(RecordingReader, FetchSessionsAreFollowedAgain) {
    RecordedRun run;
    run.message("0001000700000001000174", kOpens, "00000001", kTells);
    run.message("0001000700000002000174", kAsksAgain, "00000002", kTellsNothing);
    const ReadRecording read = readRecording(RecordedFile().add(runOf("1")).add(run.exchanges).bytes);
    EXPECT_EQ(read.texts, textsOf(run.exchanges));
    ASSERT_EQ(read.exchanges.size(), 2u);
    const Exchange& second = read.exchanges[1].exchange;
    ASSERT_NE(second.fetchSession, nullptr);
    EXPECT_EQ(second.fetchSession->describe(), "no changes (2 partitions cached)");
    ASSERT_EQ(second.notes.size(), 1u) << "the note on the session is made again, once";
    EXPECT_EQ(second.notes[0].id, MessageId::FetchSession);
}

TEST(RecordingReader, UnknownKindsAndLaterVersionsAreSkippedAndCounted) {
    RecordedRun run;
    run.apiVersions(1);
    RecordedFile file;
    file.add(runOf("1")).add(static_cast<RecordingKind>(77), asBytes("later")).add(run.exchanges);
    file.add(RecordingKind::Exchange, asBytes("of another layout"), 9);
    const ReadRecording read = readRecording(file.bytes);
    EXPECT_EQ(read.texts, textsOf(run.exchanges));
    EXPECT_EQ(read.statistics.unknownBlocks, 2u);
    EXPECT_EQ(read.remarks, (std::vector<std::string>{"skipped an unsupported block (kind 77, version 1)",
                                                      "skipped an unsupported block (kind 2, version 9)"}));
}

// Whoever writes a recording anew copies the blocks: what is not known here stays as it is.
TEST(RecordingReader, ACopyOfTheBlocksKeepsWhatIsNotKnown) {
    RecordedRun run;
    run.apiVersions(1);
    RecordedFile file;
    file.add(runOf("1")).add(static_cast<RecordingKind>(77), asBytes("later"), 3).add(run.exchanges);
    auto blocks = RecordingBlocks::open(std::make_shared<MemoryByteSource>(file.bytes));
    ASSERT_TRUE(blocks);
    RecordedFile copy;
    while (const auto block = blocks->next()) {
        copy.add(block->kind, block->payload, block->version);
    }
    EXPECT_EQ(copy.bytes, file.bytes);
}

TEST(RecordingReader, EachRunIsAClusterOfItsOwn) {
    RecordedRun first;
    first.apiVersions(1);
    RecordedRun second;
    second.apiVersions(2);
    auto reader = RecordingReader::open(
        SchemaRegistry::embedded(),
        std::make_shared<MemoryByteSource>(
            RecordedFile().add(runOf("1")).add(first.exchanges).add(runOf("2")).add(second.exchanges).bytes));
    ASSERT_TRUE(reader);
    const auto before = reader->next();
    EXPECT_EQ(reader->run(), 0u);
    const auto after = reader->next();
    EXPECT_EQ(reader->run(), 1u);
    ASSERT_TRUE(before && after);
    EXPECT_NE(before->exchange.topicNames, after->exchange.topicNames);
    EXPECT_EQ(reader->runs().at(1).programVersion, "2");
}

TEST(RecordingReader, BlocksThatAreNotWhatTheySayAreToldAndSkipped) {
    RecordedRun run;
    run.apiVersions(1);
    RecordedFile file;
    file.add(RecordingKind::RunHead, asBytes("none")).add(RecordingKind::Exchange, asBytes("none"));
    file.add(RecordingKind::Lost, asBytes("none")).add(run.exchanges);
    const ReadRecording read = readRecording(file.bytes);
    EXPECT_EQ(read.texts, textsOf(run.exchanges));
    EXPECT_EQ(read.remarks,
              std::vector<std::string>(3, "28 bytes unreadable (block fields do not match the block length); skipped"));
    EXPECT_EQ(read.statistics.damagedBytes, 84u);
    EXPECT_EQ(read.runs.size(), 1u) << "exchanges without a head are a run too";
}

TEST(RecordingReader, AListFindsEachExchange) {
    RecordedRun run;
    run.apiVersions(1);
    run.authenticate(true);
    RecordedFile file;
    file.add(runOf("1")).add(run.exchanges).add(RecordingKind::RunEnd, runEndPayload({2, 0}));
    file.add(runOf("2")).add(run.exchanges);
    const auto source = std::make_shared<MemoryByteSource>(file.bytes);
    const auto entries = listRecording(source);
    ASSERT_TRUE(entries);
    ASSERT_EQ(entries->size(), 4u);
    const auto reader = RecordingReader::open(SchemaRegistry::embedded(), source);
    ASSERT_TRUE(reader);
    std::vector<std::string> texts;
    for (const RecordingEntry& entry : *entries) {
        const auto recorded = reader->at(entry);
        ASSERT_TRUE(recorded);
        texts.push_back(exchangeText(recorded->exchange));
        EXPECT_EQ(recorded->exchange.connection, ConnectionId{3});
    }
    const std::vector<std::string> once = textsOf(run.exchanges);
    std::vector<std::string> twice = once;
    twice.insert(twice.end(), once.begin(), once.end());
    EXPECT_EQ(texts, twice);
    EXPECT_EQ(entries->at(1).run, 0u);
    EXPECT_EQ(entries->at(2).run, 1u);
    EXPECT_EQ(reader->at({entries->at(0).offset + 1, 10, 0}).error().id, MessageId::RecordingDamaged);
}

// The torn block is longer than what was added behind it up to the third exchange.
TEST(RecordingReader, AListFindsWhatWasAddedBehindATornBlock) {
    RecordedRun run;
    run.apiVersions(1);
    run.apiVersions(2);
    RecordedFile file;
    file.add(runOf("1"));
    const ByteBuffer torn =
        makeBlock(kRunMarker, RecordingKind::Exchange, presentVersion(RecordingKind::Exchange), ByteBuffer(700, 1));
    file.bytes.insert(file.bytes.end(), torn.begin(), torn.begin() + 100);
    for (int i = 0; i < 5; ++i) {
        file.add(runOf("2")).add(run.exchanges);
    }
    const auto entries = listRecording(std::make_shared<MemoryByteSource>(file.bytes));
    ASSERT_TRUE(entries);
    EXPECT_EQ(entries->size(), 10u);
    EXPECT_EQ(readRecording(file.bytes).exchanges.size(), 10u);
}

// A head as a program before this one might have written it: without the addresses.
std::optional<ByteBuffer> addAddresses(ByteView payload) {
    ByteBuffer migrated(payload.begin(), payload.end());
    if (migrated.size() < 5) {
        return std::nullopt;
    }
    const ByteBuffer none(4, 0);
    migrated.insert(migrated.end() - 5, none.begin(), none.end());
    return migrated;
}
// And one before that: without the flags behind the release.
std::optional<ByteBuffer> addFlags(ByteView payload) {
    ByteBuffer migrated(payload.begin(), payload.end());
    migrated.push_back(1);
    return migrated;
}

TEST(RecordingMigrations, EarlierVersionsAreReadStepByStep) {
    const RecordingMigrations migrations(
        {{RecordingKind::RunHead, std::uint16_t{12}},
         {RecordingKind::Exchange, presentVersion(RecordingKind::Exchange)}},
        {{RecordingKind::RunHead, 10, addFlags}, {RecordingKind::RunHead, 11, addAddresses}});
    RecordingOptions options;
    options.migrations = &migrations;
    const std::string present = "00000001"
                                "31"
                                "0000000000000011"
                                "00"
                                "00000000"
                                "00000000"
                                "01";
    const std::string before = "00000001"
                               "31"
                               "0000000000000011"
                               "00"
                               "00000000"
                               "01";
    const std::string earliest = "00000001"
                                 "31"
                                 "0000000000000011"
                                 "00"
                                 "00000000";
    RecordedFile file;
    std::uint16_t version = 12;
    for (const std::string& hex : {present, before, earliest}) {
        file.add(RecordingKind::RunHead, *fromHex(hex), version--);
    }
    const ReadRecording read = readRecording(file.bytes, options);
    EXPECT_TRUE(read.remarks.empty());
    ASSERT_EQ(read.runs.size(), 3u);
    for (const RecordingRun& run : read.runs) {
        EXPECT_EQ(run, (RecordingRun{"1", 17, std::nullopt, {}, {"", true}, false}));
    }
}

TEST(RecordingMigrations, WhatNoStepLeadsFromIsNotKnown) {
    const RecordingMigrations migrations({{RecordingKind::RunHead, std::uint16_t{12}}},
                                         {{RecordingKind::RunHead, 11, addAddresses}});
    EXPECT_TRUE(migrations.knows(RecordingKind::RunHead, 12));
    EXPECT_TRUE(migrations.knows(RecordingKind::RunHead, 11));
    EXPECT_FALSE(migrations.knows(RecordingKind::RunHead, 10));
    EXPECT_FALSE(migrations.knows(RecordingKind::RunHead, 13));
    EXPECT_FALSE(migrations.knows(RecordingKind::Exchange, 1));
    EXPECT_FALSE(migrations.toPresent({0, 0, RecordingKind::RunHead, 11, {1, 2}}));
    for (const auto kind :
         {RecordingKind::RunHead, RecordingKind::Exchange, RecordingKind::Lost, RecordingKind::RunEnd}) {
        EXPECT_TRUE(RecordingMigrations::own().knows(kind, presentVersion(kind)));
    }
}

// As bscope wrote it of a SaslHandshake that a broker refused.
TEST(RecordingMigrations, AFileWithExchangesOfVersion1IsRead) {
    const ByteBuffer file = *fromHex(
        "b54253520d0a1a0a00010000553ebdf24412647fb03f9f47553ebdf24412647f000100010000002e7f4f886f00000005302e312e3000"
        "0001a2af2f5ac300000000010000000f3132372e302e302e313a3237333630000000000046fb1116553ebdf24412647f000200010000"
        "00a6cf659e80000001a2af2f5ad1000000010011000101870000000000000001000000010000000000000001ffffffff6ae000000009"
        "3132372e302e302e3100000bdfe5ff62d600000bdfe5ff62d600000bdfe603c88000000bdfe631919700000bdfe63191970000000000"
        "105385000000000000000000000000000000000000001700000013001100010000000100066273636f70650001580000000e0000000a"
        "00000001002200000000b0e93893553ebdf24412647f00040001000000102e3797e000000000000000010000000000000000b64e4ca2");
    const ReadRecording read = readRecording(file);
    EXPECT_TRUE(read.remarks.empty());
    ASSERT_EQ(read.exchanges.size(), 1u);
    const Exchange& exchange = read.exchanges.front().exchange;
    EXPECT_EQ(exchange.responseBytes(), 14u);
    EXPECT_FALSE(exchange.errors.isEmpty());
    EXPECT_EQ(exchange.annotation, nullptr);
    const auto entries = listRecording(std::make_shared<MemoryByteSource>(file));
    ASSERT_TRUE(entries && entries->size() == 1);
    EXPECT_EQ(exchange.apiKey, 17);
}

// As bscope proxy wrote it of an ApiVersions request that a fault rule refused.
TEST(RecordingMigrations, AFileWithExchangesOfVersion3HasItsClient) {
    const ReadRecording read = readRecording(*fromHex(
        "b54253520d0a1a0a00010000bbd7970becfebc6289868cb8bbd7970becfebc62000100010000002efb3e65ee00000005302e312e3000"
        "0001a2b62da8b000000000010000000f3132372e302e302e313a32393638320000000000233b5b83bbd7970becfebc62000200030000"
        "0143fe558828000001a2b62daedf000000010012000341870000000000000001000000010000000000000000ffffffff73f200000009"
        "3132372e302e302e31ffffffffffffffff000044e083a26959ffffffffffffffff000044e083bcb033000044e083bcb033ffffffffff"
        "ffffff00000000000000000000000000000001010000000d50524f58595f414c544552454400000001000000183d3e206572726f7220"
        "494e56414c49445f5245515545535400000000000000000000000000000000000000000000002e616c74657265642062792074686520"
        "70726f78793a203d3e206572726f7220494e56414c49445f524551554553540000001f0000001b001200030000000100066273636f70"
        "65000564656d6f04312e3000000000100000000c00000001002a010000000000be34000000093132372e302e302e310000000864656d"
        "6f20312e30b9cbf717bbd7970becfebc620004000100000010aa467a6100000000000000010000000000000000b64e4ca2"));
    EXPECT_TRUE(read.remarks.empty());
    ASSERT_EQ(read.exchanges.size(), 1u);
    const Exchange& exchange = read.exchanges.front().exchange;
    ASSERT_TRUE(exchange.client && exchange.clientSoftware);
    EXPECT_EQ(exchange.client->toString(), "127.0.0.1:48692");
    EXPECT_EQ(*exchange.clientSoftware, "demo 1.0");
}

}  // namespace
}  // namespace brokerscope
