#include "core/base/strings/base64.h"
#include "core/workbench/groups/poll_expiry.h"
#include "core/workbench/recordings/view_saving.h"
#include "tests/support/group_exchanges.h"
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class PollExpiryTest : public ::testing::Test {
protected:
    static Exchange poll(const std::string& api, int version, std::string_view response = "{}",
                         std::int64_t sentMs = 0) {
        Exchange exchange = testing::exchangeOf(api, version, "{}", response, sentMs, sentMs + 1);
        exchange.internal = true;
        return exchange;
    }

    // A batch header with this base offset and a lastOffsetDelta of 1.
    static Exchange offsetsFetch(int baseOffset) {
        const std::string batch = fmt::format("{:016x}0000003100000000020000000000000000000{:0<69}", baseOffset, 1);
        return poll(
            "Fetch", 12,
            fmt::format(
                R"({{"responses":[{{"topic":"__consumer_offsets","partitions":[{{"partitionIndex":3,"records":"{}"}}]}}]}})",
                toBase64(fromHex(batch).value())));
    }

    void addMark(LaneMark::Kind kind, ExchangeId exchange, RecordPlace record = {}) {
        LaneMark mark;
        mark.kind = kind;
        mark.evidence.exchange = exchange;
        mark.evidence.record = record;
        timeline->lanes.marks.push_back(mark);
    }

    std::vector<int> idsAfterLifetime() {
        InvestigationSnapshot snapshot;
        snapshot.timelines.push_back(timeline);
        snapshot.findings = std::make_shared<const std::vector<Finding>>(findings);
        PollExpiry(SchemaRegistry::embedded(), store, {}).run(snapshot, PollExpiry::kLifetime);
        std::vector<int> ids;
        for (const auto& exchange : store->since({})) {
            ids.push_back(static_cast<int>(exchange->id));
        }
        return ids;
    }

    std::shared_ptr<ExchangeStore> store = std::make_shared<ExchangeStore>();
    std::shared_ptr<TimelineSnapshot> timeline = std::make_shared<TimelineSnapshot>();
    std::vector<Finding> findings;
};

TEST_F(PollExpiryTest, OnlyOldSuccessfulPollsExpire) {
    Exchange own = poll("ListGroups", 4);
    own.internal = false;
    Exchange denied = poll("ListGroups", 4);
    denied.errors = {{{"errorCode", 31}}, 1};
    Exchange missingTopic = poll("Metadata", 12);
    missingTopic.errors = {{{"topics[0].errorCode", 3}}, 1};
    for (const Exchange& exchange : {poll("ListGroups", 4), missingTopic, own, denied, poll("ListGroups", 4, ""),
                                     poll("DescribeConfigs", 4), poll("ListGroups", 4, "{}", 1)}) {
        store->append(exchange);
    }
    EXPECT_THAT(idsAfterLifetime(), ::testing::ElementsAre(3, 4, 5, 6, 7));
    EXPECT_EQ(store->status().kept, 5U);
    EXPECT_EQ(store->status().evicted, 0U);
}

TEST_F(PollExpiryTest, EvidenceStays) {
    for (const Exchange& exchange :
         {poll("DescribeGroups", 5), poll("DescribeGroups", 5), offsetsFetch(10), offsetsFetch(12), offsetsFetch(14)}) {
        store->append(exchange);
    }
    addMark(LaneMark::Kind::CoordinatorMoved, ExchangeId{2});
    addMark(LaneMark::Kind::BackwardCommit, ExchangeId::None, {3, 11});
    addMark(LaneMark::Kind::Committed, ExchangeId::None, {3, 12});
    findings.emplace_back().citations.emplace_back().place.record = {3, 14};
    EXPECT_THAT(idsAfterLifetime(), ::testing::ElementsAre(2, 3, 5));
}

TEST_F(PollExpiryTest, TheFirstMetadataOfATopicStays) {
    const std::string response = fmt::format(R"({{"topics":[{{"name":"orders","topicId":"{}"}}]}})", testing::kOrders);
    store->append(poll("Metadata", 12, response));
    store->append(poll("Metadata", 12, response));
    EXPECT_THAT(idsAfterLifetime(), ::testing::ElementsAre(1));
}

TEST_F(PollExpiryTest, SavedEvidenceIsRenumberedAcrossGaps) {
    addMark(LaneMark::Kind::CoordinatorMoved, ExchangeId{40});
    addMark(LaneMark::Kind::CoordinatorMoved, ExchangeId{2});
    SavedView view;
    view.timelines = {timeline};
    const auto saved = readSavedView(viewPayloadWithEvidence(view, {nullptr, {ExchangeId{1}, ExchangeId{40}}}));
    ASSERT_NE(saved, nullptr);
    EXPECT_EQ(saved->timelines[0]->lanes.marks[0].evidence.exchange, ExchangeId{2});
    EXPECT_GT(saved->timelines[0]->lanes.marks[1].evidence.exchange, ExchangeId{2}) << "it was not saved";
}

}  // namespace
}  // namespace brokerscope
