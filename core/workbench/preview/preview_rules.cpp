#include "core/workbench/preview/preview_rules.h"

#include "core/base/strings/counted.h"
#include "core/net/cluster/coordinator_topic.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/value/overlay_values.h"
#include "core/workbench/mutation.h"
#include "core/workbench/preview/config_effects.h"
#include "core/workbench/preview/group_effects.h"
#include "core/workbench/preview/security_effects.h"
#include "core/workbench/preview/topic_effects.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace brokerscope {
namespace {

// For the writes whose values are not read.
void previewResources(PreviewBuilder& out, const NodeRef& request) {
    constexpr auto kResourceFields =
        std::to_array<std::pair<const char*, const char*>>({{"brokerId", "broker"},
                                                            {"controllerId", "controller"},
                                                            {"voterId", "voter"},
                                                            {"hmac", "delegation token"},
                                                            {"ownerPrincipalName", "delegation tokens of"},
                                                            {"clientInstanceId", "client"}});
    const std::size_t before = out.preview().effects.size();
    for (const auto& [field, kind] : kResourceFields) {
        if (const auto value = request.findField(field); value && !value->isNull()) {
            out.add({fmt::format("{} {}", kind, out.cells().value(*value))});
        }
    }
    for (const NodeRef& resource : elementsField(request, "resources")) {
        out.add({out.resourceName(resource)});
    }
    MessageEntities named = out.entities(request);
    for (const std::string& subject : named.subjects) {
        out.add({(std::ranges::count(named.groups, subject) > 0 ? "group " : "transactional ID ") + subject});
    }
    for (const PartitionEntry& entry : named.partitions) {
        out.add({entry.partition >= 0 ? "partition " + entry.name() : "topic " + entry.topic});
        std::erase(named.topics, entry.topic);
    }
    for (const std::string& topic : named.topics) {
        out.add({"topic " + topic});
    }
    if (out.preview().effects.size() == before) {
        out.add({out.hasPendingValues() ? kUnknownEffectValue : "cluster"});
    }
}

void previewElection(PreviewBuilder& out, const NodeRef& request) {
    constexpr std::int64_t kUncleanElection = 1;
    if (integerField(request, "electionType", 0) == kUncleanElection) {
        out.warnIrreversible("An unclean election loses the records that the new leader lacks.");
    }
    if (const auto partitions = request.findField("topicPartitions"); partitions && partitions->isNull()) {
        out.add({"all partitions"});
    } else {
        previewResources(out, request);
    }
}

void previewEnvelope(PreviewBuilder& out, const NodeRef& /*request*/) {
    out.addProblem("the request inside an Envelope is not previewed");
}

using AddEffects = void (*)(PreviewBuilder&, const NodeRef&);

AddEffects effectsOfApi(std::string_view api) {
    static const std::map<std::string_view, AddEffects> kByApi{
        {"AlterConfigs", previewAlterConfigs},
        {"IncrementalAlterConfigs", previewIncrementalAlterConfigs},
        {"AlterClientQuotas", previewQuotas},
        {"UpdateFeatures", previewFeatures},
        {"CreateAcls", previewCreateAcls},
        {"DeleteAcls", previewDeleteAcls},
        {"AlterUserScramCredentials", previewScramCredentials},
        {"Produce", previewProduce},
        {"CreateTopics", previewCreateTopics},
        {"Metadata", previewAutoCreation},
        {"DeleteTopics", previewDeleteTopics},
        {"DeleteRecords", previewDeleteRecords},
        {"CreatePartitions", previewCreatePartitions},
        {"AlterPartitionReassignments", previewReassignments},
        {"OffsetCommit", previewOffsets},
        {"TxnOffsetCommit", previewTransactionalOffsets},
        {"OffsetDelete", previewOffsets},
        {"AlterShareGroupOffsets", previewShareOffsets},
        {"DeleteShareGroupOffsets", previewDeleteShareOffsets},
        {"DeleteGroups", previewDeleteGroups},
        {"JoinGroup", previewJoin},
        {"LeaveGroup", previewLeave},
        {"ConsumerGroupHeartbeat", previewJoin},
        {"ShareGroupHeartbeat", previewJoin},
        {"StreamsGroupHeartbeat", previewJoin},
        {"ElectLeaders", previewElection},
        {"Envelope", previewEnvelope},
        {"InitProducerId", previewInitProducerId},
    };
    const auto found = kByApi.find(api);
    return found != kByApi.end() ? found->second : previewResources;
}

// The topic that finding the request's coordinator may create. It may also be hidden from this user. Empty: none.
std::string missingCoordinatorTopic(const PreviewBuilder& out, int apiKey, int version, const NodeRef& body) {
    const PreviewSource& source = out.source();
    const Overlays& overlays = source.registry().overlays();
    const ClusterSnapshot* cluster = source.view.snapshot.get();
    const ApiFacts* api = overlays.api(apiKey);
    const RouteRule* route = api != nullptr ? api->route(version, overlayValues(body)) : nullptr;
    std::string topic = topicMadeBy(source.registry(), cluster, apiKey, body);
    if (topic.empty() && route != nullptr && out.target().kind == TargetKind::Auto) {
        topic = topicMadeByLookUp(cluster, overlays.coordinator(route->target));
    }
    return topic;
}

}  // namespace

