#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/investigation/event_analysis.h"
#include "core/investigation/investigation_snapshot.h"
#include "ui/pages/cluster/attention_items.h"

#include <gmock/gmock.h>

namespace brokerscope {

namespace {

class NeedsAttention : public ::testing::Test {
protected:
    void SetUp() override {
        m_cluster.brokers = {{1, {"a", 1}, {}, false}};
        m_groups.cluster = {.isListed = true, .isWatching = true, .isCurrent = true};
        m_groups.groups = std::make_shared<std::vector<GroupListing>>();
        m_groups.findings = std::make_shared<std::vector<Finding>>();
    }

    void addTopic(const char* name, const PartitionInfo& partition) {
        m_cluster.topics.push_back({name, {}, false, 0, {partition}});
    }

    void expectLines(const std::vector<std::string>& expected) const {
        std::vector<std::string> lines;
        for (const AttentionItem& item : attentionItems(m_cluster, m_groups)) {
            lines.push_back(item.subject.toStdString() + " | " + item.text.toStdString());
        }
        EXPECT_EQ(lines, expected);
    }

    ClusterSnapshot m_cluster;
    InvestigationSnapshot m_groups;
};

TEST_F(NeedsAttention, WhatIsUnknownDoesNotLookHealthy) {
    addTopic("orders", {0, 1, 0, {1}, {1}});
    expectLines({"Cluster | No current problems found in 1 topic and 0 groups"});
    m_groups.groups = std::make_shared<std::vector<GroupListing>>(1, GroupListing{"billing", {}});
    expectLines({"Groups | State or lag not known for 1 group"});
    m_groups.cluster = {};
    expectLines({"Groups | Checking…"});
    m_groups.cluster.notices = {"watching is stopped"};
    expectLines({"Groups | Not fully known: watching is stopped"});
}

TEST_F(NeedsAttention, ListsTheWorstFirstAndLeavesOutEffects) {
    for (const char* topic : {"a", "b", "c", "d", "e"}) {
        addTopic(topic, {0, 1, 0, {1, 2}, {1}});
    }
    addTopic("orders", {0, -1, 0, {2}, {}});
    Finding stuck;
    stuck.severity = Severity::Error;
    stuck.subject.group = "billing";
    stuck.title = "Stuck";
    stuck.isOngoing = true;
    stuck.blockingRecords = {{"a", 0, 7}};
    Finding effect = stuck;
    effect.subject.group.reset();
    effect.title = "Session timeout";
    effect.effectOf = "BROKER_OUTAGE";
    m_groups.findings = std::make_shared<std::vector<Finding>>(std::vector{effect, stuck});
    m_groups.groups = std::make_shared<std::vector<GroupListing>>(1, GroupListing{"billing", {}});
    EventAnalysis().concludeAll(m_groups);
    expectLines({"Broker 2 | Has replicas, but is missing from Metadata", "orders | 1 partition without a leader",
                 "billing | Stuck: a-0 at offset 7", "a | 1 partition under-replicated",
                 "b | 1 partition under-replicated", "c | 1 partition under-replicated",
                 "2 more topics | 2 partitions under-replicated", "Groups | State or lag not known for 1 group"});
}

}  // namespace

}  // namespace brokerscope
