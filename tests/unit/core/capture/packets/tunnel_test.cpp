#include "core/capture/packets/tunnel.h"

#include "tests/unit/core/capture/sample_traffic.h"

#include <gtest/gtest.h>

namespace brokerscope::testing {
namespace {

// Headers in hex, in which E stands for two Ethernet addresses. With a protocol, they follow an outer IP header.
struct Encapsulation {
    std::uint32_t linkType;
    std::uint8_t protocol;
    std::string_view headers;
};

constexpr Encapsulation kEncapsulations[] = {
    {101, 4, ""},
    {101, 17, "c000 12b5 0000 0000 08000000 00000100 E 0800"},
    {101, 17, "c000 2118 0000 0000 08000000 00000100 E 8100 0001 0800"},
    {101, 17, "c000 17c1 0000 0000 0200 6558 00000100 0102 8001 00000000 E 0800"},
    {101, 17, "c000 17c1 0000 0000 0000 0800 00000100"},
    {101, 47, "0000 0800"},
    {101, 47, "b000 6558 00000000 00000001 00000002 E 0800"},
    {101, 47, "0000 88be E 0800"},
    {101, 47, "1000 88be 00000001 10000001 00000000 E 0800"},
    {101, 47, "1000 22eb 00000001 20000001 00000000 00000001 0000000000000000 E 0800"},
    {101, 47, "0000 22eb 20000001 00000000 00000800"},
    {101, 137, "00064140"},
    {1, 0, "E 8847 00064040 00065140"},
    {1, 0, "E 8847 00064140 00000000 E 0800"},
    {1, 0, "E 8864 1100 0001 0040 0021"},
    {1, 0, "E 8864 1100 0001 0040 21"},
    {239, 0, "02000005 0500 0a00 00000000 4100 0900"},
    {239, 0, "02000005 0008 0001 08000100 0041 0009"},
    {258, 0, "10000000 01000000 01000000 00000000 E 0800"},
    {149, 0, "0c000000 01000000 00000000 02000000"},
};

ByteBuffer innerPacket() {
    return ipv4Bytes(tcpBytes({40000, 9092, 1, 1, kTestAck, sampleRequest(1)}));
}

ByteBuffer encapsulate(const Encapsulation& kind, ByteView inner) {
    std::string hex;
    for (const char c : kind.headers) {
        hex += c == 'E' ? std::string(24, '2') : std::string(1, c);
    }
    const ByteBuffer payload = concat(hexBytes(hex), inner);
    return kind.protocol == 0 ? payload : ipv4Bytes(payload, {8, 9, kind.protocol});
}

CaptureResult readPacket(std::uint32_t linkType, ByteView packet, std::size_t original = 0) {
    PcapWriter file(linkType);
    file.packet(1, 0, packet, static_cast<std::uint32_t>(original));
    return readCapture(file.bytes);
}

TEST(Tunnel, EveryEncapsulationYieldsTheInnerConnection) {
    for (const Encapsulation& kind : kEncapsulations) {
        const CaptureResult result = readPacket(kind.linkType, encapsulate(kind, innerPacket()));
        ASSERT_EQ(result.exchanges.size(), 1U) << kind.headers;
        EXPECT_EQ(result.exchanges[0].client.toString(), "10.0.0.1:40000");
    }
}

TEST(Tunnel, EveryTruncationIsCounted) {
    for (const Encapsulation& kind : kEncapsulations) {
        const ByteBuffer packet = encapsulate(kind, innerPacket());
        for (std::size_t size = 0; size < packet.size() - sampleRequest(1).size(); ++size) {
            const auto counts = readPacket(kind.linkType, ByteView(packet).first(size), packet.size()).statistics;
            EXPECT_EQ(counts.unreadablePackets + counts.otherPackets, 1U) << kind.headers << ' ' << size;
        }
    }
}

TEST(Tunnel, MalformedHeadersAreCounted) {
    constexpr Encapsulation kMalformed[] = {
        {101, 17, "c000 12b5 0000 0000 00000000 00000100 E 0800"},
        {101, 17, "c000 17c1 0000 0000 3f00 0800 00000100"},
        {101, 17, "c000 17c1 0000 0000 4000 0800 00000100"},
        {101, 47, "0001 0800"},
        {1, 0, "E 8864 1100 0001 0040 c021"},
        {1, 0, "E 8847 00064140 10"},
        {239, 0, "02000005 0000 0100"},
        {239, 0, "02000005 ffff 0100"},
        {258, 0, "00000000 01000000 01000000"},
        {258, 0, "ffffffff 01000000 01000000"},
        {258, 0, "0c000000 01000000 02010000"},
    };
    for (const Encapsulation& kind : kMalformed) {
        const auto counts = readPacket(kind.linkType, encapsulate(kind, innerPacket())).statistics;
        EXPECT_EQ(counts.unreadablePackets + counts.otherPackets, 1U) << kind.headers;
    }
}

TEST(Tunnel, NestingHasALimit) {
    ByteBuffer packet = innerPacket();
    for (int depth = 0; depth < kMaxTunnelDepth; ++depth) {
        packet = encapsulate(kEncapsulations[depth], packet);
    }
    EXPECT_EQ(readPacket(101, packet).exchanges.size(), 1U);
    const CaptureResult result = readPacket(101, ipv6Bytes(packet, 4));
    ASSERT_EQ(result.diagnostics.size(), 1U);
    EXPECT_EQ(result.diagnostics[0].diagnostic.text(), "cannot read the tunnel header: more than 8 nested tunnels");
}

TEST(Tunnel, BothLayersMayBeFragmented) {
    const auto fragments = [](ByteView payload, std::uint8_t protocol) {
        return std::vector{ipv4Bytes(payload.first(16), {1, 2, protocol, 5, 0x2000}),
                           ipv4Bytes(payload.subspan(16), {1, 2, protocol, 5, 2})};
    };
    PcapWriter file;
    for (const ByteBuffer& inner : fragments(tcpBytes({40000, 9092, 1, 1, kTestAck, sampleRequest(1)}), 6)) {
        for (const ByteBuffer& outer : fragments(inner, 4)) {
            file.packet(1, 0, outer);
        }
    }
    EXPECT_EQ(readCapture(file.bytes).exchanges.size(), 1U);
}

}  // namespace
}  // namespace brokerscope::testing
