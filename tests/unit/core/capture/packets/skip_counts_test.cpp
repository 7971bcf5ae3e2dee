#include "core/capture/packets/skip_counts.h"

#include "tests/unit/core/capture/sample_traffic.h"

#include <gmock/gmock.h>

namespace brokerscope::testing {
namespace {

using ::testing::HasSubstr;

std::string reasonFor(const TestTalk& talk) {
    return noKafkaReason(readCapture(talk.file.bytes).statistics);
}

TestTalk openedTalk() {
    TestTalk talk;
    talk.open();
    return talk;
}

TEST(SkipCounts, TheNumberOfReasonsIsLimited) {
    SkipCounts counts;
    for (int i = 0; i < 100; ++i) {
        counts.add(std::to_string(i));
    }
    EXPECT_EQ(counts.total(), 100U);
    EXPECT_EQ(counts.byReason().size(), SkipCounts::kMaxReasons + 1);
    EXPECT_TRUE(counts.text().starts_with("other reasons (68); 0 (1); "));
}

TEST(SkippedTraffic, PacketsAreCountedByReason) {
    TestTalk talk;
    for (const std::uint8_t protocol : ByteBuffer{17, 50, 17}) {
        talk.file.packet(1, 0, ipv4Bytes(ByteBuffer(20), {1, 2, protocol}));
    }
    EXPECT_EQ(reasonFor(talk), "3 packets skipped: UDP (2); encrypted by IPsec (ESP) (1)");
}

TEST(SkippedTraffic, TheSnapLengthIsNamed) {
    TestTalk payload = openedTalk();
    payload.cut(0, sampleRequest(1), 19);
    EXPECT_THAT(reasonFor(payload), HasSubstr("1 connection skipped: packets are truncated by the snap length"));
    TestTalk header;
    header.cut(0, sampleRequest(1), 30);
    EXPECT_EQ(reasonFor(header), "1 packet skipped: headers truncated by the snap length");
}

TEST(SkippedTraffic, EveryCaptureWithoutKafkaHasAReason) {
    EXPECT_EQ(reasonFor(TestTalk()), "the capture is empty");
    EXPECT_THAT(reasonFor(openedTalk()), HasSubstr("no payload"));
    TestTalk responses;
    responses.server(sampleResponse(1));
    EXPECT_THAT(reasonFor(responses), HasSubstr("only one direction"));
    TestTalk http = openedTalk();
    http.client(asBytes("GET / HTTP/1.1\r\n\r\n"));
    EXPECT_THAT(reasonFor(http), HasSubstr("HTTP"));
    TestTalk binary = openedTalk();
    binary.client(ByteBuffer(20, 0xee));
    EXPECT_THAT(reasonFor(binary), HasSubstr("not a Kafka request"));
    TestTalk refused = openedTalk();
    refused.client(asBytes("CONNECT kafka:9092 HTTP/1.1\r\n\r\n"));
    refused.server(asBytes("HTTP/1.1 403 Forbidden\r\n\r\n"));
    EXPECT_THAT(reasonFor(refused), HasSubstr("rejected HTTP CONNECT with status 403"));
}

TEST(SkippedTraffic, AnHttpResponseIsTheOnlyDiagnosis) {
    TestTalk talk = openedTalk();
    talk.client(sampleRequest(1));
    talk.server(asBytes("HTTP/1.1 400 Bad Request\r\n\r\n"));
    const CaptureResult result = readCapture(talk.file.bytes);
    ASSERT_EQ(result.diagnostics.size(), 1U);
    EXPECT_THAT(result.diagnostics[0].diagnostic.text(), HasSubstr("responds with HTTP"));
    EXPECT_THAT(result.exchanges.at(0).exchange.failure->text(), HasSubstr("responds with HTTP"));
}

TEST(SkippedTraffic, ARequestCutByTheSnapLengthIsNotReportedAsUnsent) {
    TestTalk talk = openedTalk();
    talk.client(sampleRequest(1));
    talk.server(sampleResponse(1));
    talk.cut(0, sampleRequest(2), 3);
    TestTalk closed = talk;
    talk.cut(1, sampleResponse(2), 3);
    EXPECT_EQ(readCapture(talk.file.bytes).exchanges.at(1).exchange.notes.size(), 1U);
    closed.reset(1);
    EXPECT_THAT(readCapture(closed.file.bytes).exchanges.at(1).exchange.failure->text(), HasSubstr("cause is unknown"));
}

}  // namespace
}  // namespace brokerscope::testing
