#include "core/workbench/preview/write_gate.h"

#include "core/schema/definitions/embedded_text.h"
#include "core/schema/overlays.h"
#include "core/workbench/preview/preview_rules.h"
#include "tests/unit/core/workbench/client/simulated_cluster.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using testing::SimulatedCluster;

TEST(WriteRules, EveryApiThatWritesIsClassified) {
    std::multiset<std::string> classified;
    const auto file = nlohmann::json::parse(embeddedText("resources/write_rules.json").value());
    for (const nlohmann::json& rule : file.at("rules")) {
        EXPECT_NE(rule.contains("caveat"), rule.value("knowsAllEffects", false)) << rule;
        for (const auto& member : rule.items()) {
            EXPECT_THAT(member.key(), ::testing::AnyOf("apis", "knowsAllEffects", "caveat", "caveatIfUnchanged",
                                                       "irreversible", "verb", "noun"));
        }
        for (const nlohmann::json& api : rule.at("apis")) {
            classified.insert(api.get<std::string>());
        }
    }
    std::multiset<std::string> writing;
    for (const ApiInfo& api : SchemaRegistry::embedded().apis()) {
        const ApiFacts* known = SchemaRegistry::embedded().overlays().api(api.key);
        if (known == nullptr || !known->mutations.empty()) {
            writing.insert(api.name);
        }
    }
    EXPECT_EQ(classified, writing);
    EXPECT_EQ(writeRules().size(), writing.size());
}

class WriteGate : public ::testing::Test {
protected:
    void SetUp() override { m_view = m_workbench.connectToCluster(m_cluster.settings()).result().value(); }

    PlannedRequest& add(const char* api, const std::string& body) {
        PlannedRequest& planned = m_planned.emplace_back();
        planned.request.apiKey = SchemaRegistry::embedded().apiByName(api)->key;
        planned.request.body = JsonBody{body};
        planned.origin.label = std::to_string(m_planned.size());
        return planned;
    }
    Result<std::vector<WritePreview>> review(ReviewDepth depth = ReviewDepth::Effects) {
        return reviewWrites({&m_workbench, m_workbench.settings(), m_view}, plannedList(std::exchange(m_planned, {})),
                            depth);
    }
    static std::string commitOf(const std::string& offset) {
        return R"({"groupId":"g0","topics":[{"name":"t0","partitions":[{"committedOffset":)" + offset + "}]}]}";
    }

    SimulatedCluster m_cluster;
    Workbench m_workbench;
    ClusterView m_view;
    std::vector<PlannedRequest> m_planned;
};

TEST_F(WriteGate, NullForANumberIsRefusedByTheGateAndByTheWorkbench) {
    add("OffsetCommit", commitOf("null"));
    EXPECT_EQ(review(ReviewDepth::Requests).error().path, "topics[0].partitions[0].committedOffset");
    EXPECT_FALSE(m_workbench.send(std::move(add("OffsetCommit", commitOf("null")).request)).result());
    EXPECT_EQ(m_cluster.state().requests["OffsetCommit"], 0);
}

TEST_F(WriteGate, AnEqualOffsetIsNotCalledNoChange) {
    add("OffsetCommit", commitOf("42"));
    const WritePreview preview = review().value().at(0);
    EXPECT_THAT(preview.effects, ::testing::IsEmpty());
    EXPECT_THAT(preview.sentences(), ::testing::Not(::testing::Contains("No value would change.")));
    EXPECT_THAT(preview.caveats, ::testing::ElementsAre(::testing::HasSubstr("retention")));
}

TEST_F(WriteGate, ALaterWriteIsListedAlthoughItWouldChangeNothingNow) {
    add("CreateTopics", R"({"topics":[{"name":"new"}]})");
    add("ApiVersions", "{}");
    add("DeleteTopics", R"({"topics":[{"name":"new"}]})");
    add("Produce", R"({"topicData":[{"name":"new","partitionData":[{"records":[{"value":"a"}]}]}]})");
    const auto previews = review().value();
    ASSERT_EQ(previews.size(), 3U);
    EXPECT_EQ(previews[2].onlyResource(), "partition new-0") << "it has no id yet";
    EXPECT_EQ(previews[1].origin.label, "3");
    EXPECT_EQ(previews[1].onlyResource(), "topic new");
}

TEST_F(WriteGate, ValuesOfEarlierResponsesAreUnknown) {
    add("OffsetCommit", commitOf("null")).isPending = [](const std::string& path) {
        return path.ends_with("committedOffset");
    };
    add("DeleteTopics", R"({"topics":[{"name":"t0"}]})").isPending = [](const std::string& path) {
        return path.ends_with("name");
    };
    const auto previews = review().value();
    EXPECT_THAT(previews.at(0).effects, ::testing::ElementsAre(WriteEffect{"group g0", "t0-0", "42", "unknown"}));
    EXPECT_THAT(previews.at(0).problems, ::testing::IsEmpty());
    EXPECT_EQ(previews.at(1).onlyResource(), "topic unknown");
    EXPECT_THAT(previews.at(1).problems, ::testing::SizeIs(1));
}

TEST_F(WriteGate, ALongRunReadsEachGroupOnce) {
    constexpr int kCommits = 2000;
    for (int offset = 0; offset < kCommits; ++offset) {
        add("OffsetCommit", commitOf(std::to_string(offset)));
    }
    EXPECT_EQ(review().value().size(), kCommits);
    EXPECT_EQ(m_cluster.state().requests["OffsetFetch"], 1);
    EXPECT_LE(m_cluster.state().requests["FindCoordinator"], 2);
}

TEST_F(WriteGate, ATypedAddressIsAskedForItsCluster) {
    SimulatedCluster other(1);
    other.change([](SimulatedCluster::State& state) {
        state.clusterId = "other";
        state.topics = 9;
    });
    for (const Endpoint& address : {m_view.snapshot->brokers.at(1).endpoint, other.settings().bootstrap.at(0)}) {
        add("DeleteTopics", R"({"topics":[{"name":"t8"}]})").request.target =
            RequestTarget::parse(address.toString()).value();
    }
    add("DeleteTopics", R"({"topics":[{"name":"t0"}]})").pendingTarget = PendingTarget::Address;
    const auto previews = review().value();
    EXPECT_EQ(previews.at(0).destination.isSameCluster, true);
    EXPECT_EQ(previews.at(1).destination.isSameCluster, false);
    EXPECT_EQ(previews.at(1).destination.clusterId, "other");
    EXPECT_EQ(previews.at(1).effects.at(0).from, "3") << "only the other cluster has that topic";
    EXPECT_EQ(previews.at(2).destination.isSameCluster, std::nullopt);
    EXPECT_THAT(destinationWarnings(previews),
                ::testing::ElementsAre(::testing::HasSubstr("(ID other)"), ::testing::HasSubstr("may belong")));
    EXPECT_EQ(previews.at(2).effects.at(0).from, "unknown") << "it is not known whose topic that is";
    EXPECT_EQ(other.state().requests["DeleteTopics"], 0);
    const PreviewSource source{&m_workbench, m_workbench.settings(), m_view};
    EXPECT_TRUE(unlistedAddressCheck(source, previews)(other.settings().bootstrap.at(0))) << "the question named it";
    EXPECT_FALSE(unlistedAddressCheck(source, {})(other.settings().bootstrap.at(0)));
    EXPECT_TRUE(unlistedAddressCheck(source, {})(m_view.snapshot->brokers.at(2).endpoint));
}

}  // namespace
}  // namespace brokerscope
