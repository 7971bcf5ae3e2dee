#include "core/capture/protocol_logs.h"

#include "core/capture/log_lines/java_text.h"
#include "core/capture/pcapng_export.h"
#include "core/capture/wire_size.h"
#include "tests/support/recording_bytes.h"

#include <fstream>
#include <gmock/gmock.h>
#include <sstream>

namespace brokerscope {
namespace {

// A response without its request, and an exchange without bodies.
constexpr std::string_view kPartialLog =
    "2026-01-02 03:04:05,678 DEBUG Received HEARTBEAT response from node 2147483646 for request with header "
    "RequestHeader(apiKey=HEARTBEAT, apiVersion=4, clientId=a, correlationId=7): "
    "HeartbeatResponseData(throttleTimeMs=0, errorCode=27)\n"
    "%7|1767323046.000|SEND|b#consumer-1| [thrd:k:9092/1]: k:9092/1: Sent FetchRequest (v11, 97 bytes @ 0, CorrId 4)\n"
    "%7|1767323046.027|RECV|b#consumer-1| [thrd:k:9092/1]: k:9092/1: Received FetchResponse (v11, 50 bytes, CorrId 4, "
    "rtt 27.15ms)\n";

std::shared_ptr<MemoryByteSource> logSource(std::string_view text) {
    return std::make_shared<MemoryByteSource>(ByteBuffer(text.begin(), text.end()));
}

Result<RecordingSelection> recordingOfPartialLog() {
    ProtocolLogs logs(SchemaRegistry::embedded(), {});
    logs.addFile("app.log", logSource(kPartialLog));
    while (logs.readMore()) {
    }
    std::vector<Exchange> exchanges;
    for (const CapturedExchange& captured : logs.take().exchanges) {
        exchanges.push_back(captured.exchange);
    }
    return RecordingSelection::read(SchemaRegistry::embedded(),
                                    std::make_shared<MemoryByteSource>(testing::recordingOf(exchanges)), {});
}

TEST(ProtocolLogReading, ARecordingKeepsTheMarkAndWhatHasNoBytes) {
    const auto recording = recordingOfPartialLog();
    ASSERT_TRUE(recording);
    ASSERT_EQ(recording->exchanges().size(), 2U);
    const Exchange heartbeat = recording->at(recording->exchanges()[0]).value().exchange;
    EXPECT_TRUE(isRebuilt(heartbeat));
    EXPECT_FALSE(hasRequest(heartbeat));
    EXPECT_EQ(heartbeat.errors.count, 1U);
    EXPECT_EQ(heartbeat.brokerId, 1);
    const Exchange fetch = recording->at(recording->exchanges()[1]).value().exchange;
    EXPECT_EQ(fetch.response, nullptr);
    EXPECT_TRUE(hasResponse(fetch));
    EXPECT_EQ(clientIdOf(fetch), "b");
    EXPECT_EQ(responseWireBytes(fetch), 58U);
}

TEST(ProtocolLogReading, ExportedPacketsHaveAComment) {
    std::string file;
    const auto append = [&file](ByteView bytes) {
        file += asText(bytes);
        return Result<void>();
    };
    ASSERT_TRUE(exportPcapng(recordingOfPartialLog().value(), append));
    EXPECT_THAT(file, ::testing::HasSubstr("rebuilt from app.log:1 (not logged: request)"));
}

TEST(ProtocolLogReading, QuotedHeadersAndBinaryFilesAreNoProtocolLogs) {
    EXPECT_TRUE(isProtocolLog(*logSource(kPartialLog)));
    EXPECT_FALSE(isProtocolLog(*logSource(std::string(8, '\0').append(kPartialLog))));
    EXPECT_FALSE(isProtocolLog(*logSource("ERROR Unexpected error handling request RequestHeader(apiKey=FETCH, ")));
}

TEST(ProtocolLogReading, DeepNestingIsRefused) {
    EXPECT_TRUE(parseJavaText(std::string(30, '[') + std::string(30, ']')));
    EXPECT_FALSE(parseJavaText(std::string(100'000, '[') + std::string(100'000, ']')));
}

TEST(ProtocolLogReading, APlaceholderOrAnEmptiedSecretCountsAsMasked) {
    std::ostringstream text;
    text << std::ifstream(BROKERSCOPE_SOURCE_DIR "/tests/logs/protocol/redacted.log").rdbuf();
    ProtocolLogs logs(SchemaRegistry::embedded(), {});
    logs.addFile("redacted.log", logSource(text.str()));
    while (logs.readMore()) {
    }
    EXPECT_EQ(
        std::ranges::count_if(logs.take().exchanges, [](const auto& one) { return one.exchange.isRequestMasked; }), 2);
}

}  // namespace
}  // namespace brokerscope
