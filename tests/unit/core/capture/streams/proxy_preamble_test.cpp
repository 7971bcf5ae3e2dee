#include "core/capture/streams/proxy_preamble.h"

#include "tests/unit/core/capture/sample_traffic.h"

#include <gtest/gtest.h>

namespace brokerscope::testing {
namespace {

struct PreambleCase {
    std::vector<ByteBuffer> messages;  // of client and server in turn
    std::string connection;
};

ByteBuffer textBytes(std::string_view text) {
    return {text.begin(), text.end()};
}

ByteBuffer proxyV2(std::string_view hex) {
    return concat(hexBytes("0d0a0d0a000d0a515549540a"), hexBytes(hex));
}

std::vector<PreambleCase> preambleCases() {
    const std::string unchanged = "10.0.0.1:40000-10.0.0.2:9092";
    const ByteBuffer connect = textBytes("CONNECT kafka:9093 HTTP/1.1\r\nHost: kafka\r\n\r\n");
    const ByteBuffer accepted = textBytes("HTTP/1.1 200 OK\r\n\r\n");
    const ByteBuffer proxyV1 = textBytes("PROXY TCP4 203.0.113.7 10.0.0.9 41000 9092\r\n");
    const ByteBuffer connected = hexBytes("05000001 00000000 0000");
    return {
        {{proxyV1}, "203.0.113.7:41000-10.0.0.2:9092"},
        {{textBytes("PROXY TCP6 2001:db8::7 ::1 41000 9092\r\n")}, "[2001:db8::7]:41000-10.0.0.2:9092"},
        {{textBytes("PROXY UNKNOWN\r\n")}, unchanged},
        {{textBytes("PROXY TCP4 \x1b[0m ::1 41000 9092\r\n")}, unchanged},
        {{textBytes("PROXY TCP4 203.0.113.7\r\n")}, unchanged},
        {{proxyV2("21 11 0010 cb007107 0a000009 a028 2384 04000100")}, "203.0.113.7:41000-10.0.0.2:9092"},
        {{proxyV2("20 00 0000")}, unchanged},
        {{proxyV2("21 21 0004 cb007107")}, unchanged},
        {{connect, accepted}, "10.0.0.1:40000-kafka:9093"},
        {{connect, textBytes("HTTP/1.1 407 No\r\nContent-Length: 2\r\n\r\nno"), connect, accepted},
         "10.0.0.1:40000-kafka:9093"},
        {{concat(proxyV1, connect), accepted}, "203.0.113.7:41000-kafka:9093"},
        {{hexBytes("050100"), hexBytes("0500"), hexBytes("05010001 c0000214 2385"), connected},
         "10.0.0.1:40000-192.0.2.20:9093"},
        {{hexBytes("05020002"), hexBytes("0502"), hexBytes("01 0175 0170"), hexBytes("0100"),
          hexBytes("05010003 05 6b61666b61 2385"), connected},
         "10.0.0.1:40000-kafka:9093"},
    };
}

TestTalk talkWithPreamble(const PreambleCase& preamble, std::size_t segmentSize) {
    TestTalk talk;
    talk.open();
    for (std::size_t i = 0; i < preamble.messages.size(); ++i) {
        for (ByteView rest = preamble.messages[i]; !rest.empty();) {
            const ByteView segment = rest.first(std::min(segmentSize, rest.size()));
            talk.cut(static_cast<int>(i % 2), segment, 0);
            rest = rest.subspan(segment.size());
        }
    }
    return talk;
}

TEST(ProxyPreamble, NamesTheRealClientOrTargetInSegmentsOfAnySize) {
    for (const PreambleCase& preamble : preambleCases()) {
        for (const std::size_t segmentSize : {1U, 7U, 1000U}) {
            TestTalk talk = talkWithPreamble(preamble, segmentSize);
            talk.client(sampleRequest(1));
            talk.client(sampleRequest(2));
            talk.server(sampleResponse(1));
            talk.server(sampleResponse(2));
            const CaptureResult result = readCapture(talk.file.bytes);
            ASSERT_EQ(result.paired(), 2) << toHex(preamble.messages[0]);
            const CapturedExchange& second = result.exchanges[1];
            EXPECT_EQ(connectionName(second.client, second.exchange.broker), preamble.connection);
            EXPECT_EQ(second.requestPackets, std::vector{talk.packets - 2});
            EXPECT_EQ(result.connections[0].socket, "10.0.0.1:40000-10.0.0.2:9092");
            EXPECT_TRUE(result.diagnostics.empty());
        }
    }
}

TEST(ProxyPreamble, MayShareItsSegmentWithTheFirstRequest) {
    TestTalk talk;
    talk.client(concat(preambleCases()[0].messages[0], sampleRequest(1)));
    talk.server(sampleResponse(1));
    EXPECT_EQ(readCapture(talk.file.bytes).paired(), 1);
}

TEST(ProxyPreamble, TlsMayFollow) {
    TestTalk talk = talkWithPreamble(preambleCases()[0], 1000);
    talk.client(hexBytes("16030100050100000103"));
    EXPECT_EQ(readCapture(talk.file.bytes).connections.at(0).content, StreamContent::Tls);
}

TEST(ProxyPreamble, KafkaIsFoundAfterATruncatedHeader) {
    TestTalk talk;
    talk.open();
    talk.cut(0, preambleCases()[0].messages[0], 20);
    talk.client(sampleRequest(1));
    talk.server(sampleResponse(1));
    EXPECT_EQ(readCapture(talk.file.bytes).paired(), 1);
}

TEST(ProxyPreamble, AConnectionMayEndAnywhereInIt) {
    for (PreambleCase preamble : preambleCases()) {
        while (!preamble.messages.empty()) {
            EXPECT_TRUE(readCapture(talkWithPreamble(preamble, 1000).file.bytes).exchanges.empty());
            if (preamble.messages.back().empty()) {
                preamble.messages.pop_back();
            } else {
                preamble.messages.back().pop_back();
            }
        }
    }
}

TEST(ProxyPreamble, MalformedAndOversizedMessagesArePayload) {
    for (const ByteBuffer& bytes :
         {textBytes("PROXY SCTP a b 1 2\r\n"), textBytes("PROXY " + std::string(200, 'x')), proxyV2("31 11 0000"),
          textBytes("CONNECT {}\r\n"), textBytes("CONNECT " + std::string(ProxyPreamble::kMaxMessage, 'x')),
          hexBytes("0500"), hexBytes("05010000")}) {
        ProxyPreamble preamble;
        preamble.startSeen();
        ByteBuffer storage;
        EXPECT_EQ(preamble.strip(0, {bytes, 0, 1, 0}, storage).bytes.size(), bytes.size());
        EXPECT_TRUE(preamble.isDone(0));
        EXPECT_EQ(preamble.info().protocol, "");
    }
}

}  // namespace
}  // namespace brokerscope::testing
