#include "ui/parts/request_draft.h"

#include "core/base/strings/base64.h"
#include "core/codec/encoder.h"
#include "core/exchange/brokers/named_topic_ids.h"
#include "core/records/writing/message_set.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/json_reader.h"
#include "core/workbench/minimal_requests.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/pool_work.h"

#include <algorithm>
#include <span>

#include <QUuid>

namespace brokerscope {
namespace {

// What the form fills in by itself stays so where it says what it would say anyway; each sending has a correlation id
// of its own.
void leaveToTheForm(ValueDraft& header, const MessageLayout& body) {
    const auto leave = [&header](std::string_view name, std::optional<std::int64_t> automatic) {
        const FieldSpec* field = header.spec->root.find(name);
        if (field == nullptr) {
            return;
        }
        DraftValue& value = header.root.fields[field->index];
        const auto* number = std::get_if<std::int64_t>(&value);
        if (number != nullptr && *number == automatic.value_or(*number)) {
            value = std::monostate{};
        }
    };
    leave("requestApiKey", body.spec->apiKey.value_or(-1));
    leave("requestApiVersion", body.version);
    leave("correlationId", std::nullopt);
}

// Produce takes message format 0 up to v1, 1 at v2 and record batches from v3.
QString exampleRecords(int produceVersion, std::int64_t timeMs) {
    const std::string_view value = "Hello, Kafka";
    const std::array records{NewRecord{{}, ByteBuffer(value.begin(), value.end()), {}, timeMs}};
    const int magic = std::clamp(produceVersion - 1, 0, 2);
    return QString::fromStdString(
        toBase64(magic == 2 ? batchOfRecords(records) : messageSetOfRecords(records, magic, CompressionType::None)));
}

RequestVariables exampleVariables(const ExampleSource& source, int version) {
    RequestVariables variables = requestVariables(source.snapshot);
    const TopicInfo* topic = source.snapshot != nullptr ? firstOwnTopic(*source.snapshot) : nullptr;
    const TopicInfo* preferred =
        source.snapshot != nullptr ? source.snapshot->topic(source.topic.toStdString()) : nullptr;
    if (preferred != nullptr && !preferred->partitions.empty()) {
        topic = preferred;
        variables.insert(QStringLiteral("topic"), source.topic);
        variables.insert(QStringLiteral("topicId"), QString::fromStdString(topic->id.toString()));
        variables.insert(QStringLiteral("partition"), topic->partitions.front().index);
    }
    variables.insert(QStringLiteral("morePartitions"),
                     topic != nullptr ? static_cast<int>(topic->partitions.size()) + 1 : 2);
    // ConsumerProtocolSubscription v0: one topic, and null user data.
    const QByteArray subscribed = variables.value(QStringLiteral("topic")).toString().toUtf8().left(249);
    variables.insert(QStringLiteral("subscription"),
                     QString::fromLatin1((QByteArray::fromHex("00000000000100") + static_cast<char>(subscribed.size()) +
                                          subscribed + QByteArray::fromHex("ffffffff"))
                                             .toBase64()));
    const TopicInfo* own = source.snapshot != nullptr ? source.snapshot->topic("brokerscope-example") : nullptr;
    variables.insert(QStringLiteral("exampleTopicId"),
                     QString::fromStdString((own != nullptr ? own->id : Uuid()).toString()));
    variables.insert(QStringLiteral("records"), exampleRecords(version, source.recordTimeMs));
    for (const auto& [name, entity] : {std::pair{"anyGroup", "groupId"},
                                       {"classicGroup", "groupId:classic"},
                                       {"consumerGroup", "groupId:consumer"},
                                       {"shareGroup", "groupId:share"},
                                       {"streamsGroup", "groupId:streams"},
                                       {"anyTransactionalId", "transactionalId"}}) {
        const QStringList offered = source.offers.of(QLatin1String(entity));
        const bool hasGroup = std::string_view(entity).starts_with("groupId") && offered.contains(source.group);
        variables.insert(QLatin1String(name),
                         hasGroup ? source.group : offered.value(0, QStringLiteral("brokerscope-example")));
    }
    return variables;
}

// The example of a topic that the cluster lacks has the zero id. With its name alone, it is a topic that is missing.
void dropUnresolvedTopicIds(DraftStruct& structure) {
    for (const DraftValue& value : structure.fields) {
        const DraftArray* array = arrayIn(value);
        for (const DraftValue& element : array != nullptr ? std::span(array->elements) : std::span(&value, 1)) {
            if (DraftStruct* inner = structIn(element)) {
                dropUnresolvedTopicIds(*inner);
            }
        }
    }
    const FieldSpec* idField = fieldOfEntity(*structure.spec, "topicId");
    const Uuid* id = idField != nullptr ? std::get_if<Uuid>(&structure.fields[idField->index]) : nullptr;
    if (id != nullptr && id->isZero()) {
        structure.fields[idField->index] = std::monostate();
    }
}

}  // namespace

Result<ValueDraft> startingDraft(const ExampleSource& source, const SchemaRegistry& registry, int apiKey, int version) {
    const auto layout = registry.request(apiKey, version);
    if (!layout) {
        return std::unexpected(layout.error());
    }
    const bool onController = source.snapshot != nullptr && source.snapshot->fromController;
    const MinimalRequest* example = MinimalRequests::embedded().findExample(apiKey, version, onController);
    // Two users must not join under one id.
    static const QString kMemberId = QString::fromLatin1(
        QUuid::createUuid().toRfc4122().toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals));
    RequestVariables variables = exampleVariables(source, version);
    variables[QStringLiteral("memberId")] = kMemberId;
    auto read = draftFromJson((*layout)->spec, minimalBodyText(example, variables));
    if (!read) {
        return ValueDraft::fromDefaults((*layout)->spec);
    }
    dropDerivedTopicIds(read->draft.root, source.snapshot);
    if (source.snapshot != nullptr) {
        dropUnresolvedTopicIds(read->draft.root);
    }
    return std::move(read->draft);
}

