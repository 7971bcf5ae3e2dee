#include "core/net/cluster/request_coverage.h"

#include "core/exchange/brokers/node_values.h"
#include "core/net/cluster/auto_target.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/overlays.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace brokerscope {

namespace {

const TopicInfo* topicByNameOrId(const ClusterSnapshot& cluster, const std::vector<OverlayValue>& values) {
    const auto* text = values.empty() ? nullptr : std::get_if<std::string>(&values.front());
    return text != nullptr ? routedTopic(cluster, *text) : nullptr;
}

// The paths of the rule begin with the same array: "topics[].topic" and "topics[].partitions[].partition".
std::set<std::int32_t> leadersOfRequest(const RouteRule& rule, const NodeRef& body, const ClusterSnapshot& cluster) {
    constexpr std::string_view kElement = "[].";
    const std::size_t end = rule.topic.find(kElement);
    const std::size_t below = end + kElement.size();
    std::set<std::int32_t> leaders;
    if (end == std::string::npos || !rule.partition.starts_with(rule.topic.substr(0, below))) {
        return leaders;
    }
    for (const NodeRef& element : elementsField(body, rule.topic.substr(0, end))) {
        const ReadOverlayValues read = overlayValues(element);
        const TopicInfo* topic = topicByNameOrId(cluster, read(rule.topic.substr(below)));
        for (const OverlayValue& value :
             topic != nullptr ? read(rule.partition.substr(below)) : std::vector<OverlayValue>()) {
            const auto* index = std::get_if<std::int64_t>(&value);
            const auto found =
                std::ranges::find(topic->partitions, index != nullptr ? *index : -1, &PartitionInfo::index);
            if (found != topic->partitions.end() && found->leader >= 0) {
                leaders.insert(found->leader);
            }
        }
    }
    return leaders;
}

}  // namespace

std::optional<Diagnostic> coverageNote(const SchemaRegistry& registry, int apiKey, int version, const NodeRef& body,
                                       const ClusterSnapshot& cluster) {
    const ApiFacts* facts = registry.overlays().api(apiKey);
    if (facts == nullptr || !body.isValid() || cluster.brokers.size() < 2) {
        return std::nullopt;
    }
    if (apiKey == api_key::kListGroups || apiKey == api_key::kListTransactions) {
        return Diagnostic{Severity::Note,
                          MessageId::OneCoordinator,
                          {registry.api(apiKey)->name, std::to_string(cluster.brokers.size())},
                          {},
                          {}};
    }
    const RouteRule* rule = facts->route(version, overlayValues(body));
    if (rule == nullptr || rule->target != RouteTarget::PartitionLeader) {
        return std::nullopt;
    }
    const std::set<std::int32_t> leaders = leadersOfRequest(*rule, body, cluster);
    if (leaders.size() < 2) {
        return std::nullopt;
    }
    return Diagnostic{Severity::Note, MessageId::SeveralLeaders, {fmt::format("{}", fmt::join(leaders, ", "))}, {}, {}};
}

}  // namespace brokerscope
