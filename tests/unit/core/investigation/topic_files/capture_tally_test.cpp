#include "core/investigation/topic_files/capture_tally.h"

#include "core/base/files/output_file.h"
#include "core/investigation/topic_files/file_listing.h"
#include "tests/support/temporary_path.h"
#include "tests/unit/core/exchange/recording/recorded_run.h"

#include <filesystem>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

CapturePiece tallyOfFile(const std::string& path) {
    const auto files = CaptureFiles::open(SchemaRegistry::embedded(), {path}, {}).value();
    CaptureTally tally;
    files->readAll([&](CaptureOutput output) {
        tally.add(output, *files);
        return true;
    });
    tally.endStream(*files, false);
    return tally.total();
}

TEST(CaptureTally, CountsARecordingAndReportsItsTruncation) {
    testing::RecordedRun run;
    run.apiVersions(1);
    run.authenticate(true);
    const std::string path = temporaryPath("tallied.bsrec").string();
    {
        const auto recording = RecordingWriter::open(path, SchemaRegistry::embedded(), {}).value();
        for (const auto& exchange : run.exchanges.since({})) {
            recording->record(exchange);
        }
    }
    const auto listed = listFiles(path).value();
    EXPECT_EQ(listed.front().content, FileContent::Capture);
    EXPECT_EQ(listed.front().phrase(), "a recording");
    const CapturePiece whole = tallyOfFile(path);
    EXPECT_EQ(whole.exchanges, 2U);
    EXPECT_EQ(whole.connections, 1U);
    EXPECT_EQ(whole.remarks, 0U);
    EXPECT_EQ(whole.progress.read, whole.progress.size);
    EXPECT_FALSE(whole.progress.failure);
    std::filesystem::resize_file(path, std::filesystem::file_size(path) - 3);
    EXPECT_THAT(tallyOfFile(path).firstRemarks.at(0), ::testing::HasSubstr("byte"));
}

TEST(CaptureTally, CountsACapture) {
    const CapturePiece total = tallyOfFile(BROKERSCOPE_SOURCE_DIR "/tests/unit/core/capture/kcat.pcap");
    EXPECT_FALSE(total.progress.failure);
    EXPECT_GT(total.exchanges, 0U);
    EXPECT_EQ(total.progress.read, total.progress.size);
}

TEST(CaptureTally, ReportsACaptureWithoutKafka) {
    const std::string path = temporaryPath("empty.pcap").string();
    const ByteBuffer pcapHeader{0xd4, 0xc3, 0xb2, 0xa1, 2, 0, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 4, 0, 1, 0, 0, 0};
    ASSERT_TRUE(saveFile(path, pcapHeader));
    EXPECT_THAT(tallyOfFile(path).skipped, ::testing::ElementsAre(::testing::StartsWith("no Kafka traffic: ")));
}

}  // namespace
}  // namespace brokerscope
