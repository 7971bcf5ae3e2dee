#include "core/groups/offsets/offset_fetch.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/groups/offsets/whole_groups.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {
namespace {

constexpr int kManyGroupsSince = 8;
constexpr std::string_view kTopicName = "name";

void readCommit(const NodeRef& told, PartitionOffsets& partition) {
    partition.committed = integerField(told, "committedOffset", -1);
    partition.committedLeaderEpoch = static_cast<std::int32_t>(integerField(told, "committedLeaderEpoch", -1));
    partition.metadata = textField(told, "metadata").value_or(std::string());
}

}  // namespace

bool asksForManyGroups(int version) {
    return version >= kManyGroupsSince;
}

Result<ValueDraft> offsetFetchBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                   const std::vector<std::string>& groups) {
    auto body = newRequestBody(registry, api_key::kOffsetFetch, version, choice);
    if (!body || groups.empty()) {
        return body;
    }
    if (asksForManyGroups(version)) {
        setWholeGroups(body->root, groups);
    } else {
        setField(body->root, "GroupId", DraftText{groups.front()});
        setField(body->root, "Topics", DraftNull{});
    }
    return body;
}

Result<ValueDraft> partitionOffsetsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                        const std::vector<std::string>& groups,
                                        const std::map<std::string, std::set<std::int32_t>>& partitions) {
    auto body = newRequestBody(registry, api_key::kOffsetFetch, version, choice);
    if (!body || groups.empty()) {
        return body;
    }
    const auto fill = [&](DraftStruct& ofGroup, const std::string& group) {
        std::vector<DraftStruct> topics;
        for (const auto& [name, indexes] : partitions) {
            DraftStruct& topic = topics.emplace_back(newElement(ofGroup, "Topics"));
            setField(topic, "Name", DraftText{name});
            setField(topic, "PartitionIndexes", arrayOfNumbers({indexes.begin(), indexes.end()}));
        }
        setField(ofGroup, "GroupId", DraftText{group});
        setField(ofGroup, "Topics", arrayOf(std::move(topics)));
    };
    if (!asksForManyGroups(version)) {
        fill(body->root, groups.front());
        return body;
    }
    std::vector<DraftStruct> elements;
    for (const std::string& group : groups) {
        fill(elements.emplace_back(newElement(body->root, "Groups")), group);
    }
    setField(body->root, "Groups", arrayOf(std::move(elements)));
    return body;
}

Result<ValueDraft> stableOffsetsBody(const SchemaRegistry& registry, int version, const SchemaChoice& choice,
                                     const std::string& group,
                                     const std::map<std::string, std::set<std::int32_t>>& partitions) {
    constexpr int kRequireStableSince = 7;
    if (version < kRequireStableSince) {
        return failure(MessageId::Other, {"the broker does not report pending offsets"});
    }
    auto body = partitionOffsetsBody(registry, version, choice, {group}, partitions);
    if (body) {
        setField(body->root, "RequireStable", std::int64_t{1});
    }
    return body;
}

std::vector<GroupOffsets> fetchedOffsets(const SchemaRegistry& registry, const Exchange& exchange,
                                         const SchemaChoice& choice, const Limits& limits) {
    const NodeRef body = bodyOf(responseTree(registry, exchange, choice, limits));
    if (!asksForManyGroups(exchange.apiVersion.value_or(0))) {
        return {wholeGroup(body, kTopicName, readCommit)};
    }
    return wholeGroups(body, kTopicName, readCommit);
}

}  // namespace brokerscope