// The text is embedded, and a test checks all of it.
const std::map<std::string, WriteRule, std::less<>>& writeRules() {
    static const auto kRules = [] {
        const auto file = nlohmann::json::parse(embeddedText("resources/write_rules.json").value_or(""));
        std::map<std::string, WriteRule, std::less<>> rules;
        for (const nlohmann::json& entry : file.at("rules")) {
            for (const nlohmann::json& api : entry.at("apis")) {
                rules[api.get<std::string>()] = {entry.value("caveat", ""), entry.value("caveatIfUnchanged", ""),
                                                 entry.value("irreversible", ""), entry.value("verb", ""),
                                                 entry.value("noun", "")};
            }
        }
        return rules;
    }();
    return kRules;
}

void previewRequest(PreviewBuilder& out, const NodeRef& body, bool areResourcesKnown) {
    const SchemaRegistry& registry = out.source().registry();
    const MessageLayout& layout = *body.tree().layouts.back();
    const int apiKey = layout.spec->apiKey.value_or(-1);
    const std::string internal = missingCoordinatorTopic(out, apiKey, layout.version, body);
    if (!internal.empty()) {
        out.warn(fmt::format("The broker creates {} if that does not exist.", internal));
    }
    if (!changesOf(registry, apiKey, layout.version, body)) {
        if (!internal.empty()) {
            out.add({"topic " + internal});
        }
        if (boolField(body, "validateOnly", false)) {
            out.warn("The request only validates. Set validateOnly to false to see its effect.");
        }
        return;
    }
    const ApiInfo* api = registry.api(apiKey);
    const std::string name = api != nullptr ? api->name : std::string();
    const auto found = writeRules().find(name);
    const WriteRule rule = found != writeRules().end()
                               ? found->second
                               : WriteRule{"The effects of this API are not known.", {}, {}, {}, {}};
    const AddEffects addEffects = effectsOfApi(name);
    (areResourcesKnown ? addEffects : previewResources)(out, body);
    if (!areResourcesKnown && addEffects != previewResources && addEffects != previewProduce) {
        out.addProblem("what the request changes is not known before the run");
    }
    WritePreview& preview = out.preview();
    out.addCaveat(preview.effects.empty() ? rule.caveatIfUnchanged : rule.caveat);
    if (preview.effects.empty()) {
        return;
    }
    if (!rule.irreversible.empty()) {
        out.warnIrreversible(rule.irreversible);
    }
    if (!rule.verb.empty() && preview.problems.empty()) {
        preview.action = fmt::format("{} {}", rule.verb, counted(std::ssize(preview.effects), rule.noun));
    }
}

// Kafka accepts every well-formed registration, so there is no harmless one.
std::string_view exampleHazard(std::string_view api) {
    return api == "ControllerRegistration" ? writeRules().find(api)->second.irreversible : std::string_view();
}

}  // namespace brokerscope
