#include "core/groups/lag/lag_analysis.h"
#include "core/net/polling/pending_commit_flow.h"
#include "core/schema/definitions/api_keys.h"
#include "tests/unit/core/net/fetch/scripted_fetch.h"
#include "tests/unit/core/storage/consumer_offsets/group_log.h"

#include <gmock/gmock.h>
#include <random>

namespace brokerscope::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// One broker whose __consumer_offsets has one partition, read as a watch does.
class OpenTransactions : public ::testing::Test {
protected:
    struct Transaction {
        std::string group;
        std::int64_t fromMs = 0;  // by our clock
        std::int64_t toMs = INT64_MAX;
    };
    static constexpr std::int64_t kStartMs = 1'800'000'000'000;
    static constexpr std::int64_t kPollMs = 5'000;

    // The group has no offsets and no members.
    LagStatus read(std::int64_t afterMs, const std::string& group = "g") {
        m_nowMs += afterMs;
        m_requests.clear();
        TimedOffsets reading{m_nowMs, {group, 0, {}, {}}, m_isClockMeasured ? std::optional(m_aheadMs) : std::nullopt};
        const Endpoint broker{"a", 1};
        const ProbeContext context{.flow = {SchemaRegistry::embedded(), {}, {}, broker},
                                   .timeoutMs = 30'000,
                                   .isLate = [] { return false; },
                                   .brokers = {broker},
                                   .isReceiving = [](const Endpoint&) { return true; }};
        PendingCommitFlow flow(context, m_options, {reading.offsets}, m_nowMs);
        perform(flow, flow.start(0));
        m_options.memory->commits.addTo(reading.offsets, m_nowMs);
        m_lag.addReading(reading, -1);
        return *m_lag.judge(reading, {});
    }

    std::vector<Transaction> m_log;  // the position is the offset and the producer id
    std::int64_t m_nowMs = kStartMs;
    std::int64_t m_aheadMs = 0;  // our clock, of the broker's
    bool m_isClockMeasured = true;
    std::map<std::int16_t, int> m_errors;  // by API key
    std::vector<std::string> m_requests;   // of the latest reading
    LogProbeOptions m_options;
    LagAnalysis m_lag;

private:
    void perform(Flow& flow, const FlowSteps& steps) {
        for (const FlowStep& step : steps) {
            if (const auto* prepare = std::get_if<flow_step::Prepare>(&step)) {
                perform(flow, flow.prepared(prepare->broker, m_versions, 0));
            } else if (const auto* ask = std::get_if<flow_step::Ask>(&step)) {
                perform(flow, flow.answered(ask->id, exchangeFor(*ask), 0));
            }
        }
    }

    std::vector<std::int64_t> openOffsets() const {
        std::vector<std::int64_t> offsets;
        for (std::size_t at = 0; at < m_log.size(); ++at) {
            if (m_log[at].fromMs <= m_nowMs && m_nowMs < m_log[at].toMs) {
                offsets.push_back(static_cast<std::int64_t>(at));
            }
        }
        return offsets;
    }

    nlohmann::json partitionFor(std::int16_t apiKey, const nlohmann::json& request) const {
        const std::vector<std::int64_t> open = openOffsets();
        if (apiKey == api_key::kListOffsets) {
            return {{"offset", request["isolationLevel"] == 1 && !open.empty() ? open.front() : std::ssize(m_log)}};
        }
        if (apiKey == api_key::kFetch) {
            const std::int64_t offset = request["topics"][0]["partitions"][0]["fetchOffset"];
            const Transaction& one = m_log.at(static_cast<std::size_t>(offset));
            const ByteBuffer value = FieldBytes().int16(3).int64(20).int32(-1).classicString("").int64(0).take();
            WrittenBatch batch = inTransaction(offset, {{offsetKey(one.group, "views", 3), value}});
            batch.timestamp = one.fromMs - m_aheadMs;
            return {{"records", toBase64(batch.at(offset))}};
        }
        nlohmann::json producers = nlohmann::json::array();
        for (const std::int64_t offset : open) {
            producers.push_back({{"producerId", offset}, {"currentTxnStartOffset", offset}});
        }
        return {{"activeProducers", producers}};
    }

    std::string responseFor(std::int16_t apiKey, const nlohmann::json& request) {
        const int error = m_errors[apiKey];
        if (apiKey == api_key::kMetadata) {
            return fmt::format(R"({{"brokers":[{{"nodeId":1,"host":"a","port":1}}],
                "topics":[{{"errorCode":{},"name":"__consumer_offsets","partitions":[{}]}}]}})",
                               error, error == 0 ? R"({"leaderId":1})" : "");
        }
        if (apiKey == api_key::kListTransactions) {
            return R"({"transactionStates":[{"transactionalId":"scoring-tx","producerId":0}]})";
        }
        const std::string partition =
            (error == 0 ? partitionFor(apiKey, request) : nlohmann::json{{"errorCode", error}}).dump();
        return fmt::format(R"({{{}:"__consumer_offsets","partitions":[{}]}}]}})",
                           apiKey == api_key::kFetch ? R"("responses":[{"topic")" : R"("topics":[{"name")", partition);
    }

    std::shared_ptr<const Exchange> exchangeFor(const flow_step::Ask& ask) {
        const SchemaRegistry& registry = SchemaRegistry::embedded();
        m_requests.push_back(registry.api(ask.apiKey)->name);
        const auto frame = makeRequestFrame(registry, {ask.apiKey, ask.version, "test", nullptr, &ask.body}).value();
        const auto request = nlohmann::json::parse(toJson(bodyOf(decodeRequestFrame(registry, frame.bytes))));
        auto exchange =
            std::make_shared<Exchange>(*answerOf(ask.apiKey, ask.version, responseFor(ask.apiKey, request)));
        exchange->request = frame.bytes;
        exchange->internal = true;
        exchange->times.wallMs = m_nowMs;
        exchange->errors = summarizeErrors(bodyOf(responseTree(registry, *exchange, {}, {})));
        return exchange;
    }

    std::shared_ptr<const BrokerVersions> m_versions = [] {
        auto versions = std::make_shared<BrokerVersions>();
        versions->apis = {{1, {4, 17}}, {2, {1, 9}}, {3, {0, 12}}, {61, {0, 0}}, {66, {0, 1}}};
        return versions;
    }();
};

