#include "core/workbench/recordings/exchange_export.h"

#include "core/base/hex.h"
#include "core/capture/recorded_exchanges.h"
#include "core/workbench/recordings/replay_task.h"
#include "core/workbench/workbench.h"
#include "tests/support/temporary_path.h"
#include "tests/unit/core/capture/exchanges_in_file.h"

#include <filesystem>
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr std::string_view kPassword = "736563726574";  // "secret"

std::shared_ptr<const ByteBuffer> frameOf(std::string_view hex) {
    return std::make_shared<const ByteBuffer>(*fromHex(hex));
}

Exchange sentAt(std::int64_t wallMs, std::int16_t apiKey, std::string_view request, std::string_view response) {
    Exchange exchange;
    exchange.connection = ConnectionId{1};
    exchange.broker = {"127.0.0.1", 9092};
    exchange.apiKey = apiKey;
    exchange.apiVersion = 0;
    exchange.correlationId = 7;
    exchange.request = frameOf(request);
    exchange.response = frameOf(response);
    exchange.times.wallMs = wallMs;
    exchange.times.sentNs = 1'000'000;
    exchange.times.firstByteNs = exchange.times.lastByteNs = 2'000'000;
    return exchange;
}

// Heartbeat v0 of the group billing, and SaslAuthenticate v0 with a password.
Exchanges exchanges() {
    return {std::make_shared<const Exchange>(sentAt(
                1'700'000'000'000, 12, "0000001d 000c 0000 00000007 0003 753033 0007 62696c6c696e67 00000001 0001 6d",
                "00000006 00000007 0000")),
            std::make_shared<const Exchange>(sentAt(1'700'000'001'000, 36,
                                                    "00000018 0024 0000 00000007 0001 75 00000009 007500736563726574",
                                                    "0000000c 00000007 0000 ffff 00000000"))};
}

class ExchangeExportTest : public ::testing::Test {
protected:
    ~ExchangeExportTest() override {
        std::filesystem::remove(path);
        std::filesystem::remove(path.string() + ".part");
    }

    ExportProgress write(ExchangeForm form, bool keepsSecrets = false, const Exchanges& what = exchanges()) const {
        auto writing = exportExchanges({what, form, &SchemaRegistry::embedded(), {}, keepsSecrets}, path.string());
        writing.waitForFinished();
        return writing.resultAt(writing.resultCount() - 1);
    }
    std::string text() const {
        std::ifstream file(path, std::ios::binary);
        return {std::istreambuf_iterator<char>(file), {}};
    }
    // How many exchanges the file has, read as whatever it is.
    std::vector<std::shared_ptr<const Exchange>> readAgain() const { return testing::exchangesInFile(path.string()); }

    std::filesystem::path path = temporaryPath("export");
};

TEST_F(ExchangeExportTest, ARecordingHasEverythingButSecrets) {
    const ExportProgress done = write(ExchangeForm::Recording);
    EXPECT_TRUE(done.isDone);
    EXPECT_EQ(done.written, 2u);
    EXPECT_THAT(text(), Not(HasSubstr("secret")));
    const auto read = readAgain();
    ASSERT_EQ(read.size(), 2u);
    EXPECT_EQ(*read[0]->request, *exchanges()[0]->request);
    EXPECT_EQ(read[0]->times.wallMs, 1'700'000'000'000);
    EXPECT_EQ(read[1]->request->size(), exchanges()[1]->request->size());
#ifndef _WIN32
    EXPECT_EQ(std::filesystem::status(path).permissions() & std::filesystem::perms::group_read,
              std::filesystem::perms::none);
#endif
}

TEST_F(ExchangeExportTest, SecretsAreInItWhereThatIsAskedFor) {
    EXPECT_TRUE(write(ExchangeForm::Recording, true).isDone);
    EXPECT_THAT(text(), HasSubstr("secret"));
}

TEST_F(ExchangeExportTest, WhatWasMaskedBeforeIsNotClaimedToBeThere) {
    ASSERT_TRUE(write(ExchangeForm::Recording).isDone);
    const Exchanges opened = readAgain();
    ASSERT_EQ(opened.size(), 2u);
    EXPECT_FALSE(opened[0]->isRequestMasked);
    EXPECT_TRUE(opened[1]->isRequestMasked);
    const ExportProgress done = write(ExchangeForm::JsonLines, true, opened);
    EXPECT_EQ(done.masked, 1u);
    EXPECT_THAT(text(), HasSubstr(R"("masked":{"request":true,"response":false})"));
    ASSERT_TRUE(write(ExchangeForm::Recording, true, opened).isDone);
    ASSERT_EQ(readAgain().size(), 2u);
    EXPECT_TRUE(readAgain()[1]->isRequestMasked);
}

