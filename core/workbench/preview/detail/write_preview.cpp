#include "core/workbench/preview/detail/write_preview.h"

#include "core/cluster/coordinator_topic.h"
#include "core/cluster/topic_ids.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/records/record_json.h"
#include "core/value/overlay_values.h"
#include "core/workbench/minimal_requests.h"
#include "core/workbench/mutation.h"
#include "core/workbench/preview/detail/config_effects.h"
#include "core/workbench/preview/detail/group_effects.h"
#include "core/workbench/preview/detail/security_effects.h"
#include "core/workbench/preview/detail/topic_effects.h"
#include "core/workbench/raw_request.h"

#include <fmt/ranges.h>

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
    MessageEntities named = out.entities(request);
    for (const std::string& subject : named.subjects) {
        out.add({(std::ranges::count(named.groups, subject) > 0 ? "group " : "transactional ID ") + subject});
    }
    for (const PartitionEntry& entry : named.partitions) {
        out.add({"partition " + entry.name()});
        std::erase(named.topics, entry.topic);
    }
    for (const std::string& topic : named.topics) {
        out.add({"topic " + topic});
    }
    if (out.preview().effects.size() == before) {
        out.add({"cluster"});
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

struct PreviewRule {
    std::string_view api;
    void (*addEffects)(PreviewBuilder&, const NodeRef&) = previewResources;
    const char* irreversible = nullptr;
    const char* verb = nullptr;  // with the noun, counts the effects
    const char* noun = nullptr;
};

constexpr const char* kOffsetsAreLost = "Deleted offsets cannot be restored, except by setting them again.";
constexpr const char* kControllerStays =
    "A registered controller can block UpdateFeatures, and cannot be removed before Kafka 4.4.";

constexpr auto kPreviewRules = std::to_array<PreviewRule>({
    {"AlterConfigs", previewAlterConfigs, nullptr, "Change", "setting"},
    {"IncrementalAlterConfigs", previewIncrementalAlterConfigs, nullptr, "Change", "setting"},
    {"AlterClientQuotas", previewQuotas, nullptr, "Change", "quota"},
    {"UpdateFeatures", previewFeatures, "Some feature levels cannot be changed back.", "Change", "feature"},
    {"CreateAcls", previewCreateAcls, nullptr, "Create", "ACL"},
    {"DeleteAcls", previewDeleteAcls, "Deleted ACLs cannot be restored, except by creating them again.", "Delete",
     "ACL"},
    {"AlterUserScramCredentials", previewScramCredentials, nullptr, "Change", "credential"},
    {"Produce", previewProduce, "A written record cannot be taken back."},
    {"CreateTopics", previewCreateTopics},
    {"Metadata", previewAutoCreation},
    {"DeleteTopics", previewDeleteTopics,
     "The records, settings and committed offsets of a deleted topic cannot be restored."},
    {"DeleteRecords", previewDeleteRecords, "Deleted records cannot be restored."},
    {"CreatePartitions", previewCreatePartitions,
     "Partitions cannot be removed, and keys will map to other partitions."},
    {"AlterPartitionReassignments", previewReassignments, nullptr, "Change", "replica list"},
    {"OffsetCommit", previewOffsets},
    {"TxnOffsetCommit", previewTransactionalOffsets},
    {"OffsetDelete", previewOffsets, kOffsetsAreLost},
    {"AlterShareGroupOffsets", previewShareOffsets, "The delivery state of the records is lost.", "Change", "offset"},
    {"DeleteShareGroupOffsets", previewDeleteShareOffsets, kOffsetsAreLost, "Delete", "offset"},
    {"DeleteGroups", previewDeleteGroups, kOffsetsAreLost},
    {"JoinGroup", previewJoin},
    {"ConsumerGroupHeartbeat", previewJoin},
    {"ShareGroupHeartbeat", previewJoin},
    {"StreamsGroupHeartbeat", previewJoin},
    {"ElectLeaders", previewElection},
    {"EndTxn", previewResources, "The outcome of a transaction cannot be changed."},
    {"WriteTxnMarkers", previewResources, "The outcome of a transaction cannot be changed."},
    {"ExpireDelegationToken", previewResources, "An expired token cannot be renewed."},
    {"DeleteShareGroupState", previewResources, "The delivery state of the records is lost."},
    {"ControllerRegistration", previewResources, kControllerStays},
    {"Envelope", previewEnvelope},
});

// The topic that finding the request's coordinator may create. It may also be hidden from this user. Empty: none.
std::string missingCoordinatorTopic(const PreviewSource& source, int apiKey, int version, const NodeRef& body) {
    const Overlays& overlays = source.registry().overlays();
    const ClusterSnapshot* cluster = source.view.snapshot.get();
    const ApiFacts* api = overlays.api(apiKey);
    const RouteRule* route = api != nullptr ? api->route(version, overlayValues(body)) : nullptr;
    std::string topic = topicMadeBy(source.registry(), cluster, apiKey, body);
    if (topic.empty() && route != nullptr && source.target.kind == TargetKind::Auto) {
        topic = topicMadeByLookUp(cluster, overlays.coordinator(route->target));
    }
    return topic;
}

void previewRequest(PreviewBuilder& out, const NodeRef& body) {
    const SchemaRegistry& registry = out.source().registry();
    const MessageLayout& layout = *body.tree().layouts.back();
    const int apiKey = layout.spec->apiKey.value_or(-1);
    const std::string internal = missingCoordinatorTopic(out.source(), apiKey, layout.version, body);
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
    const auto found = std::ranges::find(kPreviewRules, api != nullptr ? api->name : "", &PreviewRule::api);
    const PreviewRule rule = found != kPreviewRules.end() ? *found : PreviewRule();
    rule.addEffects(out, body);
    WritePreview& preview = out.preview();
    if (preview.effects.empty()) {
        return;
    }
    if (rule.irreversible != nullptr) {
        out.warnIrreversible(rule.irreversible);
    }
    if (rule.verb != nullptr && preview.problems.empty()) {
        preview.action = fmt::format("{} {}", rule.verb, countWithNoun(std::ssize(preview.effects), rule.noun));
    }
}

}  // namespace