TEST_F(OpenTransactions, AnOldOneBlocksItsGroupUntilItEnds) {
    m_log = {{"g", kStartMs - 100'000, kStartMs + 2 * kPollMs}};
    EXPECT_TRUE(read(0).needs.readings);
    EXPECT_THAT(m_requests, ElementsAre("Metadata", "ListOffsets", "ListOffsets", "Fetch", "DescribeProducers",
                                        "ListTransactions"));
    const LagStatus status = read(kPollMs);
    EXPECT_THAT(m_requests, ElementsAre("ListOffsets", "ListOffsets", "DescribeProducers"));
    EXPECT_EQ(status.worst, LagState::Blocked);
    EXPECT_FALSE(status.needs.readings);
    EXPECT_EQ(status.partitions.at(0).pendingMs, 105'000);
    EXPECT_THAT(status.partitions.at(0).reason, HasSubstr("scoring-tx (producer id 0)"));
    EXPECT_THAT(read(0, "neighbour").partitions, IsEmpty());
    EXPECT_THAT(read(kPollMs).partitions, IsEmpty());
}

TEST_F(OpenTransactions, OneBehindTheLastStableOffsetIsFoundAndEndsByItself) {
    m_log = {{"other", kStartMs - 200'000}, {"g", kStartMs - 100'000, kStartMs + 2 * kPollMs}};
    read(0);
    EXPECT_THAT(read(kPollMs).partitions.at(0).reason, HasSubstr("of producer id 1 "));
    EXPECT_THAT(read(kPollMs).partitions, IsEmpty());
    EXPECT_EQ(read(0, "other").worst, LagState::Blocked);
}

TEST_F(OpenTransactions, AChangeOfLeaderNeitherEndsNorAgesOne) {
    m_log = {{"g", kStartMs - 100'000}};
    read(0);
    read(kPollMs);
    m_errors[api_key::kListOffsets] = 6;  // NOT_LEADER_OR_FOLLOWER
    EXPECT_EQ(read(kPollMs).partitions.at(0).pendingMs, 105'000);
    EXPECT_THAT(read(60'000).partitions, IsEmpty()) << "it may have ended meanwhile";
    m_errors.clear();
    EXPECT_EQ(read(kPollMs).worst, LagState::Blocked);
    EXPECT_EQ(m_requests.at(0), "Metadata");
}

TEST_F(OpenTransactions, ADenialIsNotRepeatedForMinutes) {
    m_log = {{"g", kStartMs - 100'000}};
    for (const std::int16_t denied : {api_key::kMetadata, api_key::kFetch}) {
        m_errors = {{denied, 29}};  // TOPIC_AUTHORIZATION_FAILED
        EXPECT_THAT(read(300'000).partitions, IsEmpty());
        EXPECT_EQ(m_requests.back(), SchemaRegistry::embedded().api(denied)->name);
        EXPECT_THAT(read(240'000).partitions, IsEmpty());
        EXPECT_THAT(m_requests, IsEmpty());
    }
}

TEST_F(OpenTransactions, ShortOnesAreFetchedOnlyInTheFirstReading) {
    for (std::int64_t fromMs = kStartMs - 50; fromMs < kStartMs + 3 * kPollMs; fromMs += 100) {
        m_log.push_back({"g", fromMs, fromMs + 100});
    }
    EXPECT_THAT(read(0).partitions, IsEmpty());
    EXPECT_THAT(m_requests, ElementsAre("Metadata", "ListOffsets", "ListOffsets", "Fetch"));
    EXPECT_THAT(read(kPollMs).partitions, IsEmpty());
    EXPECT_THAT(m_requests, ElementsAre("ListOffsets", "ListOffsets"));
}

TEST_F(OpenTransactions, OnlyOneThatLastsBlocksWhateverTheClocks) {
    for (std::uint32_t seed = 0; seed < 40; ++seed) {
        SCOPED_TRACE(seed);
        std::mt19937 random(seed);
        const auto upTo = [&random](std::int64_t max) { return static_cast<std::int64_t>(random()) % max; };
        m_options = {};
        m_lag = {};
        m_log.clear();
        m_aheadMs = seed % 4 == 0 ? 0 : upTo(1'200'000) - 600'000;
        m_isClockMeasured = upTo(2) == 0;
        const std::int64_t maxLengthMs = 20 + upTo(9'000);
        const std::int64_t hangsMs = m_nowMs + 60'000;
        for (std::int64_t fromMs = m_nowMs - 10'000; fromMs < hangsMs; fromMs = m_log.back().toMs + upTo(200)) {
            m_log.push_back({"g", fromMs, std::min(hangsMs, fromMs + 1 + upTo(maxLengthMs))});
        }
        m_log.push_back({"g", hangsMs});
        while (m_nowMs < hangsMs - 10'000) {
            EXPECT_LT(read(1'000 + upTo(9'000)).worst, LagState::Blocked);
        }
        while (m_nowMs < hangsMs + 90'000) {
            read(kPollMs);
        }
        EXPECT_EQ(read(kPollMs).worst, LagState::Blocked);
    }
}

}  // namespace
}  // namespace brokerscope::testing
