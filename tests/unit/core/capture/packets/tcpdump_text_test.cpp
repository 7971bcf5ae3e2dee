#include "core/capture/packets/tcpdump_text.h"

#include "core/base/hex.h"
#include "core/capture/capture_paths.h"
#include "core/capture/packets/capture_file_parser.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <random>

namespace brokerscope {
namespace {

std::string tcpdumpRows(ByteView bytes, bool hasTextColumn) {
    std::string text;
    for (std::size_t at = 0; at < bytes.size(); at += 16) {
        std::string groups;
        std::string letters;
        for (const std::uint8_t byte : bytes.subspan(at, std::min<std::size_t>(16, bytes.size() - at))) {
            groups += fmt::format("{}{:02x}", letters.size() % 2 == 0 ? " " : "", byte);
            letters += byte > ' ' && byte <= '~' ? static_cast<char>(byte) : '.';
        }
        text += hasTextColumn ? fmt::format("\t0x{:04x}: {:<40}  {}\r\n", at, groups, letters)
                              : fmt::format("\t0x{:04x}: {}\n", at, groups);
    }
    return text;
}

struct ConvertedText {
    std::vector<ByteBuffer> packets;  // from their IP headers on
    std::vector<std::int64_t> timesNs;
    std::vector<Diagnostic> diagnostics;
};

ConvertedText convertText(std::string_view text, std::size_t chunk = 1000) {
    TcpdumpText converter;
    CaptureFileParser parser;
    for (std::size_t at = 0; at < text.size(); at += chunk) {
        parser.feed(converter.feed(text.substr(at, chunk)));
    }
    parser.feed(converter.finish());
    ConvertedText converted{{}, {}, converter.takeDiagnostics()};
    while (const auto packet = parser.next()) {
        converted.packets.emplace_back(packet->bytes.begin() + 14, packet->bytes.end());
        converted.timesNs.push_back(packet->timeNs);
    }
    return converted;
}

TEST(TcpdumpText, RandomPacketsComeBackBehindAnyLinkHeader) {
    std::mt19937 random(23);  // NOLINT(cert-msc32-c,cert-msc51-cpp): repeatable
    for (const char* link : {"", "4500000000010200000000020800", "020000000001020000000002810000070800",
                             "00000304000600000000000000000800", "0800000000000001030400060000000000000000", "02000000",
                             "00064140", "02000005080001000800010038000900"}) {
        std::string text = "listening on any, link-type LINUX_SLL2\n";
        std::vector<ByteBuffer> packets;
        for (int i = 0; i < 100; ++i) {
            const auto size = static_cast<std::uint8_t>(40 + random() % 200);
            ByteBuffer& packet = packets.emplace_back(ByteBuffer{0x45, 0, 0, size});
            std::generate_n(std::back_inserter(packet), size - 4,
                            [&] { return i % 3 == 0 ? 'a' + random() % 6 : random(); });
            text += "10:00:00.000001 IP a.1 > b.2: Flags [.]\n";
            text += tcpdumpRows(*fromHex(link + toHex(packet)), i % 2 == 0);
        }
        EXPECT_EQ(convertText(text, 1 + random() % 300).packets, packets) << link;
    }
}

TEST(TcpdumpText, Times) {
    const auto timesOf = [](std::initializer_list<const char*> times) {
        std::string text;
        for (const char* time : times) {
            text += fmt::format("{} IP a > b: x\n\t0x0000:  4500 0006 0000\n", time);
        }
        return convertText(text).timesNs;
    };
    using Times = std::vector<std::int64_t>;
    EXPECT_EQ(timesOf({"23:59:59.000001", "00:00:01.000000002"}), (Times{86'399'000'001'000, 86'401'000'000'002}));
    EXPECT_EQ(timesOf({"2023-11-14 22:13:20.500000", "1700000000.500000"}), Times(2, 1'700'000'000'500'000'000));
    EXPECT_EQ(timesOf({"    7  00:00:02.000000"}), Times{2'000'000'000});
    EXPECT_EQ(timesOf({""}), Times{0});
}

TEST(TcpdumpText, OnlyTheProtocolNameMakesAPacketArp) {
    const auto etherTypeOf = [](const std::string& summary) {
        TcpdumpText converter;
        CaptureFileParser parser;
        parser.feed(
            converter.feed(summary + "\n\t0x0000:  4500 0014 0000 0000 0000 0000 0000 0000\n\t0x0010:  0000 0000\n"));
        parser.feed(converter.finish());
        return toHex(ByteView(parser.next().value().bytes).subspan(12, 2));
    };
    EXPECT_EQ(etherTypeOf("10:00:00.000001 IP SHARPE.1 > WARP.9092: Flags [.]"), "0800");
    EXPECT_EQ(etherTypeOf("10:00:00.000001 ARP, Request who-has a tell b, length 28"), "0806");
    EXPECT_EQ(etherTypeOf("ARP, Reply a is-at b, length 28"), "0806");
    EXPECT_EQ(etherTypeOf("10:00:00.000001 a > b, ethertype ARP (0x0806), length 42: Request"), "0806");
}

TEST(TcpdumpText, APacketWithAMissingRowIsReportedAndTheNextIsRead) {
    const std::string row = ":  4500 0030 0000 0000 0000 0000 0000 0000\n";
    const ConvertedText converted =
        convertText("IP a > b\n0x0000" + row + "0x0020" + row + "IP a > b\n0x0010" + row + "IP a > b\n0x0000" + row);
    EXPECT_EQ(converted.packets.size(), 1U);
    ASSERT_EQ(converted.diagnostics.size(), 2U);
    EXPECT_THAT(converted.diagnostics[0].text(), ::testing::StartsWith("the packet at line 2 was skipped: "));
    EXPECT_THAT(converted.diagnostics[1].text(), ::testing::StartsWith("the packet at line 5 was skipped: "));
}

TEST(CapturePaths, RotationsGoByTheNamesThatTcpdumpAndDumpcapGive) {
    EXPECT_EQ(rotationKey("d/k.pcap"), rotationKey("d/k.pcap10.gz"));
    EXPECT_EQ(rotationKey("k_00001_20260101120000.pcapng"), rotationKey("k_00002_20260101120500.pcapng"));
    EXPECT_NE(rotationKey("broker10.pcap"), rotationKey("broker11.pcap"));
    EXPECT_NE(rotationKey("broker1-20260101.pcap"), rotationKey("broker2-20260101.pcap"));
    EXPECT_NE(rotationKey("a/k.pcap0"), rotationKey("b/k.pcap1"));
}

}  // namespace
}  // namespace brokerscope
