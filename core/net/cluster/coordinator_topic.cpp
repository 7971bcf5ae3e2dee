#include "core/net/cluster/coordinator_topic.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string topicMadeByLookUp(const ClusterSnapshot* snapshot, const CoordinatorFacts* coordinator) {
    const bool isMissing = snapshot != nullptr && !snapshot->fromController && coordinator != nullptr &&
                           snapshot->topic(coordinator->internalTopic) == nullptr;
    return isMissing ? coordinator->internalTopic : std::string();
}

bool mayLookUpCoordinator(int apiKey) {
    return apiKey == api_key::kFindCoordinator || apiKey == api_key::kDescribeShareGroupOffsets;
}

std::optional<CoordinatorLookUp> lookUpBy(const SchemaRegistry& registry, int apiKey, const NodeRef& body) {
    if (!mayLookUpCoordinator(apiKey)) {
        return std::nullopt;
    }
    const auto namesTopics = [](const NodeRef& group) { return !elementsField(group, "topics").empty(); };
    const CoordinatorFacts* share = registry.overlays().coordinator(RouteTarget::ShareCoordinator);
    if (apiKey == api_key::kDescribeShareGroupOffsets && share != nullptr &&
        std::ranges::any_of(elementsField(body, "groups"), namesTopics)) {
        return CoordinatorLookUp{share, {}, "DescribeShareGroupOffsets"};
    }
    if (apiKey != api_key::kFindCoordinator || !body.isValid()) {
        return std::nullopt;
    }
    std::vector<std::string> keys;
    if (auto key = textField(body, "key")) {
        keys.push_back(std::move(*key));
    }
    for (const NodeRef& key : elementsField(body, "coordinatorKeys")) {
        keys.push_back(key.text());
    }
    static constexpr std::array kCoordinators{RouteTarget::GroupCoordinator, RouteTarget::TransactionCoordinator,
                                              RouteTarget::ShareCoordinator};
    // Version 0 has no type: it asks for a group's.
    const std::int64_t keyType = integerField(body, "keyType", 0);
    for (const RouteTarget target : kCoordinators) {
        const CoordinatorFacts* coordinator = registry.overlays().coordinator(target);
        if (coordinator != nullptr && coordinator->keyType == keyType) {
            return CoordinatorLookUp{coordinator, std::move(keys)};
        }
    }
    return std::nullopt;
}

std::string topicMadeBy(const SchemaRegistry& registry, const ClusterSnapshot* snapshot, int apiKey,
                        const NodeRef& body) {
    const auto lookUp = lookUpBy(registry, apiKey, body);
    return lookUp ? topicMadeByLookUp(snapshot, lookUp->coordinator) : std::string();
}

Error lookUpRefused(const std::string& topic, bool isReadOnly, const std::string& api, bool mayExist) {
    const std::string effect = fmt::format(
        "would create {}{}", topic, mayExist ? " unless it exists (this user is not authorised to describe it)" : "");
    return isReadOnly ? failure(MessageId::ReadOnlyRefused, {fmt::format("{}, which {},", api, effect)}).error()
                      : failure(MessageId::ChangeNotAllowed, {fmt::format("{} {}", api, effect)}).error();
}

}  // namespace brokerscope
