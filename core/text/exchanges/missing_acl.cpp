#include "core/text/exchanges/missing_acl.h"

#include "core/base/strings/control_characters.h"
#include "core/exchange/brokers/node_values.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

struct AclResource {
    std::int16_t errorCode;
    const char* type;
    std::string_view entityType;
};
constexpr AclResource kTopicAcl{29, "topic", "topicName"};
constexpr AclResource kGroupAcl{30, "group", "groupId"};
constexpr AclResource kClusterAcl{31, "cluster", ""};
constexpr AclResource kTransactionAcl{53, "transactional id", "transactionalId"};

struct AclRule {
    const AclResource* resource;
    const char* operation;
    std::string_view apis;  // each between blanks
};
constexpr auto kAclRules = std::to_array<AclRule>({
    {&kTopicAcl, "DESCRIBE",
     " Metadata ListOffsets OffsetFetch OffsetForLeaderEpoch DescribeTopicPartitions ConsumerGroupDescribe "
     "ConsumerGroupHeartbeat ShareGroupHeartbeat DescribeShareGroupOffsets "},
    {&kTopicAcl, "READ",
     " Fetch OffsetCommit TxnOffsetCommit OffsetDelete DescribeProducers ShareFetch ShareAcknowledge "},
    {&kTopicAcl, "WRITE", " Produce AddPartitionsToTxn "},
    {&kTopicAcl, "CREATE", " CreateTopics "},
    {&kTopicAcl, "DELETE", " DeleteTopics DeleteRecords "},
    {&kTopicAcl, "ALTER", " CreatePartitions "},
    {&kGroupAcl, "DESCRIBE",
     " FindCoordinator DescribeGroups ConsumerGroupDescribe ShareGroupDescribe StreamsGroupDescribe "
     "OffsetFetch DescribeShareGroupOffsets "},
    {&kGroupAcl, "READ",
     " JoinGroup SyncGroup Heartbeat LeaveGroup OffsetCommit TxnOffsetCommit AddOffsetsToTxn "
     "ConsumerGroupHeartbeat ShareGroupHeartbeat StreamsGroupHeartbeat ShareFetch ShareAcknowledge "},
    {&kGroupAcl, "DELETE", " DeleteGroups OffsetDelete DeleteShareGroupOffsets "},
    {&kTransactionAcl, "DESCRIBE", " FindCoordinator DescribeTransactions "},
    {&kTransactionAcl, "WRITE", " InitProducerId Produce AddPartitionsToTxn AddOffsetsToTxn EndTxn TxnOffsetCommit "},
    {&kClusterAcl, "DESCRIBE",
     " DescribeAcls DescribeQuorum DescribeLogDirs ListPartitionReassignments DescribeUserScramCredentials "},
    {&kClusterAcl, "ALTER",
     " CreateAcls DeleteAcls AlterReplicaLogDirs AlterPartitionReassignments ElectLeaders UpdateFeatures "
     "AlterUserScramCredentials UnregisterBroker AddRaftVoter RemoveRaftVoter "},
    {&kClusterAcl, "IDEMPOTENT_WRITE", " InitProducerId "},
    {&kTopicAcl, "DESCRIBE_CONFIGS", " DescribeConfigs "},
    {&kGroupAcl, "DESCRIBE_CONFIGS", " DescribeConfigs "},
    {&kClusterAcl, "DESCRIBE_CONFIGS", " DescribeConfigs DescribeClientQuotas "},
    {&kTopicAcl, "ALTER_CONFIGS", " AlterConfigs IncrementalAlterConfigs "},
    {&kGroupAcl, "ALTER_CONFIGS", " IncrementalAlterConfigs "},
    {&kClusterAcl, "ALTER_CONFIGS", " AlterConfigs IncrementalAlterConfigs AlterClientQuotas "},
});

// FindCoordinator and the config APIs name resources of several types in one field.
std::string resourceNamedIn(const NodeRef& structure, const AclResource& resource) {
    for (std::size_t i = 0; structure.isValid() && structure.kind() == NodeKind::Struct && i < structure.childCount();
         ++i) {
        const NodeRef child = structure.child(i);
        if (child.kind() == NodeKind::String && !child.isNull() && child.field() != nullptr) {
            const FieldSpec& spec = *child.field()->spec;
            if (spec.entityType == resource.entityType || spec.name == "Key" || spec.name == "ResourceName") {
                return escapedControls(asText(child.content()), LineBreaks::Escaped);
            }
        }
    }
    return {};
}

// The nearest name around the error, else the request's own.
std::string deniedResource(const AclResource& resource, const std::optional<NodeRef>& error, const NodeRef& request) {
    std::string name;
    for (NodeRef around = error.value_or(NodeRef()); around.isValid() && name.empty(); around = around.parent()) {
        name = resourceNamedIn(around, resource);
    }
    name = name.empty() ? resourceNamedIn(request, resource) : name;
    return name.empty() || &resource == &kClusterAcl ? fmt::format("the {}", resource.type)
                                                     : fmt::format("{} {}", resource.type, name);
}

}  // namespace

std::vector<std::string> missingAcls(const SchemaRegistry& registry, const Exchange& exchange,
                                     const SchemaChoice& choice, const Limits& limits) {
    std::vector<std::string> acls;
    const ApiInfo* api = exchange.apiKey && exchange.request != nullptr ? registry.api(*exchange.apiKey) : nullptr;
    std::shared_ptr<const ValueTree> request;
    std::shared_ptr<const ValueTree> response;
    for (const ErrorFinding& finding : exchange.errors.findings) {
        const auto rule = std::ranges::find_if(kAclRules, [&](const AclRule& candidate) {
            return api != nullptr && candidate.resource->errorCode == finding.code &&
                   candidate.apis.find(' ' + api->name + ' ') != std::string_view::npos;
        });
        if (rule == kAclRules.end() || exchange.response == nullptr) {
            continue;
        }
        if (response == nullptr) {
            request = requestTree(registry, exchange, choice, limits);
            response = responseTree(registry, exchange, choice, limits);
        }
        // Brokers refuse a transactional batch without a transactional id like this before they look at any ACL.
        if (rule->resource == &kTransactionAcl && api->name == "Produce" &&
            !textField(bodyOf(request), "transactionalId")) {
            continue;
        }
        const std::string resource =
            deniedResource(*rule->resource, NodeRef::root(response).find(finding.path), bodyOf(request));
        if (std::string acl = fmt::format("{} needs {} on {}", api->name, rule->operation, resource);
            std::ranges::count(acls, acl) == 0) {
            acls.push_back(std::move(acl));
        }
    }
    return acls;
}

}  // namespace brokerscope
