#include "tests/unit/core/capture/sample_traffic.h"

#include <gtest/gtest.h>

namespace brokerscope::testing {
namespace {

void expectRecognized(std::int32_t id, std::string_view clientId, std::size_t trailing) {
    for (const bool hasSyn : {true, false}) {
        TestTalk talk;
        if (hasSyn) {
            talk.open();
        }
        talk.client(sampleRequest(id, clientId, trailing));
        talk.server(sampleResponse(id));
        const CaptureResult result = readCapture(talk.file.bytes);
        EXPECT_EQ(result.paired(), 1) << id << ' ' << clientId << ' ' << hasSyn;
        EXPECT_TRUE(result.diagnostics.empty());
    }
}

TEST(StreamRecognizer, AcceptsNegativeCorrelationIds) {
    expectRecognized(-1, "app", 0);
    expectRecognized(INT32_MIN, "app", 0);
}

TEST(StreamRecognizer, AcceptsAnyClientId) {
    for (const std::string_view clientId : {"a\tb", "\xff\xfe", "\x1b[0m", ""}) {
        expectRecognized(1, clientId, 0);
    }
}

TEST(StreamRecognizer, AcceptsTrailingBytes) {
    expectRecognized(1, "app", 4);
    expectRecognized(-7, "", 4);
}

TEST(StreamRecognizer, AnUnusualClientIdNeedsASecondRequestWithoutSynOrResponse) {
    TestTalk talk;
    talk.client(sampleRequest(1, "\x01"));
    EXPECT_TRUE(readCapture(talk.file.bytes).exchanges.empty());
    talk.client(sampleRequest(2, "\x01"));
    EXPECT_EQ(readCapture(talk.file.bytes).exchanges.size(), 2U);
}

TEST(StreamRecognizer, ResponsesAreNotTakenForProduceRequests) {
    // Produce v3, correlation id 3, topic orders.
    const ByteBuffer response = hexBytes("0000002e 00000003 00000001 0006 6f7264657273 00000001 00000000 0000 "
                                         "0000000000000029 ffffffffffffffff 00000000");
    PcapWriter withSynAck;
    withSynAck.packet(1, 0, ipv4Bytes(tcpBytes({9092, 40000, 0, 1, kTestSyn | kTestAck})));
    PcapWriter midway;
    for (PcapWriter* file : {&withSynAck, &midway}) {
        for (std::uint32_t i = 0; i < 3; ++i) {
            file->packet(1, 0, ipv4Bytes(tcpBytes({9092, 40000, 1 + i * 50, 1, kTestAck, response})));
        }
        EXPECT_TRUE(readCapture(file->bytes).exchanges.empty());
    }
}

TEST(StreamRecognizer, DecodingResumesAfterAGapWhereTheCorrelationIdWraps) {
    TestTalk talk;
    talk.open();
    talk.client(sampleRequest(INT32_MAX));
    talk.server(sampleResponse(INT32_MAX));
    talk.lose(0, 10);
    talk.cut(0, concat(hexBytes("eeee"), sampleRequest(INT32_MIN + 1)), 2);
    talk.server(sampleResponse(INT32_MIN + 1));
    EXPECT_EQ(readCapture(talk.file.bytes).paired(), 2);
}

}  // namespace
}  // namespace brokerscope::testing
