#include "ui/pages/compose/change_effects.h"

#include "core/schema/api_keys.h"
#include "core/topology/node_values.h"
#include "ui/models/base/pool_work.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace brokerscope {
namespace {

struct EffectTexts {
    Q_DECLARE_TR_FUNCTIONS(ChangeEffects)
};

QFuture<Result<SendResult>> askCoordinator(Workbench& workbench, std::int16_t apiKey,
                                           std::optional<std::int16_t> version, const QJsonObject& body) {
    SendRequest request;
    request.apiKey = apiKey;
    request.version = version;
    request.body = JsonBody{QJsonDocument(body).toJson().toStdString()};
    request.mayChange = request.mayMakeTopics = false;
    request.isInternal = true;
    return workbench.send(std::move(request));
}

NodeRef goodResponse(const Result<SendResult>& result) {
    return result && result->response != nullptr && !failureOf(*result->exchange) && result->exchange->errors.isEmpty()
               ? bodyOf(result->response)
               : NodeRef();
}

// Those that change come first. An invalid `current`: the old offsets are unknown.
QString offsetChanges(const std::vector<PartitionEntry>& wanted, const NodeRef& current) {
    constexpr qsizetype kMaxListed = 4;
    std::map<std::string, std::int64_t> committed;
    for (const PartitionEntry& entry : messageEntities(current, {}).partitions) {
        committed[entry.name()] = integerField(entry.node, "committedOffset", -1);
    }
    // The question names the topic.
    const bool isOneTopic =
        std::ranges::count(wanted, wanted.front().topic, &PartitionEntry::topic) == std::ssize(wanted);
    QStringList changes;
    qsizetype changed = 0;
    for (const PartitionEntry& entry : wanted) {
        const std::int64_t before = committed.try_emplace(entry.name(), -1).first->second;
        const std::int64_t after = integerField(entry.node, "committedOffset", -1);
        const bool isKnown = current.isValid() && entry.topic != entry.topicId.toString();
        const QString name =
            isOneTopic ? EffectTexts::tr("Partition %1").arg(entry.partition) : QString::fromStdString(entry.name());
        changes.insert(before != after ? changed++ : changes.size(), QStringLiteral("%1: %2 → %3")
                                                                         .arg(name,
                                                                              !isKnown     ? EffectTexts::tr("unknown")
                                                                              : before < 0 ? EffectTexts::tr("none")
                                                                                           : QString::number(before),
                                                                              QString::number(after)));
    }
    const QString more =
        changes.size() > kMaxListed ? EffectTexts::tr(" and %1 more").arg(changes.size() - kMaxListed) : QString();
    return QStringLiteral("%1%2.").arg(changes.mid(0, kMaxListed).join(QStringLiteral(", ")), more);
}

}  // namespace

void findChangeEffect(Workbench& workbench, const std::shared_ptr<const ValueTree>& request, const EntityNames& names,
                      QObject* context, const std::function<void(const QString&)>& report) {
    const NodeRef body = request != nullptr && !request->hasErrors() ? bodyOf(request) : NodeRef();
    if (!body.isValid()) {
        return;
    }
    const std::string& message = request->layouts.back()->spec->name;
    const QString group = QString::fromStdString(textField(body, "groupId").value_or(""));
    if (const auto wanted = messageEntities(body, topicLookup(names)).partitions;
        message.ends_with("OffsetCommitRequest") && !wanted.empty()) {
        whenDone(askCoordinator(workbench, api_key::kOffsetFetch, 3,
                                {{QStringLiteral("groupId"), group}, {QStringLiteral("topics"), QJsonValue()}}),
                 context,
                 [=](const Result<SendResult>& result) { report(offsetChanges(wanted, goodResponse(result))); });
    }
    const bool isShare = message == "ShareGroupHeartbeatRequest";
    if (message != "JoinGroupRequest" &&
        !((isShare || message == "ConsumerGroupHeartbeatRequest") && integerField(body, "memberEpoch", -1) == 0)) {
        return;
    }
    const auto warn = [report, isShare, own = textField(body, "memberId")](const Result<SendResult>& result) {
        const NodeRef response = goodResponse(result);
        const auto described = response.isValid() ? elementsField(response, "groups") : std::vector<NodeRef>();
        const auto others =
            described.empty()
                ? 0
                : std::ranges::count_if(elementsField(described.front(), "members"),
                                        [&](const NodeRef& member) { return textField(member, "memberId") != own; });
        if (others > 0) {
            report((isShare ? EffectTexts::tr("It has other members (%1): you take records from them.")
                            : EffectTexts::tr("It has other members (%1): you take partitions from them, which nobody "
                                              "processes until you leave."))
                       .arg(others));
        }
    };
    // Members of either protocol can join a classic or a consumer group.
    const QJsonObject groups{{QStringLiteral("groupIds"), QJsonArray{group}}};
    whenDone(askCoordinator(workbench, isShare ? api_key::kShareGroupDescribe : api_key::kDescribeGroups, 1,
                            isShare ? groups : QJsonObject{{QStringLiteral("groups"), QJsonArray{group}}}),
             context, [=, &workbench](const Result<SendResult>& result) {
                 warn(result);
                 const NodeRef response = goodResponse(result);
                 const auto state = response.isValid() ? response.find("groups[0].groupState") : std::nullopt;
                 if (!isShare && state && state->text() == "Dead") {
                     whenDone(askCoordinator(workbench, api_key::kConsumerGroupDescribe, std::nullopt, groups), context,
                              warn);
                 }
             });
}

}  // namespace brokerscope
