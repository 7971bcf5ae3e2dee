#include "ui/pages/compose/clusters/cluster_pair.h"

#include "core/codec/masked_requests.h"
#include "core/exchange/brokers/named_topic_ids.h"
#include "core/requests/files/request_secrets.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/overlay_values.h"
#include "core/workbench/request_body.h"

#include <QCoreApplication>

#include <algorithm>
#include <span>

namespace brokerscope {
namespace {

struct PairTexts {
    Q_DECLARE_TR_FUNCTIONS(ClusterPair)
};

Result<void> lacksTopic(const std::string& name) {
    return failure(MessageId::Other, {"The cluster has no topic " + name + ", so its topic ID is unknown"});
}

Result<void> translateTopicId(Uuid& id, const ClusterSnapshot& from, const ClusterSnapshot& to) {
    const auto own = std::ranges::find(from.topics, id, &TopicInfo::id);
    if (id.isZero() || own == from.topics.end()) {
        return {};
    }
    const TopicInfo* other = to.topic(own->name);
    if (other == nullptr || other->id.isZero()) {
        return lacksTopic(own->name);
    }
    id = other->id;
    return {};
}

Result<void> translateTopicIds(DraftStruct& structure, int version, const ClusterSnapshot& from,
                               const ClusterSnapshot& to) {
    for (const FieldSpec& field : structure.spec->fields) {
        DraftValue& value = structure.fields[field.index];
        DraftArray* array = arrayIn(value);
        for (DraftValue& element : array != nullptr ? std::span(array->elements) : std::span(&value, 1)) {
            Result<void> translated;
            if (DraftStruct* inner = structIn(element)) {
                translated = translateTopicIds(*inner, version, from, to);
            } else if (Uuid* id = std::get_if<Uuid>(&element);
                       id != nullptr && field.versions.contains(version) && fieldEntity(field) == "topicId") {
                translated = translateTopicId(*id, from, to);
            }
            if (!translated) {
                return translated;
            }
        }
    }
    return {};
}

bool requestHasSecret(const PreviewSource& source, const SendRequest& request) {
    const SchemaRegistry& registry = source.registry();
    if (request.rawFrame) {
        return !request.straySecrets.empty() || maskedRequests(registry, *request.rawFrame) != *request.rawFrame;
    }
    ComposedRequest composed;
    composed.apiKey = request.apiKey;
    composed.version = request.version.value_or(source.defaultVersion(request.apiKey));
    const auto layout = registry.request(composed.apiKey, composed.version);
    if (!layout || !mayHoldSecrets(*(*layout)->spec)) {
        return false;
    }
    auto body = givenBody(registry, request, **layout, source.settings.limits, nullptr, false);
    if (body) {
        composed.body = std::move(body->draft);
    }
    return !secretsOf(composed, registry).empty();
}

}  // namespace

QString withFullStop(const QString& reason) {
    return reason.endsWith(u'.') ? reason : reason + u'.';
}

std::optional<std::int16_t> ClusterPair::commonVersion(const SchemaRegistry& registry, int apiKey) const {
    const ApiInfo* api = registry.api(apiKey);
    if (api == nullptr) {
        return std::nullopt;
    }
    int oldest = 0;
    int newest = api->latestStable >= 0 ? api->latestStable : api->request.max;
    for (const ReachedCluster* cluster : {&own, &second}) {
        if (const auto& versions = cluster->source.view.versions) {
            const ApiUsability usability = apiUsability(registry, *versions, apiKey);
            if (usability.usable.isEmpty()) {
                return std::nullopt;
            }
            oldest = std::max<int>({oldest, usability.usable.min, usability.servedFrom});
            newest = std::min<int>(newest, usability.usable.max);
        }
    }
    return oldest <= newest ? std::optional(static_cast<std::int16_t>(newest)) : std::nullopt;
}

QString ClusterPair::versionsText(const SchemaRegistry& registry, int apiKey) const {
    QStringList sentences;
    for (const ReachedCluster* cluster : {&own, &second}) {
        if (cluster->source.view.versions == nullptr) {
            continue;
        }
        const ApiUsability usability = apiUsability(registry, *cluster->source.view.versions, apiKey);
        const int min = std::max<int>(usability.advertised.min, usability.servedFrom);
        const int max = usability.advertised.max;
        const QString range = min == max ? QString::number(min) : QStringLiteral("%1–%2").arg(min).arg(max);
        sentences.append(usability.advertised.isEmpty()
                             ? PairTexts::tr("%1 does not support it.").arg(cluster->label.name)
                             : PairTexts::tr("%1 supports v%2.").arg(cluster->label.name, range));
    }
    return sentences.join(u' ');
}

Result<void> ClusterPair::adaptToSecond(SendRequest& request, bool isTargetOfSecond) const {
    if (requestHasSecret(second.source, request)) {
        return failure(MessageId::Other, {"A request with a secret is never sent to a second cluster"});
    }
    const TargetKind kind = request.target.kind;
    if (!isTargetOfSecond && (kind == TargetKind::Broker || kind == TargetKind::Address)) {
        request.target = {};
    }
    auto* body = std::get_if<ValueDraft>(&request.body);
    const auto& topics = second.source.view.snapshot;
    if (body == nullptr || !request.version || topics == nullptr) {
        return {};
    }
    for (const std::string& name : namesSentAsIds(body->root, *request.version)) {
        if (topics->topic(name) == nullptr && !topics->fromController) {
            return lacksTopic(name);
        }
    }
    const auto& ownTopics = own.source.view.snapshot;
    return ownTopics != nullptr ? translateTopicIds(body->root, *request.version, *ownTopics, *topics) : Result<void>();
}

}  // namespace brokerscope
