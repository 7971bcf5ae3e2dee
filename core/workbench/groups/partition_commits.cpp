#include "core/workbench/groups/partition_commits.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/counted.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

std::vector<std::string> committingGroups(const ClusterClient& client, const std::vector<BrokerInfo>& brokers,
                                          PartitionCommits& found) {
    std::map<std::int32_t, PendingRead<std::vector<GroupOnBroker>>> lists;
    for (const BrokerInfo& broker : brokers) {
        lists.emplace(broker.id, client.listGroups(broker.id));
    }
    std::set<std::string> groups;
    std::set<std::string> shareGroups;
    for (const auto& [broker, list] : lists) {
        const auto listed = list.waitForOne();
        if (!listed) {
            found.omissions.push_back(fmt::format("the groups of broker {} ({})", broker, listed.error().text()));
            continue;
        }
        for (const GroupOnBroker& group : *listed) {
            (asciiLowered(group.type) == "share" ? shareGroups : groups).insert(group.group);
        }
    }
    if (!shareGroups.empty()) {
        found.omissions.push_back(counted(shareGroups.size(), "share group") + " (no committed offsets)");
    }
    return {groups.begin(), groups.end()};
}

void addCommits(const std::vector<ReadResult<GroupOffsets>>& results, PartitionCommits& found) {
    std::map<std::string, std::size_t> failures;  // by reason
    for (const ReadResult<GroupOffsets>& group : results) {
        if (!group) {
            ++failures[group.error().error.text()];
            continue;
        }
        for (const PartitionOffsets& partition : group->partitions) {
            if (partition.errorCode != 0) {
                ++failures[SchemaRegistry::embedded().errorName(partition.errorCode)];
            } else if (partition.committed >= 0) {
                found.offsets.emplace_back(group->group, partition.committed);
            }
        }
    }
    for (const auto& [reason, count] : failures) {
        found.omissions.push_back(fmt::format("{} ({})", counted(count, "group"), reason));
    }
}

}  // namespace

CommitPosition commitPosition(std::int64_t committed, std::int64_t record, std::int64_t logEnd) {
    if (logEnd >= 0 && committed > logEnd) {
        return CommitPosition::BeyondLog;
    }
    if (committed == record) {
        return CommitPosition::AtRecord;
    }
    return committed > record ? CommitPosition::Past : CommitPosition::Before;
}

PartitionCommits readPartitionCommits(const ClusterClient& client, const PartitionKey& partition, const Uuid& topicId,
                                      std::size_t maxGroups) {
    PartitionCommits found;
    const auto topicRead = client.topics({partition.name});
    const auto brokers = client.composed({api_key::kMetadata, R"({"topics":[]})"}).waitForOne();
    const auto topic = topicRead.waitForOne();
    if (!brokers || !topic) {
        found.failure = brokers ? topic.error().text() : brokers.error().text();
        return found;
    }
    if (!mayBeSameTopic(topicId, topic->id)) {
        found.failure = "the topic was deleted and created again since these records were read";
        return found;
    }
    std::vector<std::string> groups =
        committingGroups(client, snapshotFromMetadata(bodyOf(brokers->response)).brokers, found);
    if (groups.size() > maxGroups) {
        found.omissions.push_back(fmt::format("{} beyond the limit of {}, from {} on",
                                              counted(groups.size() - maxGroups, "group"), maxGroups,
                                              groups[maxGroups]));
        groups.resize(maxGroups);
    }
    found.askedGroups = groups.size();
    if (!groups.empty()) {
        addCommits(client.committedOffset(groups, partition).wait(), found);
    }
    if (!found.offsets.empty()) {
        found.logEnd = client.offsets({partition}, kLatestOffset).waitForOne().value_or(TimedOffset()).offset;
    }
    return found;
}

}  // namespace brokerscope