TEST_F(ExchangeExportTest, AMaskedRequestIsNotReplayed) {
    ASSERT_TRUE(write(ExchangeForm::Recording).isDone);
    Exchanges opened = readAgain();
    ASSERT_EQ(opened.size(), 2u);
    opened.erase(opened.begin());
    Workbench workbench;
    ReplayOptions options{ClusterSettings()};
    options.mayChange = true;
    auto replaying = replayExchanges(
        workbench, {opened, ExchangeForm::Recording, &SchemaRegistry::embedded(), {}, true}, std::move(options));
    replaying.waitForFinished();
    ASSERT_EQ(replaying.resultCount(), 2);
    const auto outcome = replaying.resultAt(1).outcome;
    ASSERT_TRUE(outcome);
    EXPECT_EQ(outcome->notSent, "its secrets are masked in the recording");
}

TEST_F(ExchangeExportTest, TimesOfACaptureStayToTheNanosecond) {
    Exchange exchange = *exchanges()[0];
    constexpr std::int64_t kSentNs = 1'700'000'000'000'123'456;
    exchange.times.sentNs = kSentNs;
    exchange.times.firstByteNs = exchange.times.lastByteNs = kSentNs + 789;
    const CapturedExchange captured = capturedExchange({exchange, false, false}, ConnectionId{1}, 1);
    EXPECT_EQ(captured.exchange.times.sentNs, kSentNs);
    EXPECT_EQ(captured.exchange.times.lastByteNs, kSentNs + 789);
}

TEST_F(ExchangeExportTest, VectorsCountWhatHasNone) {
    Exchanges what = exchanges();
    Exchange unknown = *what[0];
    unknown.apiKey = 4711;
    what.insert(what.begin(), std::make_shared<const Exchange>(unknown));
    const ExportProgress done = write(ExchangeForm::Vectors, false, what);
    EXPECT_EQ(done.written, 2u);
    EXPECT_EQ(done.missing, 1u);
}

TEST_F(ExchangeExportTest, JsonLinesAreThoseOfTheCommandLine) {
    EXPECT_EQ(write(ExchangeForm::JsonLines).written, 2u);
    const std::string lines = text();
    EXPECT_EQ(std::ranges::count(lines, '\n'), 2);
    EXPECT_THAT(lines, HasSubstr(R"("api":{"key":12,"name":"Heartbeat","version":0})"));
    EXPECT_THAT(lines, HasSubstr(R"("groupId":"billing")"));
    EXPECT_THAT(lines, HasSubstr(R"("masked":{"request":true,"response":false})"));
    EXPECT_THAT(lines, Not(HasSubstr(std::string(kPassword))));
    EXPECT_TRUE(write(ExchangeForm::JsonLines, true).isDone);
    EXPECT_THAT(text(), HasSubstr(std::string(kPassword)));
}

TEST_F(ExchangeExportTest, APacketCaptureOpensAsOne) {
    EXPECT_EQ(write(ExchangeForm::Pcapng).written, 2u);
    const auto read = readAgain();
    ASSERT_EQ(read.size(), 2u);
    EXPECT_EQ(*read[0]->response, *exchanges()[0]->response);
}

TEST_F(ExchangeExportTest, HexAndVectorsAreText) {
    EXPECT_TRUE(write(ExchangeForm::Hex).isDone);
    EXPECT_THAT(text(), HasSubstr("# 2 "));
    EXPECT_THAT(text(), HasSubstr("secrets masked"));
    EXPECT_TRUE(write(ExchangeForm::Vectors).isDone);
    EXPECT_THAT(text(), HasSubstr(R"({"op":"decode","name":"HeartbeatRequest","version":0,"frame":true)"));
    EXPECT_THAT(text(), HasSubstr(R"("masked":true,"expect":{"ok":true)"));
}

TEST_F(ExchangeExportTest, WhatCannotBeWrittenSaysWhyAndLeavesNothing) {
    path = temporaryPath("no-folder") / "x.bsrec";
    const ExportProgress done = write(ExchangeForm::Recording);
    EXPECT_FALSE(done.isDone);
    ASSERT_TRUE(done.failure);
    EXPECT_THAT(done.failure->text(), HasSubstr("x.bsrec"));
}

}  // namespace
}  // namespace brokerscope