std::string WritePreview::onlyResource() const {
    const bool isOne = !effects.empty() && std::ranges::count(effects, effects.front().resource,
                                                              &WriteEffect::resource) == std::ssize(effects);
    return isOne ? effects.front().resource : std::string();
}

std::vector<std::string> WritePreview::sentences() const {
    std::vector<std::string> all = warnings;
    if (!problems.empty()) {
        all.push_back(fmt::format("The preview is incomplete: {}.", fmt::join(problems, "; ")));
    } else if (effects.empty()) {
        all.emplace_back("No value would change.");
    }
    return all;
}

WritePreview previewFrames(const PreviewSource& source, ByteView frames, const CancelToken& cancel) {
    PreviewBuilder out(source, cancel);
    const ClusterSettings& settings = source.settings;
    int writes = 0;
    for (ByteBuffer& frame : splitRequests(frames)) {
        const auto change = changeByRawBytes(source.registry(), frame, settings.schemas, settings.limits);
        writes += change ? 1 : 0;
        const auto tree = decodeRequestFrame(source.registry(), std::make_shared<const ByteBuffer>(std::move(frame)),
                                             settings.schemas, settings.limits);
        const bool isDecoded = !tree->hasErrors() && bodyOf(tree).isValid() && !(change && change->what.empty());
        if (isDecoded) {
            previewRequest(out, bodyOf(tree));
        } else if (change) {
            out.addProblem("a request cannot be decoded");
        }
    }
    if (writes > 1) {
        out.preview().action.clear();
        out.warn("Each request is compared with the present state, not with the result of the one before it.");
    }
    return std::move(out.preview());
}

Result<WritePreview> previewBody(const PreviewSource& source, int apiKey, int version,
                                 const std::optional<std::string>& json) {
    const auto layout = source.registry().request(apiKey, version, source.settings.schemas);
    if (!layout) {
        return tl::unexpected(layout.error());
    }
    const ClusterSnapshot* cluster = source.view.snapshot.get();
    const MinimalRequest* minimal =
        MinimalRequests::embedded().find(apiKey, version, cluster != nullptr && cluster->fromController);
    auto body = bodyFromJson((*layout)->spec, json.value_or(minimalBodyText(minimal, requestVariables(cluster))),
                             source.settings.limits);
    if (!body) {
        return tl::unexpected(body.error());
    }
    PreviewBuilder out(source, {});
    std::vector<Diagnostic> diagnostics = fillTopicIds(body->draft.root, version, cluster);
    std::ranges::move(validateDraft(**layout, body->draft), std::back_inserter(diagnostics));
    for (const Diagnostic& diagnostic : diagnostics) {
        if (json && diagnostic.severity != Severity::Note) {
            out.warn(fmt::format("In the body, {}.", diagnostic.text()));
        }
    }
    previewRequest(out, NodeRef::root(encodeMessage(*layout, body->draft)));
    return std::move(out.preview());
}

// Kafka accepts every well-formed registration, so there is no harmless one.
std::string_view exampleHazard(std::string_view api) {
    return api == "ControllerRegistration" ? kControllerStays : "";
}

}  // namespace brokerscope
