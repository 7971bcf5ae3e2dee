#include "ui/pages/compose/collections/exchange_files.h"

#include "core/codec/encoder.h"
#include "core/exchange/exchange_annotation.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/exchange/topic_names.h"
#include "core/records/writing/record_json.h"
#include "tests/unit/ui/models/reading.h"
#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/request_draft.h"

#include <QDir>
#include <QTemporaryDir>

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class ExchangeFiles : public ::testing::Test {
protected:
    static Exchange request(const char* api, std::int16_t version, const std::string& body) {
        const SchemaRegistry& registry = testing::registry();
        Exchange exchange;
        const std::int16_t apiKey = registry.apiByName(api)->key;
        const auto layout = registry.request(apiKey, version).value();
        const auto header = registry.requestHeader(registry.requestHeaderVersion(apiKey, version).value()).value();
        const std::string fields = fmt::format(R"({{"requestApiKey":{},"requestApiVersion":{}}})", apiKey, version);
        exchange.apiKey = apiKey;
        exchange.apiVersion = version;
        exchange.times.wallMs = 1'700'000'000'005;
        exchange.request = encodeFrame(header, draftFromJson(header->spec, fields).value().draft, layout,
                                       bodyFromJson(layout->spec, body).value().draft)
                               ->bytes;
        return exchange;
    }
    static Exchange produce() {
        Exchange exchange = request("Produce", 13, R"({"topicData": [{"topicId": "BwcHBwcHBwcHBwcHBwcHBw",
            "partitionData": [{"records": [{"value": "now", "timestamp": 1700000000000},
                                           {"value": "{{then}}", "timestamp": 1600000000000}]}]}]})");
        const auto names = std::make_shared<TopicNames>();
        names->learn(Uuid::fromBytes(ByteBuffer(sizeof(Uuid), 7)), "orders");
        exchange.topicNames = names;
        return exchange;
    }
    static RequestFolder filesOf(const std::vector<Exchange>& exchanges, std::size_t maxFiles = 10) {
        const auto load = [&exchanges](std::size_t at) { return std::make_shared<const Exchange>(exchanges[at]); };
        return requestFilesOf({{}, exchanges.size(), load}, testing::reading(), maxFiles,
                              [](std::size_t /*done*/) { return true; });
    }
};

TEST_F(ExchangeFiles, AProduceHasItsTopicsNameAndOnlyTheTimestampsThatWereChosen) {
    using ::testing::HasSubstr;
    const auto [name, text] = filesOf({produce()}).content.files.at(0);
    EXPECT_EQ(name, "1-Produce.request");
    EXPECT_THAT(text, ::testing::AllOf(HasSubstr(R"("name": "orders")"), HasSubstr("1600000000000")));
    EXPECT_THAT(text, ::testing::Not(::testing::ContainsRegex("topicId|1700000000000|then")));
}

TEST_F(ExchangeFiles, WhatFieldsCannotReproduceIsSavedAsBytes) {
    Exchange truncated = testing::heartbeat();
    truncated.request = std::make_shared<const ByteBuffer>(*fromHex("0000000c 000c 0000 00000007 0000 0007"));
    const Exchange variable = request("Heartbeat", 0, R"({"groupId": "{{runId}}"})");
    Exchange faultyBatch = produce();
    faultyBatch.requestDiagnostics = 1;
    const RequestFolder folder = filesOf({truncated, variable, faultyBatch});
    EXPECT_EQ(folder.content.files.at(2).second, "on-failure: continue\nraw: " + toHex(*faultyBatch.request) + '\n');
    EXPECT_EQ(folder.content.files.at(0).second, "on-failure: continue\nraw: " + toHex(*truncated.request) + '\n');
    EXPECT_EQ(folder.content.files.at(1).second, "on-failure: continue\nraw: " + toHex(*variable.request) + '\n');
}

TEST_F(ExchangeFiles, WhatIsSkippedIsCountedByItsReason) {
    const Exchange secret = request("AlterUserScramCredentials", 0, R"({"upsertions": [{"saltedPassword": "AAEC"}]})");
    const RequestFolder folder =
        filesOf({Exchange(), request("SaslHandshake", 1, "{}"), secret,
                 withoutRecordContents(testing::registry(), produce(), {}), testing::heartbeat(), testing::heartbeat()},
                1);
    ASSERT_EQ(folder.content.files.size(), 1U);
    EXPECT_EQ(folder.content.files.front().first, "1-Heartbeat.request");
    EXPECT_EQ(folder.skipped.join(u';').toStdString(),
              "1 without a request;1 of a SASL login;1 that may contain secrets;1 whose record contents were not "
              "stored;1 beyond a collection's limit of " +
                  grouped(10'000).toStdString() + " files");
}

TEST_F(ExchangeFiles, ACancelledFolderIsRemoved) {
    const QTemporaryDir collection;
    CollectionTemplate content = filesOf({testing::heartbeat(), testing::heartbeat()}).content;
    content.name = "history";
    EXPECT_FALSE(writeTemplate(content, collection.path().toStdString(), [](std::size_t done) { return done < 1; }));
    EXPECT_TRUE(QDir(collection.path()).isEmpty());
}

TEST_F(ExchangeFiles, OnlyAVersionThatComposeWouldNotSelectIsSaved) {
    const auto hasVersion = [](const Exchange& exchange, bool isOfOwnCluster) {
        const auto load = [&exchange](std::size_t /*at*/) { return std::make_shared<const Exchange>(exchange); };
        const RequestFolder folder = requestFilesOf({{}, 1, load, isOfOwnCluster}, testing::reading(), 1,
                                                    [](std::size_t /*done*/) { return true; });
        return folder.content.files.at(0).second.contains("\nversion: ");
    };
    const int newest = startingVersion(testing::registry(), nullptr, testing::registry().apiByName("Metadata")->key);
    const Exchange usual = request("Metadata", static_cast<std::int16_t>(newest), "{}");
    EXPECT_FALSE(hasVersion(usual, true));
    EXPECT_TRUE(hasVersion(usual, false));
    EXPECT_TRUE(hasVersion(request("Metadata", static_cast<std::int16_t>(newest - 1), "{}"), true));
    Exchange proxied = usual;
    proxied.client = std::make_shared<const Endpoint>();
    EXPECT_TRUE(hasVersion(proxied, true));
    Exchange ofSeries = usual;
    ofSeries.annotation = std::make_shared<const ExchangeAnnotation>(ExchangeAnnotation{.target = {}, .series = 1});
    EXPECT_TRUE(hasVersion(ofSeries, true));
}

}  // namespace
}  // namespace brokerscope
