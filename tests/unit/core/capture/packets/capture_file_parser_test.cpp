#include "core/capture/packets/capture_file_parser.h"

#include "tests/support/capture_writer.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using testing::PcapngWriter;
using testing::PcapWriter;

const ByteBuffer kPacket{1, 2, 3, 4, 5};

struct Seen {
    std::uint64_t number;
    std::int64_t timeNs;
    std::uint32_t linkType;
    std::uint64_t original;
    ByteBuffer bytes;

    bool operator==(const Seen&) const = default;
};

std::vector<Seen> packetsOf(CaptureFileParser& parser) {
    std::vector<Seen> all;
    while (const auto packet = parser.next()) {
        all.push_back({packet->number, packet->timeNs, packet->linkType, packet->originalLength,
                       ByteBuffer(packet->bytes.begin(), packet->bytes.end())});
    }
    return all;
}

std::vector<Seen> packetsOf(const ByteBuffer& file) {
    CaptureFileParser parser;
    parser.feed(file);
    return packetsOf(parser);
}

TEST(PcapFile, BothByteOrdersAndClocks) {
    for (const bool isBig : {false, true}) {
        for (const bool isNano : {false, true}) {
            PcapWriter file(113, isBig, isNano);
            file.packet(1'700'000'000, 5, kPacket);
            file.packet(1'700'000'001, 999'999, kPacket, 60);
            const std::int64_t unit = isNano ? 1 : 1000;
            const std::vector<Seen> expected{{1, 1'700'000'000'000'000'000 + 5 * unit, 113, 5, kPacket},
                                             {2, 1'700'000'001'000'000'000 + 999'999 * unit, 113, 60, kPacket}};
            EXPECT_EQ(packetsOf(file.bytes), expected) << isBig << isNano;
        }
    }
}

TEST(PcapFile, GrowsByteByByte) {
    PcapWriter file;
    file.packet(1, 0, kPacket);
    file.packet(2, 0, {});
    file.packet(3, 0, kPacket);
    CaptureFileParser parser;
    std::size_t count = 0;
    for (const std::uint8_t byte : file.bytes) {
        parser.feed({&byte, 1});
        count += packetsOf(parser).size();
    }
    EXPECT_EQ(count, 3u);
    EXPECT_EQ(parser.position(), file.bytes.size());
    EXPECT_FALSE(parser.finish());
}

TEST(PcapFile, SaysWhatIsLeftOver) {
    PcapWriter file;
    file.packet(1, 0, kPacket);
    CaptureFileParser parser;
    parser.feed(ByteView(file.bytes).first(file.bytes.size() - 1));
    EXPECT_TRUE(packetsOf(parser).empty());
    ASSERT_TRUE(parser.finish());
    EXPECT_EQ(parser.finish()->text(), "the capture ends in a truncated packet (20 bytes)");
    EXPECT_EQ(parser.finish()->span.offset, 24u);
    EXPECT_TRUE(CaptureFileParser().finish());  // nothing at all
}

TEST(PcapFile, OtherFilesAreNamedByTheirFirstBytes) {
    CaptureFileParser parser;
    parser.feed(asBytes("PK\3\4 and so on"));
    EXPECT_FALSE(parser.next());
    ASSERT_TRUE(parser.error());
    EXPECT_EQ(parser.error()->text(), "not a pcap or pcapng file: it starts with 504b030420616e6420736f206f6e");
    EXPECT_FALSE(parser.finish());
}

TEST(PcapFile, AnAbsurdSizeEndsIt) {
    PcapWriter file;
    file.packet(1, 0, kPacket);
    testing::append(file.bytes, ByteBuffer{0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0x7f, 0, 0, 0, 0});
    CaptureFileParser parser;
    parser.feed(file.bytes);
    EXPECT_EQ(packetsOf(parser).size(), 1u);
    ASSERT_TRUE(parser.error());
    EXPECT_EQ(parser.error()->text(),
              "cannot read the capture past byte 45: a packet of 2147483647 bytes exceeds the limit of 16777216");
}

TEST(PcapngFile, InterfacesWithClocksOfTheirOwn) {
    for (const bool isBig : {false, true}) {
        PcapngWriter file(isBig);
        ByteBuffer offset;
        testing::appendNumber(offset, 100, 8, isBig);
        file.interface(1, {{2, {'l', 'o'}}});
        file.interface(101, {{9, {3}}, {14, offset}});
        file.interface(113, {{9, {0x80 | 10}}});
        file.interface(276, {{9, {9}}}, 96);
        file.packet(0, 1'700'000'000'000'005, kPacket);
        file.packet(1, 5'001, kPacket);
        file.packet(2, 3 * 1024 + 512, kPacket);
        file.packet(3, 1'700'000'000'000'000'007, kPacket, 1500);
        file.packet(0, 0, {});
        const std::vector<Seen> expected{{1, 1'700'000'000'000'005'000, 1, 5, kPacket},
                                         {2, 105'001'000'000, 101, 5, kPacket},
                                         {3, 3'500'000'000, 113, 5, kPacket},
                                         {4, 1'700'000'000'000'000'007, 276, 1500, kPacket},
                                         {5, 0, 1, 0, {}}};
        CaptureFileParser parser;
        parser.feed(file.bytes);
        EXPECT_EQ(packetsOf(parser), expected) << isBig;
        ASSERT_EQ(parser.interfaces().size(), 4u);
        EXPECT_EQ(parser.interfaces()[0].name, "lo");
        EXPECT_EQ(parser.interfaces()[3].snapLength, 96u);
        EXPECT_TRUE(parser.takeDiagnostics().empty());
    }
}

TEST(PcapngFile, ClocksThatAreNoneAndTimesThatDoNotFit) {
    EXPECT_EQ(captureTimeNs({{}, 1, 0, std::uint64_t{1} << 63, 0}, std::uint64_t{1} << 62), 500'000'000);
    EXPECT_EQ(captureTimeNs({{}, 1, 0, 10'000'000'000'000'000'000u, 0}, 15'000'000'000'000'000'000u), 1'500'000'000);
    EXPECT_GT(captureTimeNs({{}, 1, 0, 1, 0}, UINT64_MAX), 9'000'000'000'000'000'000);
    EXPECT_LT(captureTimeNs({{}, 1, 0, 1, INT64_MIN}, 0), -9'000'000'000'000'000'000);
    PcapngWriter file;
    file.interface(1, {{9, {127}}});
    file.packet(0, 2'000'000, kPacket);
    CaptureFileParser parser;
    parser.feed(file.bytes);
    EXPECT_EQ(packetsOf(parser).at(0).timeNs, 2'000'000'000);
    EXPECT_EQ(parser.takeDiagnostics().at(0).text(),
              "interface timestamp resolution 127 is invalid; assuming microseconds");
}

TEST(PcapngFile, AnewSectionHasItsOwnOrderAndInterfaces) {
    PcapngWriter file(false);
    file.interface(1);
    file.packet(0, 1, kPacket);
    file.section(true);
    file.interface(101);
    file.packet(0, 2, kPacket);
    const auto packets = packetsOf(file.bytes);
    ASSERT_EQ(packets.size(), 2u);
    EXPECT_EQ(packets[0].linkType, 1u);
    EXPECT_EQ(packets[1], (Seen{2, 2000, 101, 5, kPacket}));
}

TEST(PcapngFile, ACorruptSectionHeaderEndsTheInterfacesInChunksOfAnySize) {
    PcapngWriter file(false);
    file.interface(1);
    const std::size_t section = file.bytes.size();
    file.section(false);
    file.bytes[section + 4] = 37;  // an invalid block length
    file.interface(101);
    file.packet(0, 2, kPacket);
    for (const std::size_t chunk : {file.bytes.size(), std::size_t{1}}) {
        CaptureFileParser parser;
        std::vector<Seen> packets;
        for (std::size_t at = 0; at < file.bytes.size(); at += chunk) {
            parser.feed(ByteView(file.bytes).subspan(at, chunk));
            packets = packetsOf(parser);
        }
        EXPECT_EQ(packets, (std::vector<Seen>{{1, 2000, 101, 5, kPacket}})) << chunk;
    }
}

TEST(PcapngFile, SimpleAndOldPacketBlocks) {
    PcapngWriter file(true);
    file.interface(101, {}, 4);
    file.simplePacket(ByteView(kPacket).first(4), 1000);
    file.oldPacket(0, 7, kPacket);
    const std::vector<Seen> expected{{1, 0, 101, 1000, {1, 2, 3, 4}}, {2, 7000, 101, 5, kPacket}};
    EXPECT_EQ(packetsOf(file.bytes), expected);
}

TEST(PcapngFile, NamesAndSecretsAreKeptAndOtherBlocksPassedOver) {
    PcapngWriter file;
    file.interface(101);
    ByteBuffer names;
    ByteBuffer ipv4{10, 0, 0, 2};
    testing::append(ipv4, asBytes(std::string_view("broker-1\0broker-1.example\0", 26)));
    file.record(names, 1, ipv4);
    ByteBuffer ipv6(16);
    ipv6[15] = 1;
    testing::append(ipv6, asBytes(std::string_view("localhost\0", 10)));
    file.record(names, 2, ipv6);
    testing::appendNumber(names, 0, 4, false);
    file.block(4, names);
    ByteBuffer secrets;
    testing::appendNumber(secrets, 0x544c534b, 4, false);
    testing::appendNumber(secrets, 3, 4, false);
    testing::append(secrets, asBytes("abc"));
    file.block(10, secrets);
    file.block(5, ByteBuffer(12));          // interface statistics
    file.block(0x00000bad, ByteBuffer(8));  // custom
    file.packet(0, 1, kPacket);
    CaptureFileParser parser;
    parser.feed(file.bytes);
    EXPECT_EQ(packetsOf(parser).size(), 1u);
    EXPECT_EQ(parser.names().at("10.0.0.2"), (std::vector<std::string>{"broker-1", "broker-1.example"}));
    EXPECT_EQ(parser.names().at("::1"), (std::vector<std::string>{"localhost"}));
    ASSERT_EQ(parser.secrets().size(), 1u);
    EXPECT_EQ(parser.secrets()[0].type, 0x544c534bu);
    EXPECT_EQ(asText(parser.secrets()[0].bytes), "abc");
}

TEST(PcapngFile, BlocksBeyondTheLimitAreSkippedAndSaid) {
    PcapngWriter file;
    file.interface(101);
    const std::size_t large = file.bytes.size();
    file.block(10, ByteBuffer(500));
    file.packet(0, 1, kPacket);
    CaptureLimits limits;
    limits.block = 200;
    CaptureFileParser parser(limits);
    std::size_t count = 0;
    for (const std::uint8_t byte : file.bytes) {
        parser.feed({&byte, 1});
        count += packetsOf(parser).size();
    }
    EXPECT_EQ(count, 1u);
    EXPECT_EQ(parser.takeDiagnostics().at(0).text(),
              "512 bytes skipped at byte " + std::to_string(large) + ": a block of 512 bytes exceeds the limit of 200");
    EXPECT_EQ(parser.position(), file.bytes.size());
}

// A section, an interface, a packet, what `damage` writes, and a packet again: both are found, and the damage is told.
template <typename Damage>
std::vector<std::string> toldOf(const Damage& damage) {
    PcapngWriter file;
    file.interface(101);
    file.packet(0, 1, kPacket);
    damage(file);
    file.packet(0, 2, kPacket);
    std::vector<std::string> told;
    for (const std::size_t piece : {file.bytes.size(), std::size_t{1}}) {
        CaptureFileParser parser;
        std::vector<Seen> packets;
        for (std::size_t at = 0; at < file.bytes.size(); at += piece) {
            parser.feed(ByteView(file.bytes).subspan(at, piece));
            for (const Seen& packet : packetsOf(parser)) {
                packets.push_back(packet);
            }
        }
        EXPECT_FALSE(parser.error());
        EXPECT_FALSE(parser.finish());
        EXPECT_EQ(packets.size(), 2u);
        EXPECT_EQ(packets.at(1).timeNs, 2000);
        std::vector<std::string> texts;
        for (const Diagnostic& diagnostic : parser.takeDiagnostics()) {
            EXPECT_EQ(diagnostic.severity, Severity::Error);
            texts.push_back(diagnostic.text());
        }
        EXPECT_TRUE(told.empty() || told == texts);
        told = texts;
    }
    return told;
}

TEST(PcapngFile, ReadingGoesOnBehindWhatIsBroken) {
    using Told = std::vector<std::string>;
    EXPECT_EQ(toldOf([](PcapngWriter& file) {
                  file.packet(3, 1, kPacket);
                  file.packet(3, 1, kPacket);
              }),
              Told{"40 bytes skipped at byte 88: a packet refers to interface 3, which is not defined"});
    EXPECT_EQ(toldOf([](PcapngWriter& file) { file.block(6, ByteBuffer(8)); }),
              Told{"20 bytes skipped at byte 88: a packet block is too short"});
    EXPECT_EQ(toldOf([](PcapngWriter& file) {
                  file.packet(0, 1, kPacket);
                  file.bytes[88 + 8 + 12] = 200;
              }),
              Told{"40 bytes skipped at byte 88: a packet is longer than its block"});
    EXPECT_EQ(toldOf([](PcapngWriter& file) {
                  file.packet(0, 1, kPacket);
                  file.bytes[file.bytes.size() - 1] = 9;
              }),
              Told{"40 bytes skipped at byte 88: a block of 40 bytes has the trailing length 150994984"});
    EXPECT_EQ(toldOf([](PcapngWriter& file) {
                  testing::append(file.bytes, ByteBuffer{6, 0, 0, 0, 13, 0, 0, 0, 0, 0, 0, 0, 0});
              }),
              Told{"13 bytes skipped at byte 88: invalid block length of 13 bytes"});
    EXPECT_EQ(toldOf([](PcapngWriter& file) { testing::append(file.bytes, ByteBuffer(100)); }),
              Told{"100 bytes skipped at byte 88: invalid block length of 0 bytes"});
}

// The block says that it is longer than what is left of the file.
TEST(PcapngFile, PacketsBehindABlockThatIsNeverWholeAreFound) {
    PcapngWriter file;
    file.interface(101);
    const std::size_t broken = file.bytes.size();
    file.packet(0, 1, kPacket);
    file.packet(0, 2, kPacket);
    file.bytes[broken + 5] = 1;
    CaptureFileParser parser;
    parser.feed(file.bytes);
    EXPECT_TRUE(packetsOf(parser).empty());
    parser.noMore();
    ASSERT_EQ(packetsOf(parser).size(), 1u);
    EXPECT_EQ(parser.takeDiagnostics().at(0).text(),
              "40 bytes skipped at byte " + std::to_string(broken) + ": a block of 296 bytes is truncated");
    EXPECT_FALSE(parser.finish());
}

TEST(PcapngFile, TheEndOfACaptureThatWasCutIsNoDamage) {
    PcapngWriter file;
    file.interface(101);
    file.packet(0, 1, kPacket);
    CaptureFileParser parser;
    parser.feed(ByteView(file.bytes).first(file.bytes.size() - 1));
    parser.noMore();
    EXPECT_TRUE(packetsOf(parser).empty());
    EXPECT_TRUE(parser.takeDiagnostics().empty());
    ASSERT_TRUE(parser.finish());
    EXPECT_EQ(parser.finish()->text(), "the capture ends in a truncated packet (39 bytes)");
}

TEST(PcapngFile, DamageWithoutAnythingBehindItIsSaid) {
    PcapngWriter file;
    file.interface(101);
    const std::size_t end = file.bytes.size();
    testing::append(file.bytes, ByteBuffer(50));
    CaptureFileParser parser;
    parser.feed(file.bytes);
    parser.noMore();
    EXPECT_TRUE(packetsOf(parser).empty());
    ASSERT_TRUE(parser.finish());
    EXPECT_EQ(parser.finish()->text(),
              "cannot read the capture past byte " + std::to_string(end) + ": invalid block length of 0 bytes");
    EXPECT_EQ(parser.finish()->span.length, 50u);
}

TEST(PcapngFile, ABrokenInterfaceKeepsItsNumber) {
    PcapngWriter file;
    file.block(1, ByteBuffer(4));
    file.interface(101);
    file.packet(1, 1, kPacket);
    const auto packets = packetsOf(file.bytes);
    ASSERT_EQ(packets.size(), 1u);
    EXPECT_EQ(packets[0].linkType, 101u);
}

// A file of nothing but interfaces, and one that is broken everywhere, take bounded memory and words.
TEST(PcapngFile, WhatIsKeptAndSaidIsBounded) {
    PcapngWriter file;
    for (int i = 0; i < 100; ++i) {
        file.interface(101);
    }
    CaptureLimits limits;
    limits.keptBlocks = 10 * sizeof(CaptureInterface);
    CaptureFileParser parser(limits);
    parser.feed(file.bytes);
    EXPECT_TRUE(packetsOf(parser).empty());
    EXPECT_EQ(parser.interfaces().size(), 10u);
    EXPECT_EQ(parser.takeDiagnostics().size(), 1u);

    PcapngWriter broken;
    broken.interface(101);
    for (int i = 0; i < 3000; ++i) {
        testing::append(broken.bytes, ByteBuffer(12));
        broken.packet(0, 1, kPacket);
    }
    CaptureFileParser other;
    other.feed(broken.bytes);
    EXPECT_EQ(packetsOf(other).size(), 3000u);
    EXPECT_EQ(other.takeDiagnostics().size(), 1001u);
}

TEST(PcapngFile, WithoutItsFirstSectionItIsNoCapture) {
    PcapngWriter file;
    file.bytes[8] = 0;
    CaptureFileParser parser;
    parser.feed(file.bytes);
    EXPECT_TRUE(packetsOf(parser).empty());
    ASSERT_TRUE(parser.error());
    EXPECT_EQ(parser.error()->arguments.back(), "a section has no byte-order magic");
}

}  // namespace
}  // namespace brokerscope