Result<DraftPair> draftsOfFrame(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& frame) {
    auto draft = frameDraftFromTree(*frame);
    if (!draft || draft->size) {
        return failure(MessageId::InvalidValue, {"frame", "bytes", "representable in a form"});
    }
    const auto& layouts = frame->layouts;
    const MessageLayout& body = *layouts.back();
    const auto known = registry.request(body.spec->apiKey.value_or(-1), body.version);
    if (!known) {
        return std::unexpected(known.error());
    }
    const auto again = encodeFrame(layouts[layouts.size() - 2], draft->header, layouts.back(), draft->body);
    if (*again->bytes != *frame->bytes) {
        return failure(MessageId::InvalidValue, {"frame", "bytes", "representable in a form"});
    }
    leaveToTheForm(draft->header, body);
    return DraftPair{std::move(draft->header), std::move(draft->body)};
}

QFuture<OpenedRequest> openRequest(const ReadingContext& context, std::shared_ptr<const Exchange> exchange) {
    return onPool([context = context.frozen(), exchange = std::move(exchange)] {
        OpenedRequest opened{requestTree(context.registry(), *exchange, {}, context.limits()), nullptr,
                             responseTree(context.registry(), *exchange, {}, context.limits())};
        // A form could say many malformed ones too, but would not show that they are.
        if (auto drafts = draftsOfFrame(context.registry(), opened.tree); drafts && !opened.tree->hasErrors()) {
            opened.drafts = std::make_shared<DraftPair>(std::move(*drafts));
        }
        return opened;
    });
}

int startingVersion(const SchemaRegistry& registry, const BrokerVersions* versions, int apiKey) {
    if (versions) {
        const ApiUsability api = apiUsability(registry, *versions, apiKey);
        if (api.highest >= 0) {
            return api.highest;
        }
    }
    const ApiInfo* info = registry.api(apiKey);
    if (!info) {
        return 0;
    }
    return info->latestStable >= 0 ? info->latestStable : std::max<int>(info->request.max, 0);
}

VersionRange composableVersions(const SchemaRegistry& registry, const ApiInfo& api) {
    return registry.versionsOf(api.name + "Request", {{}, true});
}

}  // namespace brokerscope
